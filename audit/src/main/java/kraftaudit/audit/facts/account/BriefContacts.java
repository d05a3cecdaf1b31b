package kraftaudit.audit.facts.account;

import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.history.StallOutages;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.TimeIndex;
import kraftaudit.replay.quorum.timing.CommitTimes;
import kraftaudit.replay.quorum.timing.LateCommits;
import kraftaudit.replay.quorum.timing.Stalls;
import kraftaudit.replay.textlog.FailedCalls;

/** The times when a broker was out of contact too briefly to be fenced, and no incident or known fault accounts for that. */
public final class BriefContacts {
    private final Analysis analysis;
    private final List<Absence> all;

    private BriefContacts(Analysis analysis) {
        this.analysis = analysis;
        TimeIndex<Absence> known = new TimeIndex<>();
        Stream.concat(analysis.unplanned().stream().flatMap(incident -> incident.absences().stream()),
            Histories.of(analysis).chronicle().unrecorded().stream()).forEach(absence -> known.add(absence, absence.extent()));
        // A controller answers a heartbeat only when its earlier writes are committed.
        List<Interval> heldUp = Stream.concat(Stalls.of(analysis.quorum()).all().stream().map(StallOutages::during),
            LateCommits.of(analysis.quorum()).all().stream().map(StallOutages::during)).toList();
        all = analysis.absences().lostContacts().stream().filter(lost -> heldUp.stream().noneMatch(lost.extent()::overlaps))
            .filter(lost -> lost.calls().filter(this::waitedForCommit).isEmpty())
            .filter(lost -> known.near(lost.extent()).noneMatch(other -> explains(other, lost)))
            .filter(lost -> !Unnoticed.of(List.of(lost), analysis).isEmpty()).toList();
    }

    /** Those in the period of the analysis that can have held up clients. */
    public static List<Absence> of(Analysis period) {
        return period.derived(BriefContacts.class, BriefContacts::new).all.stream()
            .filter(lost -> lost.extent().overlaps(period.times())).toList();
    }

    public static String clause(Absence lost) {
        return "at " + Times.second(lost.from()) + ", broker " + lost.node() + " briefly lost contact with the quorum";
    }

    /** A wait that is too short to count as late commits can still outlast a heartbeat. */
    private boolean waitedForCommit(FailedCalls calls) {
        CommitTimes times = CommitTimes.of(analysis.quorum(), analysis.cluster().main().orElseThrow());
        return calls.purpose() == FailedCalls.Purpose.CONTROLLER && analysis.absences().terms().stream().anyMatch(
            term -> term.leader() == calls.peer() && times.wasWaiting(term.epoch(), calls.first().millis(), calls.waited()));
    }

    private static boolean explains(Absence known, Absence lost) {
        return known.extent().overlaps(lost.extent())
            && (known.node() == lost.node() || lost.calls().filter(calls -> calls.peer() == known.node()).isPresent());
    }
}
