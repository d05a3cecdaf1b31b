package kraftaudit.audit.verdict.answers;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.BriefContacts;
import kraftaudit.audit.facts.trouble.LogWords;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.textlog.LogLine;

/** Makes one diagnosis of the times when brokers were out of contact too briefly to be fenced. */
final class LostContacts {
    private static final int CITED = 5;

    private LostContacts() {
    }

    static Optional<Assessment> of(Analysis analysis) {
        List<Absence> all = BriefContacts.of(analysis);
        List<Integer> brokers = all.stream().map(Absence::node).distinct().sorted().toList();
        return all.stream().min(Comparator.comparingLong(Absence::from)).map(first -> Assessment.of(Urgency.OVER,
                all.stream().<RootCause>map(RootCause.OfFault::new).toList(),
                IncidentWords.sentence(all.size() == 1 ? BriefContacts.clause(first) : Names.nodes("broker", brokers)
                    + " briefly lost contact with the quorum " + LogWords.times(all.size()) + ", first at "
                    + Times.second(first.from())))
            .as(Assessment.Role.CONSEQUENCE).at(first.from()).about(brokers)
            .because("Requests between the broker and the controllers timed out, but not for long enough to fence it. The files "
                + "do not show whether the process paused or the network failed.")
            .shownBy(all.stream().flatMap(lost -> lost.line().stream()).limit(CITED).map(LogLine::toString).toList()));
    }
}
