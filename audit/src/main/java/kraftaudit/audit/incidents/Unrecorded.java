package kraftaudit.audit.incidents;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.history.Histories;
import kraftaudit.audit.logs.trouble.LogTrouble;
import kraftaudit.audit.logs.trouble.StatedCause;
import kraftaudit.audit.logs.trouble.Stories;
import kraftaudit.audit.logs.trouble.Troubles;
import kraftaudit.audit.nodes.AwayAtEnd;
import kraftaudit.audit.nodes.ClusterEnd;
import kraftaudit.audit.nodes.Nodes;
import kraftaudit.audit.nodes.QuorumEnd;
import kraftaudit.audit.words.AbsenceWords;
import kraftaudit.audit.words.IncidentWords;
import kraftaudit.replay.nodes.Blame;
import kraftaudit.replay.nodes.CauseKind;
import kraftaudit.replay.nodes.Chronicle;
import kraftaudit.replay.nodes.WrongAddress;

/**
 * A fault that left no record, so that it is in no incident or passes for routine.
 *
 * @param time   when it began, in milliseconds since 1970; negative if that is unknown
 * @param clause what happened
 */
@SuppressWarnings("exports")
public record Unrecorded(Blame blame, long time, boolean lasts, String clause) {
    /**
     * The times when a node was away, the errors with a known cause that it logged while it served or tried to start, and the
     * nodes that are down for no known fault.
     */
    public static List<Unrecorded> of(Analysis analysis) {
        Nodes nodes = Nodes.of(analysis);
        Chronicle chronicle = Histories.of(analysis).chronicle();
        Stream<Unrecorded> away = chronicle.unrecorded().stream().filter(fault -> !fault.isCausedByLeader())
            .map(fault -> new Unrecorded(fault.blame(), fault.from(), fault.lasts(),
                StatedCause.error(fault).map(StatedCause::words).orElseGet(() -> AbsenceWords.dated(fault, nodes::name))));
        Stream<Unrecorded> logged = Troubles.of(analysis).stream().filter(trouble -> standsAlone(trouble, chronicle))
            .filter(trouble -> !LogTrouble.isOutdated(analysis.cluster(), trouble.node()))
            .map(trouble -> new Unrecorded(trouble.blame(), trouble.began().millis(), trouble.lasts(),
                Stories.of(trouble, nodes.name(List.of(trouble.node().nodeId().getAsInt()))).clause()));
        Stream<Unrecorded> down = ClusterEnd.of(analysis).nodes().stream().filter(new AwayAtEnd(analysis)::isDownUnnoticed)
            .map(end -> new Unrecorded(new Blame(end.cause(), List.of(end.id())), end.since(), true,
                nodes.name(List.of(end.id())) + " is down at the end"));
        return Stream.of(away, logged, down).flatMap(faults -> faults).toList();
    }

    private static boolean standsAlone(LogTrouble trouble, Chronicle chronicle) {
        if (trouble.missing().filter(WrongAddress.class::isInstance).isPresent()) {
            return true;
        }
        CauseKind kind = trouble.blame().kind();
        boolean isError = trouble.endings().isEmpty() && trouble.missing().isEmpty() && !trouble.mayBeForged()
            && (trouble.lasts() || trouble.ended().isPresent());
        return isError && kind.isShown() && trouble.node().nodeId().isPresent() && chronicle.faults().stream()
            .noneMatch(fault -> trouble.tells(fault) || trouble.blame().nodes().contains(fault.node())
                && (fault.lasts() && trouble.lasts() || fault.family() == kind && fault.covers(trouble.began().millis())));
    }

    /** A sentence for each, and one for a quorum that is lost at the end. */
    public static List<String> sentences(Analysis analysis) {
        List<String> clauses = new ArrayList<>(of(analysis).stream().map(Unrecorded::clause).toList());
        if (QuorumEnd.of(analysis).isLeaderless()) {
            clauses.add("the quorum has no leader at the end");
        }
        return clauses.stream().distinct().map(IncidentWords::sentence).toList();
    }
}
