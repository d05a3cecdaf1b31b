package kraftaudit.audit.verdict.compliance;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Advice;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.voters.FateWords;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.verdict.compliance.NextStep.Way;
import kraftaudit.audit.verdict.table.Extent;
import kraftaudit.audit.verdict.table.Extents;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.StaticList;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.plan.members.Concern;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts;
import kraftaudit.replay.quorum.watermark.SpanRows;
import kraftaudit.replay.quorum.watermark.Stall;
import kraftaudit.replay.quorum.watermark.VoterAnswer;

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
            open.undecided(whole.voterChanges().get(i), places.get(i)).ifPresent(all::add);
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
    private Optional<Ruling> undecided(QuorumChange change, Extent written) {
        if (!change.outcome().isPending()) {
            return Optional.empty();
        }
        long start = whole.coverage().rows().getFirst().first().orElse(0);
        boolean isBeforeLog = change.isOnlyLogged()
            && (change.offset().orElse(start) + 1 < start || written.last() < start && isReplaced(change));
        if (isBeforeLog) {
            return Optional.empty();
        }
        long last = lastOpen(change, analysis).orElse(Long.MAX_VALUE);
        return Optional.of(undecided(change, analysis).during(written.through(Extent.of(last, last))));
    }

    /** The log can have committed another record at its offset, even if no file shows the restore. */
    private boolean isReplaced(QuorumChange change) {
        return undoing(change, analysis).isPresent()
            || change.offset().stream().anyMatch(offset -> log.holds(offset) && cluster.main().orElseThrow().isProven(offset));
    }

    /** The high watermark after which later voters or a rollback have replaced a change; empty if it is still open. */
    private static OptionalLong lastOpen(QuorumChange change, Analysis analysis) {
        LongStream superseded = SpanRows.supersededAt(analysis.cluster(), change.offset().orElseThrow()).stream()
            .map(first -> first - 1);
        LongStream undone = undoing(change, analysis).flatMap(Break::fork).stream().mapToLong(Break.Fork::offset);
        return LongStream.concat(superseded, undone).min();
    }

    private static Optional<Break> undoing(QuorumChange change, Analysis analysis) {
        return QuorumChanges.undoing(change, analysis.quorum()).filter(event -> event.basis() == Break.Basis.TEXT_LOG);
    }

    static Judgement stalled(Stall stall) {
        return Judgement.incomplete(StallWords.sentences(stall), NextStep.of(Advice.SeeAudit.RESTORE_QUORUM)
            .by(Way.FOLLOW_PLAN, Way.CHANGE_FILES));
    }

    static Judgement undecided(QuorumChange change, Analysis analysis) {
        Optional<Stall> stall = ChangeVerdicts.ongoingStall(analysis.quorum())
            .filter(one -> one.isOf(change.offset().orElse(-1), change.epoch().orElse(-1)));
        if (stall.isPresent()) {
            return stalled(stall.get()).shownBy(FateWords.evidence(change));
        }
        return Judgement.incomplete("The copies do not show whether a voter change was completed: " + describe(change) + ".",
            howToDecide(change, analysis)).shownBy(FateWords.evidence(change));
    }

    private static NextStep howToDecide(QuorumChange change, Analysis analysis) {
        record IfStopped(QuorumChanges changes) {
        }

        if (lastOpen(change, analysis).isPresent()) {
            return NextStep.of("Add a copy of a controller that was taken soon after " + describe(change) + ".");
        }
        return MissingEvidence.proof(analysis, stopped -> analysis
            .derived(IfStopped.class, self -> new IfStopped(QuorumChanges.of(QuorumEvidence.of(stopped, self.textLogs(),
                self.profile())))).changes().all().stream()
            .noneMatch(same -> same.offset().equals(change.offset()) && !same.isCommitted() && !same.isLost()));
    }

    static String describe(QuorumChange change) {
        return FateWords.summary(change) + Times.ifKnown(" at ", change.timestamp().orElse(-1));
    }

    /** Whether a finding only says that the static lists of today differ from each other, or from the last election. */
    static boolean isAboutLists(Finding finding, CaptureHistory cluster) {
        if (finding.is(RuleId.I08)) {
            return true;
        }
        return finding.is(RuleId.E08) && finding.severity() == Severity.IRREGULAR && QuorumSigns.isStatic(cluster)
            && cluster.main().orElseThrow().copies().contains(finding.where().copy())
            && finding.where().epoch().equals(cluster.main().orElseThrow().held().epochAt(finding.where().offset().orElse(-1)));
    }

    private Optional<Ruling> otherLists() throws IOException {
        List<Integer> nodes = Ids.union(Members.of(analysis).concerned(Concern.Type.LISTS_DIFFER, Concern.Type.BROKER_LIST),
            loggedWithOtherList());
        List<String> evidence = Stream.concat(whole.cluster().findings().stream()
            .filter(finding -> isAboutLists(finding, cluster))
            // With --static-voters, E08 compares the election with that statement instead of the nodes' files.
            .filter(finding -> finding.is(RuleId.I08) || cluster.options().staticVoters().isEmpty())
            .map(RuleControls::evidence), newerLists()).toList();
        if (nodes.isEmpty() && evidence.isEmpty()) {
            return Optional.empty();
        }
        String who = nodes.isEmpty() ? "the nodes and the last leader do not all have the same list"
            : Names.nodes("node", nodes) + Names.verb(nodes.size(), "has", "have") + " another list than the one in force";
        // If the logs differ, the other list may be the mistake that caused that.
        NextStep step = cluster.branches().size() > 1 ? RuleControls.AUDIT
            : NextStep.of("Finish the change, and copy the controllers again.", Advice.SeeAudit.SAFE_STEPS)
                .by(Way.FOLLOW_PLAN, Way.CHANGE_FILES);
        return Optional.of(Judgement.incomplete("A change of " + VOTERS + " is not finished: " + who + ".", step)
            .shownBy(evidence.toArray(String[]::new)).during(sinceLastAgreement(nodes)));
    }

    /** The voters that have a text log but no copy, and that last followed the current leader with another list. */
    private List<Integer> loggedWithOtherList() {
        QuorumRow last = whole.coverage().last();
        List<Integer> voters = MissingEvidence.votersOf(last, whole).flatMap(VoterAnswer::ids).orElse(List.of());
        return voters.stream().filter(node -> cluster.series().of(node).isEmpty())
            .filter(node -> new NodeList(analysis, node).followedWithOtherThan(voters, new PeriodEnd(whole, last))).toList();
    }

    /** Nodes can all have restarted with one new list, which no leader has used yet. */
    private Stream<String> newerLists() {
        Branch main = cluster.main().orElseThrow();
        int epoch = main.held().lastEpoch().orElse(-1);
        StaticList led = cluster.staticLists(main).get(epoch);
        return cluster.series().current().stream().filter(copy -> led != null && copy.held().lastEpoch().orElse(-1) == epoch)
            .filter(copy -> NodeList.differ(NodeList.storedIn(copy), led.ids()))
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
        VoterSpan last = spans.getLast();
        Set<Integer> voters = last.voters().<Set<Integer>>map(VoterSet::ids).orElse(Set.of());
        Set<Integer> nodes = new TreeSet<>(reported);
        cluster.series().current().stream().filter(copy -> NodeList.differ(NodeList.storedIn(copy), voters))
            .forEach(copy -> nodes.add(copy.id().nodeId().orElse(-1)));
        long agreed = nodes.isEmpty() || voters.isEmpty() ? -1 : last.to();
        for (int node : nodes) {
            agreed = Math.min(agreed, new NodeList(analysis, node).lastAgreement(voters, log));
        }
        return Extent.from(Math.max(last.from(), agreed));
    }
}
