package kraftaudit.audit.rules.catalogue;

import static kraftaudit.audit.facts.Severity.IRREGULAR;
import static kraftaudit.audit.facts.Severity.NOTE;
import static kraftaudit.audit.facts.Severity.VIOLATION;
import static kraftaudit.audit.rules.catalogue.RuleRows.captureRule;
import static kraftaudit.audit.rules.catalogue.RuleRows.rule;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.facts.copies.Copies;
import kraftaudit.audit.facts.copies.Recovering;
import kraftaudit.audit.facts.copies.Recovery;
import kraftaudit.audit.facts.copies.Reformatted;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.print.English;
import kraftaudit.audit.remedy.members.TwoHistories;
import kraftaudit.audit.remedy.repair.Traces;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Need;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.audit.rules.start.Joint;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.QuorumState;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.Tip;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.lineage.Standings;
import kraftaudit.replay.proof.Proof;

/** R04 to R08: how copies relate to each other and to the quorum. */
final class CopyRules {
    static final List<Rule> ROWS = List.of(
        rule(RuleId.R04, "No node id is claimed by two copies", IRREGULAR, Set.of(Need.SEVERAL_COPIES), CopyRules::claimed),
        rule(RuleId.R05, "Copies hold equal bytes for equal offsets and epochs", VIOLATION, Set.of(Need.SEVERAL_COPIES, Need.LOG),
        EqualBytes::check),
        rule(RuleId.R06, "No final record is missing from a copy that moved on to a later epoch", VIOLATION,
        Set.of(Need.SEVERAL_COPIES, Need.LOG), CopyRules::lostProven),
        captureRule(RuleId.R07, "No observer is epochs ahead of every voter", VIOLATION, Set.of(Need.LOG),
        CopyRules::observersBehind),
        rule(RuleId.R08, "A majority of the last final voters has a copy here", NOTE, Set.of(Need.LOG),
            CopyRules::majorityHere));

    /** In a live capture, voters may be copied before observers, with a few elections in between. */
    private static final int EPOCHS_OF_SKEW = 10;

    private CopyRules() {
    }

    // ---- R04 ----

    private static void claimed(ClusterInput input, Verdict verdict) {
        SortedMap<Integer, List<CopyHistory>> byId = new TreeMap<>();
        input.cluster().series().newest().forEach(r -> r.id().nodeId()
            .ifPresent(id -> byId.computeIfAbsent(id, i -> new ArrayList<>()).add(r)));
        List<Integer> borrowed = BorrowedIds.report(input.analysis(), verdict);
        byId.forEach((id, copies) -> {
            verdict.examined(copies.size());
            if (copies.size() > 1 && !borrowed.contains(id)) {
                boolean oneDirectory = copies.stream().map(r -> r.id().directoryId()).distinct().count() == 1
                    && copies.get(0).id().directoryId().isPresent();
                CopyHistory second = copies.get(1);
                boolean oneInUse = copies.stream()
                    .filter(copy -> Standings.of(input.cluster(), copy) != Standings.Standing.FORMER_DISK).count() <= 1
                    || Generations.areOfDifferentTimes(copies, input.analysis());
                verdict.broken(oneDirectory || oneInUse ? NOTE : IRREGULAR,
                    second.scan().metaProperties().map(r -> Where.file(second.id().name(), r.file()))
                    .orElse(Where.copy(second.id().name())), "node id " + id, "one copy", copies.stream().map(r -> r.id().label()
                        + r.id().directoryId().map(d -> " (directory " + d + ")").orElse("")).collect(Collectors.joining(" and "))
                        + (oneDirectory ? ": two copies of one directory" : ": two directories, but only one vote counts"));
            }
        });
        verdict.otherwise("no copy names its node");
    }

    // ---- R06 ----

    /**
     * If a record was committed in some epoch, every leader of a later epoch has it. So no log can have a record of such an
     * epoch at or below its offset. If both branches are proven, R01 reports it.
     */
    private static void lostProven(ClusterInput input, Verdict verdict) {
        CaptureHistory cluster = input.cluster();
        for (Branch proven : cluster.branches()) {
            if (proven.provenEnd() == 0) {
                continue;
            }
            verdict.examined(proven.copies().size());
            Map<Proof, Integer> epochs = new LinkedHashMap<>();
            proven.proofs().forEach(proof -> committedBy(cluster, proof).ifPresent(epoch -> epochs.put(proof, epoch)));
            for (Branch other : cluster.branches()) {
                if (other != proven && !cluster.conflict() && other.held().startOffset() < proven.provenEnd()) {
                    epochs.entrySet().stream().flatMap(proof -> moved(cluster, proof.getKey(), proof.getValue(), other)
                        .map(range -> Map.entry(proof.getKey(), range)).stream())
                        .max(Comparator.comparingLong(found -> found.getKey().endOffset()))
                        .ifPresent(found -> lost(verdict, proven, found.getKey(), other, found.getValue()));
                }
            }
        }
        verdict.otherwise("no record is known to be final");
    }

    /** The part of another branch that cannot exist if what a proof covers was committed: its first range of a later epoch. */
    private static Optional<EpochRange> moved(CaptureHistory cluster, Proof proof, int epoch, Branch other) {
        List<EpochRange> ranges = other.held().ranges();
        int first = Sorted.first(ranges.size(), i -> ranges.get(i).epoch() > epoch);
        if (first == ranges.size() || ranges.get(first).baseOffset() >= proof.endOffset()) {
            return Optional.empty();
        }
        // A repair with which a branch ends had no leader, so nobody went on from it.
        long led = cluster.named(other.copies()).mapToLong(Traces::startOfRepairs).max()
            .orElse(Long.MAX_VALUE);
        return ranges.get(first).baseOffset() < led ? Optional.of(ranges.get(first)) : Optional.empty();
    }

    /** The last epoch in which the records covered by a proof may have been committed: that of the evidence. */
    private static OptionalInt committedBy(CaptureHistory cluster, Proof proof) {
        Stream<CopyHistory> witnesses = proof.evidence().stream().flatMap(evidence -> cluster.copy(evidence.copy()).stream());
        return switch (proof.kind()) {
            // The evidence can be on another branch, so its own copy must say which epoch it has.
            case EPOCH_DATA, LATER_CHANGE, BROKER_EVENT ->
                witnesses.mapToInt(copy -> copy.held().epochAt(proof.shownAt()).orElseGet(() -> highestEpoch(copy))).min();
            // A file does not say when it was written, but its node knew no later epoch than the one it stored.
            case MAJORITY, CHECKPOINT, LOG_START -> witnesses.mapToInt(CopyRules::highestEpoch).min();
            case WHOLE_QUORUM, OPERATOR -> OptionalInt.empty();
        };
    }

    private static int highestEpoch(CopyHistory copy) {
        // Without a leader for its last records, the file was written anew, and the node may have known a later epoch.
        int noted = copy.quorumState()
            .filter(state -> state.leaderId().isPresent() || state.leaderEpoch() > Tip.of(copy).epoch())
            .map(QuorumState::leaderEpoch).orElse(Integer.MAX_VALUE);
        return Math.max(noted, copy.held().lastEpoch().orElse(0));
    }

    private static void lost(Verdict verdict, Branch proven, Proof proof, Branch other, EpochRange moved) {
        long last = proof.endOffset() - 1;
        long from = proven.held().divergence(other.held()).orElse(moved.baseOffset());
        verdict.broken(Where.copy(other.copies().isEmpty() ? "" : other.copies().get(0)).atOffset(moved.baseOffset())
            .inEpoch(moved.epoch()),
            (other.copies().size() == 1 ? "copy " : "copies ") + String.join(", ", other.copies()),
            "the records up to " + last + " of "
                + String.join(", ", proven.copies()) + ", which " + proof.kind() + " proves committed before",
            "epoch " + moved.epoch() + " from offset " + moved.baseOffset() + " on: a later leader continued without "
            + Offsets.records(from, last)
                + ", so committed data was lost");
    }

    // ---- R07 ----

    private static void observersBehind(CaptureInput input, Verdict verdict) {
        for (CaptureHistory cluster : input.clusters()) {
            within(cluster, input, verdict);
            for (CaptureHistory other : input.clusters()) {
                // R03 reports a log that is already being overwritten.
                Reformatted.of(cluster, other).filter(pair -> Joint.of(input.analysis(cluster)).isEmpty())
                    .ifPresent(pair -> formattedAnew(pair, input.analysis(cluster), input.analysis(other), verdict));
            }
        }
        verdict.otherwise("no copies of observers and of voters are here");
    }

    private static void within(CaptureHistory cluster, CaptureInput input, Verdict verdict) {
        Recovery recovery = Recovering.recovery(cluster);
        List<Recovery.Ranked> current = recovery.ranking().stream().filter(r -> cluster.series().isCurrent(r.copy())).toList();
        List<Recovery.Ranked> voters = current.stream()
            .filter(r -> r.role() == Recovery.Role.VOTER || r.role() == Recovery.Role.OTHER_VOTER).toList();
        List<Recovery.Ranked> observers = current.stream().filter(r -> r.role() == Recovery.Role.OBSERVER).toList();
        if (voters.isEmpty() || observers.isEmpty()) {
            return;
        }
        verdict.examined(observers.size());
        int highest = Math.max(0, voters.stream().mapToInt(Recovery.Ranked::lastEpoch).max().getAsInt());
        long end = voters.stream().mapToLong(Recovery.Ranked::endOffset).max().getAsLong();
        Optional<Recovery.Ranked> ahead = observers.stream().filter(o -> o.lastEpoch() > highest && o.endOffset() > end)
            .findFirst();
        boolean far = ahead.isPresent() && ahead.get().lastEpoch() - highest >= EPOCHS_OF_SKEW;
        // A missing voter, even one of an undecided change, may have been the leader and have everything that the observer has.
        boolean allHere = recovery.lastProven().isPresent() && recovery.missing().isEmpty() && cluster.branches().stream()
            .flatMap(branch -> branch.state().voters().within(recovery.provenEnd(), Long.MAX_VALUE).stream())
            .flatMap(step -> step.value().stream()).flatMap(set -> set.voters().stream())
            .noneMatch(voter -> Copies.of(cluster, voter).isEmpty());
        if (ahead.isPresent() && (allHere || recovery.majorityHere() && far)) {
            // However far they are apart, the voters may have been copied long before the observer, but not before their
            // first record.
            boolean areOutdated = voters.stream().anyMatch(voter -> isOutdated(voter.copy(), cluster));
            boolean lost = allHere && (cluster.options().stopped() && !areOutdated || far && end == 0);
            String has = "observer " + ahead.get().copy() + " holds epoch " + ahead.get().lastEpoch() + ", end offset "
                + ahead.get().endOffset()
                + ", the best of them has epoch " + highest + ", end offset " + end;
            verdict.broken(lost ? VIOLATION : NOTE, Where.copy(ahead.get().copy()).inEpoch(ahead.get().lastEpoch()),
                "voters " + voters.stream().map(Recovery.Ranked::copy).sorted().collect(Collectors.joining(", ")),
                "logs that reach as far as the observers'",
                lost ? "they lost their log: " + has : has + ": they were copied long before it, or lost the rest",
                lost ? List.of() : LostBranches.observerAhead(input.analysis(cluster), ahead.get()));
        }
    }

    /** Whether the quorum elected a leader after {@code collect} had copied a node, which can have run again since. */
    static boolean isOutdated(String copy, CaptureHistory cluster) {
        long noted = CopyDates.of(cluster.copy(copy).orElseThrow()).noted().map(Instant::toEpochMilli).orElse(Long.MAX_VALUE);
        return cluster.events(Event.LeaderChange.class).anyMatch(election -> election.at().timestamp() > noted);
    }

    private static void formattedAnew(Reformatted pair, Analysis old, Analysis anew, Verdict verdict) {
        List<CopyHistory> gone = pair.controllers();
        CopyHistory observer = pair.holder();
        Tip best = Tip.of(observer);
        Tip begun = pair.anew().copies().stream().map(Tip::of).max(Tip::compareTo).orElseThrow();
        verdict.examined(pair.old().copies().size());
        verdict.broken(VIOLATION, Where.copy(observer.id().name()).inEpoch(best.epoch()),
            "voters " + gone.stream().map(r -> r.id().name()).sorted()
            .collect(Collectors.joining(", ")), "the history that observer " + observer.id().name() + " holds",
            "they lost their log and began another history: observer " + observer.id().name() + " holds epoch " + best.epoch()
            + ", end offset " + best.endOffset()
            + ", they have epoch " + Math.max(0, begun.epoch()) + ", end offset " + begun.endOffset(),
            List.of(new TwoHistories(old, anew).assess(pair.advice(Nodes.of(old)::name), pair.ids(), observer.id().name())));
    }

    // ---- R08 ----

    private static void majorityHere(ClusterInput input, Verdict verdict) {
        OutdatedLog.check(input.analysis(), verdict);
        // With several clusters, nobody knows whose high watermark it was.
        if (input.whole().clusters().size() == 1) {
            input.cluster().options().highWatermark().ifPresent(noted -> holdNoted(input.cluster(), noted, verdict));
        }
        Recovery recovery = Recovering.recovery(input.cluster());
        Optional<VoterSet> set = recovery.lastProven().flatMap(VoterSpan::voters).filter(s -> !s.voters().isEmpty());
        if (set.isEmpty()) {
            verdict.notApplicable("no voters are known to be final");
            return;
        }
        if (input.cluster().series().current().size() == 1 && !recovery.majorityHere() && mayBeVoter(input, set.get())) {
            // A single voter is usually examined for its own sake, so this is not a finding.
            verdict.undecided("whether records were committed that no copy here holds: " + recovery.present().size() + " of "
                + set.get().ids().size()
                + " voters " + (recovery.present().size() == 1 ? "has" : "have") + " a copy here, and a majority is "
                + set.get().majority()
                + "; before you recover from it, get the disks of " + missing(recovery));
            return;
        }
        verdict.examined(set.get().ids().size());
        if (!recovery.majorityHere()) {
            List<Integer> here = recovery.present().stream().map(Voter::id).distinct().sorted().toList();
            verdict.broken(Where.nowhere(), "voters " + VoterSets.ids(set.get()),
                "copies of " + set.get().majority() + " of them, a majority", (here.isEmpty() ? "copies of none of them"
                : "copies of only " + English.list(here))
                    + ": records may have been committed that no copy here holds; before you recover from these, get the disks "
                    + "of "
                    + missing(recovery));
        } else if (input.cluster().options().stopped()) {
            holdCommitted(input, verdict, recovery, set.get());
        }
    }

    private static boolean mayBeVoter(ClusterInput input, VoterSet voters) {
        return input.cluster().copies().stream().anyMatch(copy -> copy.id().nodeId().stream().allMatch(voters::hasId))
            || Joint.inOtherHistories(input.analysis()).containsAll(voters.ids());
    }

    /** Records below a high watermark that somebody noted are committed, so some copy should have them. */
    private static void holdNoted(CaptureHistory cluster, ReplayOptions.OperatorWatermark noted, Verdict verdict) {
        long last = noted.highWatermark() - 1;
        long end = cluster.copies().stream().mapToLong(copy -> Math.max(copy.held().endOffset(),
            copy.checkpoints().stream().filter(CheckpointFacts::usable).mapToLong(c -> c.id().endOffset()).max().orElse(0)))
            .max().orElse(0);
        Set<Integer> epochs = cluster.copies().stream().flatMapToInt(copy -> copy.held().epochAt(last).stream()).boxed()
            .collect(Collectors.toCollection(TreeSet::new));
        verdict.examined();
        if (end <= last) {
            verdict.broken(IRREGULAR, Where.nowhere(), "committed records " + end + " to " + last, "a copy that has them",
                "in no copy here: the high watermark was " + noted.highWatermark());
        } else if (noted.epoch().isPresent() && !epochs.isEmpty() && !epochs.contains(noted.epoch().getAsInt())) {
            verdict.broken(IRREGULAR, Where.nowhere(), "committed record " + last, "a copy that has it",
                "in no copy here: it was written in epoch " + noted.epoch().getAsInt() + ", and the copies have one of epoch "
                + English.and(List.copyOf(epochs)) + ", which was lost");
        }
    }

    /**
     * A record that a leader exposed as committed was on a majority. If it no longer is, disks were lost or restored. While
     * nodes run, a copy can simply be older than another.
     */
    private static void holdCommitted(ClusterInput input, Verdict verdict, Recovery recovery, VoterSet last) {
        long exposed = input.cluster().main().map(Branch::exposedEnd).orElse(0L);
        Set<String> lacking = recovery.ranking().stream()
            .filter(copy -> copy.lacksProven() > Math.max(0, recovery.provenEnd() - exposed))
            .map(Recovery.Ranked::copy).filter(input.cluster().series()::isCurrent)
            .filter(name -> !isOutdated(name, input.cluster())).collect(Collectors.toSet());
        // The last of these records can have been committed by the voters of that time or by later ones.
        List<VoterSet> sets = new ArrayList<>(List.of(last));
        input.cluster().main().map(main -> main.state().voters()).ifPresent(voters -> {
            voters.at(exposed - 1).value().ifPresent(sets::add);
            voters.steps().stream().filter(step -> step.offset() >= exposed).forEach(step -> step.value().ifPresent(sets::add));
        });
        boolean held = sets.stream().anyMatch(set -> set.voters().stream().filter(voter -> {
            List<CopyHistory> copies = Copies.of(input.cluster(), voter);
            return copies.isEmpty() || copies.stream().anyMatch(copy -> !lacking.contains(copy.id().name()));
        }).map(Voter::id).distinct().count() >= set.majority());
        if (!held) {
            verdict.broken(IRREGULAR, Where.nowhere(), "voters " + VoterSets.ids(last),
                "every committed record on a majority of them", "committed records are missing from "
                + English.and(lacking.stream().sorted().toList()) + ", whose disks were lost or restored, or not copied in full; "
                + "if these start, they can elect a leader without them");
        }
    }

    private static String missing(Recovery recovery) {
        return recovery.missing().stream().map(v -> Integer.toString(v.id())).distinct().collect(Collectors.joining(", "));
    }
}
