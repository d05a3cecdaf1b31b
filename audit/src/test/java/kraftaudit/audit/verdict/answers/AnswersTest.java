package kraftaudit.audit.verdict.answers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.views.audit.AnswersText;
import kraftaudit.audit.views.changes.ClusterChanges;
import kraftaudit.audit.views.changes.Outage;
import kraftaudit.audit.views.changes.Wanted;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.quorum.changes.Transition;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The answers for captured clusters, whose stories their {@code about.md} tell. */
class AnswersTest {
    private static Answers answers(String sample) throws Exception {
        return Answers.of(Rules.check(CaptureLoader.load(List.of(Samples.folder(sample)), Pipe.Settings.defaults())));
    }

    @Test
    void aLostVoterChange() throws Exception {
        Answers answers = answers("lost-voter-change");
        ClusterAnswers cluster = answers.clusters().get(0);
        assertEquals("The change that added controller 4 as a voter was lost: it never reached controllers 2 and 3.",
            answers.headline());
        assertEquals(List.of(1, 2, 3), cluster.committedVoters().ids());
        assertEquals(Optional.of(Status.LOST), cluster.lastChange().change().map(Transition::status));
        assertEquals(Optional.of("node3"), cluster.recoverFrom().copy());
        assertEquals(Readiness.State.NOT_NEEDED, cluster.kip1262().state());
        assertEquals(List.of("no node supports 34"), cluster.kip1262().obstacles());
        assertEquals(List.of("record 69"), cluster.undecided().things());
        List<String> rules = cluster.findings().stream().map(FindingLine::ruleId).toList();
        assertTrue(rules.indexOf("V10") < rules.indexOf("V07"), "the cause comes before what follows from it: " + rules);
    }

    @Test
    void undecidedRulesAreKeptApartFromUnprovenRecords() {
        Undecided undecided = new Undecided(List.of("record 69"), "at the end of the log", List.of()).with(List.of("F14", "R07"),
                true);
        assertEquals("record 69, later records, rules F14 and R07", undecided.answer());
    }

    /** What fits on a terminal. */
    @ParameterizedTest
    @CsvSource({"snapshots, 24", "static-3.9, 24", "mv-upgrade, 24", "unclean-stop, 24", "dynamic-3.9, 24", "dynamic-4.1, 24",
        "reconfiguration, 24", "lost-voter-change, 40"})
    void theFirstScreenFits(String sample, int lines) throws Exception {
        String text = AnswersText.render(answers(sample), "samples/" + sample, Style.PLAIN);
        assertTrue(text.lines().count() <= lines, text);
        assertTrue(text.lines().allMatch(line -> line.length() <= 100), text);
    }

    /** A loss, then what lasts. As {@code about.md} tells, one broker was killed at the end, and the others were shut down. */
    @Test
    void anOutageIsNotCalledSound() throws Exception {
        Answers answers = answers("night-of-trouble");
        assertEquals("Brokers 11, 12 and 13 are down, and 21 partitions are offline.", answers.headline());
        assertEquals("Brokers 11 and 12 were shut down, and broker 13 stopped sending heartbeats. The outage began at "
            + "2026-12-17 09:12:18Z, and was still going on at the end of the metadata log. The files do not show whether the "
            + "quorum committed the newest metadata records.",
            answers.triage().diagnoses().get(0).why().get(0));
        assertEquals(List.of(Urgency.DOWN, Urgency.UNCERTAIN, Urgency.OVER, Urgency.OVER, Urgency.UNCERTAIN),
            answers.triage().diagnoses().stream().map(Diagnosis::urgency).toList());
        assertEquals(List.of("metrics-0"), answers.triage().diagnoses().get(1).partitions());
        assertTrue(answers.clusters().get(0).partitionLeaders().isMissing());
    }

    /** The first screen and {@code changes --outages} have to say the same. */
    @ParameterizedTest
    @ValueSource(strings = {"night-of-trouble", "wrong-checkpoint", "unclean-stop", "reconfiguration", "static-3.9",
        "static-3.3.2"})
    void theSearchForOutagesMissesNone(String sample) throws Exception {
        CaptureInput capture = CaptureLoader.load(List.of(Samples.folder(sample)), Pipe.Settings.defaults());
        CaptureHistory cluster = capture.clusters().get(0);
        List<Outage> outages = new ArrayList<>();
        new ClusterChanges(capture, cluster, Wanted.ALL, Period.ofOffsets(0, Moment.end(cluster))).outages(outages::add);
        boolean ended = outages.stream().anyMatch(o -> o.problem() == Outage.Problem.NO_LEADER && o.to().isPresent());
        assertEquals(ended, PartitionLeaders.of(capture.analyses().get(0)).isMissing(), outages::toString);
    }

    @Test
    void whatIsUnprovenIsNotCalledCommitted() throws Exception {
        Answers answers = answers("dynamic-4.1");
        // The change only updates an address, so the voters are the same either way.
        assertEquals(List.of(), answers.triage().diagnoses());
        assertEquals(Optional.of(Status.UNPROVEN), answers.clusters().get(0).lastChange().change().map(Transition::status));
        assertEquals(List.of("records 28 to 54"), answers.clusters().get(0).undecided().things());
    }
}
