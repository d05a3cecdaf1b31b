package kraftaudit.audit.compliance;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.audit.English;
import kraftaudit.audit.Finding;
import kraftaudit.audit.Registrations;
import kraftaudit.audit.Severity;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.answers.Leader;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.audit.answers.When;
import kraftaudit.audit.history.QuorumSigns;
import kraftaudit.audit.meaning.RuleId;
import kraftaudit.audit.members.Members;
import kraftaudit.audit.quorum.Extent;
import kraftaudit.audit.quorum.Extents;
import kraftaudit.audit.quorum.QuorumTable;
import kraftaudit.audit.quorum.rows.QuorumRow;
import kraftaudit.audit.reconfiguration.Reconfigurations;
import kraftaudit.audit.words.Names;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.cluster.KafkaProcess;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.members.Concern;
import kraftaudit.replay.members.Ids;
import kraftaudit.replay.traces.RaftMessage;
import kraftaudit.replay.traces.StaticList;

/**
 * The voter changes that are not finished, by the conclusions that {@code audit} prints: a written change whose outcome is
 * undecided, or nodes of a static quorum with another list than their leader.
 */
final class OpenChanges {
    private static final String VOTERS = "controller.quorum.voters";

    private final QuorumTable whole;
    private final Analysis analysis;
    private final CaptureHistory cluster;
    private final Extents log;

    private OpenChanges(QuorumTable whole, Extents log) {
        this.whole = whole;
        this.log = log;
        analysis = whole.cluster().analysis();
        cluster = analysis.cluster();
    }

    /** @param places the extent of each of the table's changes */
    static List<Ruling> of(QuorumTable whole, List<Extent> places, Extents log) throws IOException {
        if (whole.hasNoSegment()) {
            return List.of();
        }
        OpenChanges open = new OpenChanges(whole, log);
        List<Ruling> all = new ArrayList<>();
        for (int i = 0; i < places.size(); i++) {
            open.undecided(whole.changes().get(i), places.get(i)).ifPresent(all::add);
        }
        if (QuorumSigns.isStatic(open.cluster)) {
            open.unreadableLists().ifPresent(all::add);
            // The nodes would be compared with a wrong list. That statement prevents a PASS by itself.
            if (!new VotersKnown(whole).isStatementContradicted()) {
                open.otherLists().ifPresent(all::add);
            }
        }
        return all;
    }

    /** A text log can reach further back than the metadata log, and then does not decide every old change. */
    private Optional<Ruling> undecided(Reconfiguration change, Extent written) {
        long start = whole.coverage().rows().get(0).first().orElse(0);
        boolean isBeforeLog = change.source() == Reconfiguration.Source.TEXT_LOG && change.offset().orElse(start) + 1 < start;
        if (change.outcome() != Reconfiguration.Outcome.UNDECIDED || isBeforeLog || isOfEarlierLog(change)) {
            return Optional.empty();
        }
        Branch main = cluster.main().orElseThrow();
        long offset = change.offset().orElseThrow();
        long superseded = main.spans().stream()
            .filter(span -> span.from() > offset + 1 && span.status().equals(Optional.of(Status.PROVEN)))
            .mapToLong(span -> span.from() - 1).findFirst().orElse(Long.MAX_VALUE);
        return Optional.of(undecided(change, analysis).during(written.through(Extent.of(superseded, superseded))));
    }

    private boolean isOfEarlierLog(Reconfiguration change) {
        return change.source() == Reconfiguration.Source.TEXT_LOG
            && change.timestamp().stream().anyMatch(new UncopiedLogs(analysis)::isOfEarlierLog);
    }

    static Judgement undecided(Reconfiguration change, Analysis analysis) {
        return Judgement.incomplete("The copies do not show whether a voter change was completed: " + describe(change) + ".",
            MissingEvidence.proof(analysis, stopped -> Reconfigurations.of(stopped, analysis.textLogs()).all().stream()
                .noneMatch(same -> same.offset().equals(change.offset()) && same.outcome() == Reconfiguration.Outcome.UNDECIDED)))
            .shownBy(change.evidence());
    }

    static String describe(Reconfiguration change) {
        return change.summary() + When.text(" at ", change.timestamp().orElse(-1));
    }

    /** Whether a finding only says that the static lists of today differ from each other, or from the last election. */
    static boolean isAboutLists(Finding finding, CaptureHistory cluster) {
        if (RuleId.I08.is(finding.ruleId())) {
            return true;
        }
        return RuleId.E08.is(finding.ruleId()) && finding.severity() == Severity.IRREGULAR && QuorumSigns.isStatic(cluster)
            && finding.where().epoch().equals(cluster.main().orElseThrow().held().epochAt(finding.where().offset().orElse(-1)));
    }

    private Optional<Ruling> otherLists() throws IOException {
        List<Integer> nodes = Ids.union(Members.of(analysis).concerned(Concern.Type.LISTS_DIFFER, Concern.Type.BROKER_LIST),
            loggedWithOtherList());
        List<String> evidence = Stream.concat(whole.cluster().findings().stream()
            .filter(finding -> isAboutLists(finding, cluster))
            // With --static-voters, E08 compares the election with that statement instead of the nodes' files.
            .filter(finding -> RuleId.I08.is(finding.ruleId()) || cluster.options().staticVoters().isEmpty())
            .map(RuleControls::evidence), newerLists()).toList();
        if (nodes.isEmpty() && evidence.isEmpty()) {
            return Optional.empty();
        }
        String who = nodes.isEmpty() ? "the nodes and the last leader do not all have the same list"
            : Names.nodes("node", nodes) + Names.verb(nodes.size(), "has", "have") + " another list than the one in force";
        return Optional.of(Judgement.incomplete("A change of " + VOTERS + " is not finished: " + who + ".",
            NextStep.of("Finish the change, and copy the controllers again. `kraft-audit audit` prints the safe steps."))
            .shownBy(evidence.toArray(String[]::new)).during(sinceLastAgreement(nodes)));
    }

    /** The voters that have a text log but no copy, and that last followed the current leader with another list. */
    private List<Integer> loggedWithOtherList() {
        QuorumRow last = whole.coverage().last();
        return MissingEvidence.votersOf(last, whole).map(answer -> new ChangesAtEnd(new PeriodEnd(whole, last), answer)).stream()
            .flatMap(end -> end.answer().ids().orElse(List.of()).stream()
                .filter(node -> cluster.series().of(node).isEmpty() && end.followedWithOtherList(node))).toList();
    }

    /** Nodes can all have restarted with one new list, which no leader has used yet. */
    private Stream<String> newerLists() {
        Branch main = cluster.main().orElseThrow();
        int epoch = main.held().lastEpoch().orElse(-1);
        StaticList led = cluster.staticLists(main).get(epoch);
        return cluster.series().current().stream().filter(copy -> led != null && copy.held().lastEpoch().orElse(-1) == epoch)
            .filter(copy -> !storedList(copy).isEmpty() && !storedList(copy).equals(Set.copyOf(led.ids())))
            .filter(copy -> !Members.of(analysis).isRetired(copy.id().nodeId().orElse(-1)))
            .map(copy -> "the quorum-state of " + copy.id().name() + " does not list the voters " + English.list(led.ids()));
    }

    private Optional<Ruling> unreadableLists() throws IOException {
        List<Integer> nodes = analysis.settings().entrySet().stream()
            .filter(node -> node.getValue().voterIds().size() < node.getValue().list(VOTERS).size()).map(Map.Entry::getKey)
            .toList();
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Judgement.incomplete("A change may be in progress, because " + VOTERS + " of "
            + Names.nodes("node", nodes) + " cannot be read.", NextStep.of("Copy the settings of " + Names.nodes("node", nodes)
                + " again, with " + VOTERS + " in the form ID@HOST:PORT,ID@HOST:PORT.")).during(sinceLastAgreement(nodes)));
    }

    /** No file shows when a list was edited. The change began after each of these nodes last ran with the leader's list. */
    private Extent sinceLastAgreement(List<Integer> reported) throws IOException {
        List<VoterSpan> spans = cluster.main().orElseThrow().spans();
        VoterSpan last = spans.get(spans.size() - 1);
        Set<Integer> voters = last.voters().<Set<Integer>>map(VoterSet::ids).orElse(Set.of());
        Set<Integer> nodes = new TreeSet<>(reported);
        cluster.series().current().stream().filter(copy -> !storedList(copy).isEmpty() && !storedList(copy).equals(voters))
            .forEach(copy -> nodes.add(copy.id().nodeId().orElse(-1)));
        long agreed = nodes.isEmpty() || voters.isEmpty() ? -1 : last.to();
        for (int node : nodes) {
            agreed = Math.min(agreed, lastAgreement(node, voters));
        }
        return Extent.from(Math.max(last.from(), agreed));
    }

    /** The high watermark up to which a node is shown to have run with a list, or not to have joined yet; -1 if none. */
    private long lastAgreement(int node, Set<Integer> voters) throws IOException {
        Branch main = cluster.main().orElseThrow();
        LongStream copied = cluster.series().of(node).stream().filter(copy -> storedList(copy).equals(voters))
            .mapToLong(copy -> copy.held().endOffset());
        LongStream led = Leader.all(cluster, main).values().stream().filter(leader -> leader.id() == node)
            .mapToLong(leader -> main.held().endOfEpoch(leader.epoch(), main.held().endOffset()));
        LongStream joined = Registrations.of(analysis).all().stream().filter(one -> one.node() == node).limit(1)
            .filter(first -> first.logged() && !voters.contains(node)).mapToLong(Registrations.Registration::from);
        OptionalLong logged = analysis.textLogs().ofNode(node).stream()
            .flatMap(own -> own.processes().stream().filter(process -> ranWith(voters, process, own)))
            .flatMapToLong(process -> process.last().utc().stream()).max();
        return Stream.of(copied, led, joined).flatMapToLong(Function.identity())
            .reduce(logged.isPresent() ? log.at(logged.getAsLong()).first() : -1, Math::max);
    }

    private static boolean ranWith(Set<Integer> voters, KafkaProcess process, NodeLog log) {
        Stream<List<Integer>> followed = log.raftLines().stream().filter(line -> !line.mayBeForged()
            && line.time().compareTo(process.first()) >= 0 && line.time().compareTo(process.last()) <= 0)
            .flatMap(line -> line.message() instanceof RaftMessage.Followed own ? Stream.of(own.voters()) : Stream.empty());
        // If the lines of a restart are missing, two processes look like one.
        return Stream.concat(process.settings().map(ServerSettings::voterIds).stream(), followed).map(Set::copyOf)
            .collect(Collectors.toSet()).equals(Set.of(voters));
    }

    static Set<Integer> storedList(CopyHistory copy) {
        return copy.scan().quorumState().flatMap(FileReading::value).map(state -> Set.copyOf(state.currentVoters()))
            .orElse(Set.of());
    }
}
