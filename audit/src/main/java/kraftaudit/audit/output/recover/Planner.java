package kraftaudit.audit.output.recover;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.copies.Copies;
import kraftaudit.audit.facts.copies.Recovering;
import kraftaudit.audit.facts.copies.Recovery;
import kraftaudit.audit.facts.copies.SideTopics;
import kraftaudit.audit.facts.lineage.SecondLogs;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.output.recover.RecoveryPlan.Addition;
import kraftaudit.audit.output.recover.RecoveryPlan.NewVoter;
import kraftaudit.audit.output.recover.RecoveryPlan.Source;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.members.KeptInstead;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.remedy.members.SideChoice;
import kraftaudit.audit.remedy.repair.ChoiceWords;
import kraftaudit.audit.remedy.repair.KeptLog;
import kraftaudit.audit.remedy.repair.RepairActions;
import kraftaudit.audit.remedy.repair.RepairRecords;
import kraftaudit.audit.remedy.repair.RestartModel;
import kraftaudit.audit.remedy.repair.SeenLimits;
import kraftaudit.audit.rules.catalogue.CheckpointWords;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.rules.start.MemberAdvice;
import kraftaudit.audit.rules.start.OffsetTable;
import kraftaudit.audit.verdict.diagnosis.Obstacles;
import kraftaudit.audit.verdict.diagnosis.Repairs;
import kraftaudit.reader.collect.RedactedCopy;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.CopyId;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.lineage.UnrelatedLogs;
import kraftaudit.replay.plan.crash.AssumedRecovery;
import kraftaudit.replay.plan.crash.Choice;
import kraftaudit.replay.plan.crash.RepairBatch;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.state.CheckpointCheck;

/** Makes the plan for bringing back a quorum. Reads; never writes. */
public final class Planner {
    /**
     * The most NoOp records to add, which take 240 MB. A node that is further ahead, or claims so in a damaged file, has to fetch
     * the log again in any case.
     */
    private static final long MOST_NO_OPS = 20_000_000;

    private final CaptureInput whole;
    private final CaptureHistory cluster;
    private final Request request;
    private final Recovery recovery;
    private final List<CheckpointCheck.Result> checkpoints;
    private final CopyHistory copy;
    private final Recovery.Ranked ranked;

    private Planner(CaptureInput whole, CaptureHistory cluster, Request request) throws RecoveryRefused, IOException {
        this.whole = whole;
        this.cluster = cluster;
        this.request = request;
        this.checkpoints = whole.analysis(cluster).orThrow().checkpoints();
        // The same ranking as in an audit, where C11 says which checkpoints are wrong.
        this.recovery = Recovering.recovery(whole.analysis(cluster), Rules.checkCheckpoints(whole).stream()
            .flatMap(report -> report.wrongCheckpoints().stream()).collect(Collectors.toSet()));
        this.ranked = source();
        this.copy = cluster.copy(ranked.copy()).orElseThrow();
    }

    /** Makes the plan for one cluster of a capture. */
    public static RecoveryPlan plan(CaptureInput whole, CaptureHistory cluster, Request request) throws RecoveryRefused {
        if (RedactedCopy.is(whole.capture())) {
            throw RecoveryRefused.input(RedactedCopy.REFUSAL);
        }
        mustHaveChosen(whole.analysis(cluster), request);
        try {
            return new Planner(whole, cluster, request).plan();
        } catch (IOException unreadable) {
            throw RecoveryRefused.input("a file could not be read again, so no plan was made: " + unreadable.getMessage());
        }
    }

    /** Makes the plan for the only history of a capture, the one of the chosen copy, or the cluster's own. */
    public static RecoveryPlan plan(CaptureInput whole, Request request) throws RecoveryRefused {
        List<CaptureHistory> all = whole.clusters();
        for (Analysis analysis : whole.analyses()) {
            mustHaveChosen(analysis, request);
        }
        List<CaptureHistory> meant = all.size() == 1 ? all : request.from()
            .map(name -> all.stream().filter(cluster -> cluster.copy(name).isPresent()).toList())
            .orElseGet(() -> whole.analyses().stream().filter(one -> KeptInstead.of(one).isEmpty()).map(Analysis::cluster)
                .toList());
        if (meant.size() != 1) {
            throw RecoveryRefused.usage("the PATHs hold copies of " + all.size()
                + " clusters or unrelated histories; give those of one, or name a copy with --from");
        }
        return plan(whole, meant.get(0), request);
    }

    private static void mustHaveChosen(Analysis analysis, Request request) throws RecoveryRefused {
        Optional<SideChoice> choice = request.from().isPresent() ? Optional.empty() : SideChoice.open(analysis);
        if (choice.isPresent()) {
            throw RecoveryRefused.usage(choice.get().refusal());
        }
    }

    // ---- the source ----

    private Recovery.Ranked source() throws RecoveryRefused {
        List<Recovery.Ranked> ranking = recovery.ranking();
        if (request.from().isEmpty()) {
            return usable(recovery.best().orElseThrow(() -> RecoveryRefused.input("no copy holds a record or a checkpoint, so "
                + "there is nothing to recover from")));
        }
        String name = request.from().get();
        Optional<Recovery.Ranked> chosen = ranking.stream().filter(r -> r.copy().equals(name)).findFirst();
        return usable(chosen.orElseThrow(() -> RecoveryRefused.usage("--from: no copy is named " + name + "; there are "
            + ranking.stream().map(Recovery.Ranked::copy).sorted().collect(Collectors.joining(", ")))));
    }

    private static Recovery.Ranked usable(Recovery.Ranked chosen) throws RecoveryRefused {
        if (chosen.endOffset() == 0) {
            throw RecoveryRefused.usage("--from: " + chosen.copy() + " holds no record and no checkpoint");
        }
        if (chosen.missingStart().isPresent()) {
            throw RecoveryRefused.input(chosen.copy() + ": its log begins above offset 0, and it has no intact checkpoint for "
                + "the earlier records; add the checkpoints of this node, or copies of other nodes");
        }
        return chosen;
    }

    // ---- the plan ----

    private RecoveryPlan plan() throws RecoveryRefused, IOException {
        KeptLog kept = KeptLog.of(copy, request.before().orElse(Long.MAX_VALUE));
        long end = kept.endOffset();
        if (request.before().isPresent() && (end == 0 || kept.replayFrom(copy) < Math.min(end, copy.held().startOffset()))) {
            throw RecoveryRefused.usage("--before: " + copy.id().name() + " has no complete state before offset "
                + request.before().getAsLong());
        }
        KeptState state = KeptState.of(whole, copy, kept);
        List<CopyHistory> abandoned = abandoned();
        List<CopyHistory> copies = Stream.concat(cluster.copies().stream(), abandoned.stream()).toList();
        Known known = Known.of(copy, end, cluster);
        boolean wasDynamic = kraftVersion(end) > 0;
        boolean dynamic = wasDynamic || request.dynamic();
        Source source = new Source(copy.id().name(), request.from().isPresent(), kept.lastEpoch(), end, ranked.brokenAt(),
            KeptLog.openTransaction(copy, end), kept.timestamp(),
            kept.files().stream().map(part -> new RecoveryPlan.KeptFile(part.file(), part.length())).toList(),
            CheckpointWords.ofNewestResult(checkpoints.stream()
                .filter(one -> one.withLog().checkpoint().id().endOffset() <= end).toList(), copy.id().name()));
        Analysis before = whole.analysis(cluster);
        GoneBrokers.check(before, request);
        // A node that has the abandoned log now no longer has the disk that its earlier copies show.
        List<Integer> moved = nodeIds(abandoned);
        Predicate<CopyHistory> hasStayed = one -> !moved.contains(one.id().nodeId().orElse(-1));
        List<CopyHistory> disks = Stream.concat(cluster.copies().stream().filter(hasStayed), abandoned.stream())
            .filter(CopyDates::isDisk).filter(one -> !Members.of(before).isImpostor(one)).toList();
        List<NodeCopy> unmoved = before.nodes().stream().filter(node -> !moved.contains(node.id())).toList();
        List<NewVoter> voters = new NewVoters(disks, unmoved, known, dynamic, request.newIds()).of(request.voters());
        Loss loss = new Losses(whole, cluster, recovery, copy, kept).loss(state, !abandoned.isEmpty());
        Corrections corrections = Corrections.of(before, state.state(), source.openFrom().isPresent(), request.now());
        // Leader epochs on the disks can show that the metadata has gone back already.
        boolean wentBack = !loss.none() || !corrections.raises().isEmpty();
        boolean lostLeaders = loss.leaders() + loss.isrs() > 0 || loss.conflict() || !corrections.raises().isEmpty()
            || !abandoned.isEmpty();
        List<Integer> voterIds = voters.stream().map(voter -> voter.voter().id()).toList();
        Optional<OtherCluster> givenUp = OtherCluster.of(before, request);
        List<Integer> empty = Ids.union(request.gone(), givenUp.map(OtherCluster::nodes).orElse(List.of()));
        RunningBrokers running = new RunningBrokers(before, empty, lostLeaders);
        Analysis after = before.after(new AssumedRecovery(state.state(), voterIds, wentBack && !running.keepReplicasInSync(),
            empty));
        Obstacles found = Preparation.obstacles(whole, after);
        Repairs repairs = Repairs.of(after, GoneBrokers.leftOutOf(found.actions(), request.gone()));
        Optional<String> notOffered = ChoiceWords.notOffered(after.lossAccepted(),
            repairs.repair().choices().stream().map(Choice::partition).toList());
        if (notOffered.isPresent()) {
            throw RecoveryRefused.usage(notOffered.get());
        }
        RepairBatch batch = repairs.repair().batch();
        corrections = wentBack || !batch.isEmpty() ? corrections.with(RepairRecords.of(batch, RestartModel.of(after)))
            : Corrections.NONE;
        if (end > Long.MAX_VALUE - 2 - corrections.records().size()) {
            throw RecoveryRefused.input(copy.id().name() + " ends at offset " + end + ", which leaves no room for more records; "
                + "leave out this copy if it is damaged");
        }
        Addition addition = addition(dynamic, dynamic && !wasDynamic, end + corrections.records().size(), SeenLimits.of(copies));
        Nodes nodes = Nodes.of(after);
        boolean disksWentBack = before.lineage().doubt().filter(event -> event.doubt() == Break.Doubt.NOT_STARTED).isPresent();
        boolean isNeeded = wentBack || disksWentBack || !recovery.majorityHere() || dynamic != wasDynamic
            || voters.stream().anyMatch(voter -> voter.moved() && !voter.fresh());
        List<Integer> unexamined = nodes.brokers().stream().filter(id -> !nodes.examined().contains(id))
            .filter(id -> !empty.contains(id))
            .filter(id -> after.replicas().node(id).filter(node -> node.blank() || node.isUnformatted()).isEmpty()).toList();
        List<Action> needed = new ArrayList<>(repairs.actions());
        running.check(repairs.actions()).ifPresent(needed::add);
        MemberAdvice.holdClones(before, voterIds).ifPresent(needed::add);
        boolean hasNoVoterDisk = recovery.present().stream().flatMap(voter -> Copies.of(cluster, voter).stream())
            .noneMatch(CopyDates::isDisk);
        Optional<BrokerStop> brokerStop = brokerStop(state, hasNoVoterDisk, running.keepReplicasInSync() && unexamined.isEmpty(),
            voters);
        Preparation preparation = new Preparation(new Obstacles(found.diagnoses(), needed), corrections,
            Preparation.topicNames(List.of(before, after)), Preparation.addresses(known, before.settings().values()),
            unexamined, isNeeded, RepairActions.isUntried(before), RestartModel.of(after).cluster(), batch,
            OffsetTable.of(after, repairs.repair().rescues()), Preparation.segments(voters, copies),
            cluster.series().current().stream().filter(hasStayed).anyMatch(one -> !CopyDates.isDisk(one)), brokerStop, givenUp);
        return new RecoveryPlan(clusterId(), dynamic, source, addition,
            known.voters().stream().map(Voter::id).distinct().sorted().toList(),
            recovery.lastProven().flatMap(VoterSpan::voters).map(set -> List.copyOf(set.ids())).orElse(List.of()), voters,
            known.others(voters, copies, end, dynamic ? addition.votersOffset() : Long.MAX_VALUE,
                SecondLogs.family(before).flatMap(one -> Nodes.of(one).brokers().stream()).toList()), metadataVersion(end), loss,
            new RecoveryPlan.Circumstances(state.migrating(), nodeIds(abandoned), topicsOf(abandoned),
                brokerStop.isPresent() || hasNoVoterDisk, state.topicIds(),
                end < ranked.endOffset() ? request.before() : OptionalLong.empty()), preparation);
    }

    /**
     * @param hasNoVoterDisk if so, the controllers may have been formatted again, which only the brokers' folders can rule out
     * @param brokersServe   whether all brokers were copied with their partition folders, and kept running
     */
    private Optional<BrokerStop> brokerStop(KeptState state, boolean hasNoVoterDisk, boolean brokersServe,
        List<NewVoter> voters) {
        if (!abandoned().isEmpty()) {
            return Optional.of(BrokerStop.OTHER_HISTORY);
        }
        if (showsStrays(state)) {
            return Optional.of(BrokerStop.STRAY_FOLDERS);
        }
        if (voters.stream().allMatch(NewVoter::moved)) {
            return Optional.of(BrokerStop.NEW_ADDRESSES);
        }
        return hasNoVoterDisk && !brokersServe ? Optional.of(BrokerStop.MAY_HAVE_STRAY_FOLDERS) : Optional.empty();
    }

    /** Copies with the same cluster id but another history, of other nodes or of nodes that were formatted again. */
    private List<CopyHistory> abandoned() {
        return whole.clusters().stream().flatMap(other -> UnrelatedLogs.of(cluster, other).stream())
            .filter(logs -> Collections.disjoint(nodeIds(logs.other().copies()),
                Ids.minus(nodeIds(cluster.copies()), logs.formattedSince())))
            .flatMap(logs -> logs.other().copies().stream()).filter(other -> other.id().nodeId().isPresent()).toList();
    }

    private List<String> topicsOf(List<CopyHistory> copies) {
        return whole.analyses().stream()
            .filter(other -> copies.stream().anyMatch(one -> other.cluster().copy(one.id().name()).isPresent()))
            .flatMap(other -> SideTopics.namesIn(other).stream()).distinct().sorted().toList();
    }

    private static List<Integer> nodeIds(List<CopyHistory> copies) {
        return copies.stream().flatMap(one -> one.id().nodeId().stream().boxed()).distinct().sorted().toList();
    }

    /** Whether a copy has only a stray folder for a partition that its node should hold. */
    private boolean showsStrays(KeptState state) {
        Map<Integer, Set<String>> folders = new HashMap<>();
        BiConsumer<CopyId, DirectoryScan> add = (id, scan) -> scan.directory().files().forEach(file ->
            folders.computeIfAbsent(id.nodeId().orElse(-1), node -> new HashSet<>())
                .add(file.ownName().replaceFirst("\\.[0-9a-f]{32}-stray$", "-stray")));
        cluster.series().newest().forEach(one -> add.accept(one.id(), one.scan()));
        cluster.others().forEach(one -> add.accept(one.id(), one.scan()));
        return folders.entrySet().stream().anyMatch(node -> state.partitionsOn(node.getKey())
            .anyMatch(name -> node.getValue().contains(name + "-stray") && !node.getValue().contains(name)));
    }

    private String clusterId() throws RecoveryRefused {
        List<String> ids = copy.id().clusterId().map(List::of).orElse(cluster.clusterIds());
        if (ids.size() != 1) {
            throw RecoveryRefused.input(ids.isEmpty() ? "the cluster id is not known: add the meta.properties of any node of the "
                + "cluster"
                : "the copies name several cluster ids (" + String.join(", ", ids) + "): give the copies of one cluster");
        }
        return ids.get(0);
    }

    private Addition addition(boolean dynamic, boolean withVersion, long end, SeenLimits seen) throws RecoveryRefused {
        if (seen.epoch() > Integer.MAX_VALUE - 2 * SeenLimits.EPOCH_MARGIN) {
            throw RecoveryRefused.input("a copy has epoch " + seen.epoch()
                + ", and the new quorum would need an epoch above Kafka's maximum; leave out the copy with that epoch if it is "
                + "damaged");
        }
        long most = Math.min(MOST_NO_OPS, Long.MAX_VALUE - end - 2);
        long ahead = seen.end() > end ? Math.min(MOST_NO_OPS, seen.end() - end) : 0;
        long noOps = Math.min(most, ahead + request.margin());
        return new Addition(seen.epoch() + SeenLimits.EPOCH_MARGIN, seen.epoch(), seen.end(), end, dynamic ? end + noOps : end,
            withVersion, request.now());
    }

    // ---- what was in force at the end of the kept log ----

    private int kraftVersion(long end) {
        return states().map(state -> state.kraftVersion().at(end - 1)).filter(Step::known).findFirst()
            .map(step -> step.value().orElse(0)).orElseGet(() -> lastKnownKraftVersion(end));
    }

    /** Damage makes the level unknown, but it never goes down. */
    private int lastKnownKraftVersion(long end) {
        return copy.state().kraftVersion().steps().stream().filter(step -> step.offset() < end)
            .flatMap(step -> step.value().stream()).reduce(0, Math::max);
    }

    private OptionalInt metadataVersion(long end) {
        return states().map(state -> state.metadataVersion().at(end - 1))
            .filter(Step::known).findFirst().flatMap(Step::value).map(OptionalInt::of).orElse(OptionalInt.empty());
    }

    /** The copy's own state, then that of its branches, which may know more. */
    private Stream<LogState> states() {
        return Stream.concat(Stream.of(copy.state()), cluster.branches().stream()
            .filter(branch -> branch.copies().contains(copy.id().name()))
            .map(Branch::state));
    }
}
