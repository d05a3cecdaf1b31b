package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.LongStream;
import kraftaudit.Inside;
import kraftaudit.KraftAudit;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.QuorumSpan;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.QuorumMoment;
import kraftaudit.reader.NothingFound;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The quorum at the cursor, compared with what the live quorum said (about.md of the sample). */
class QuorumMomentTest {
    private static CaptureHistory sample(String name) throws NothingFound {
        return Rules.check(CaptureLoader.load(List.of(Samples.folder(name)), Pipe.Settings.defaults())).clusters().get(0)
            .cluster();
    }

    private static List<Integer> ids(Optional<VoterSet> set) {
        return set.map(s -> List.copyOf(s.ids())).orElse(List.of());
    }

    @ParameterizedTest
    @MethodSource("kraftaudit.written.Samples#names")
    void theWindowHasTheAnswerOfTheLibraryAtEveryHighWatermark(String sample) throws Exception {
        try (KraftAudit audit = KraftAudit.read(Samples.folder(sample))) {
            CaptureHistory cluster = audit.clusters().get(0);
            ClusterReport report = Inside.report(audit).clusters().get(0);
            CursorAnswers answers = new CursorAnswers(new ClusterViewModel(report, Timeline.of(report)));
            List<QuorumSpan> spans = audit.quorum(cluster);
            for (long h : spans.stream().flatMapToLong(span -> LongStream.rangeClosed(span.first(), span.last())).toArray()) {
                assertEquals(spans.stream().filter(span -> span.first() <= h && h <= span.last())
                    .map(span -> List.of(span.voters(), span.status(), span.reached(), span.actedOn())).toList(),
                    answers.at(h).stream().map(answer -> answer.committed().source().orElseThrow())
                    .map(answer -> List.of(answer.ids(), answer.status(), answer.reached(), answer.actedOn())).toList());
            }
        }
    }

    @Test
    void committedAgainstAppended() throws NothingFound {
        CaptureHistory cluster = sample("lost-voter-change");
        QuorumMoment.OnBranch before = QuorumMoment.of(cluster, 43).branches().get(0);
        assertEquals(List.of(1), ids(before.committed().flatMap(s -> s.voters())));
        assertEquals(List.of(1, 2), ids(before.appended()), "the record at 43 is appended and not below the high watermark");
        assertEquals(2, before.difference().get().added().get(0).id());
        QuorumMoment.OnBranch after = QuorumMoment.of(cluster, 44).branches().get(0);
        assertEquals(List.of(1, 2), ids(after.committed().flatMap(s -> s.voters())));
        assertTrue(after.difference().get().steps() == 0);
        assertEquals(OptionalInt.of(1), after.epoch());
        assertEquals(1, after.leader().get().id());
        assertEquals("33 (4.4-IV2)", after.levels().get("metadata.version"));
        assertEquals("1, dynamic", after.levels().get("kraft.version"));
        assertEquals(Optional.of(Status.PROVEN), after.status());
        assertTrue(!after.proofs().isEmpty());
    }

    @Test
    void bothBranchesBehindTheFork() throws NothingFound {
        QuorumMoment moment = QuorumMoment.of(sample("lost-voter-change"), 55);
        assertEquals(2, moment.branches().size());
        QuorumMoment.OnBranch main = moment.branches().get(0);
        QuorumMoment.OnBranch dead = moment.branches().get(1);
        assertEquals(List.of(1, 2, 3), ids(main.committed().flatMap(s -> s.voters())));
        assertEquals(3, main.leader().get().id());
        assertEquals(List.of(1, 2, 3, 4), ids(dead.appended()));
        assertEquals(Optional.of(Status.LOST), dead.appendedStatus());
        assertEquals(1, dead.leader().get().id());
        // Before its own voters record, the dead branch has the voters of the part that it shares.
        QuorumMoment.OnBranch shared = QuorumMoment.of(sample("lost-voter-change"), 54).branches().get(1);
        assertEquals(List.of(1, 2, 3), ids(shared.committed().flatMap(s -> s.voters())));
        assertEquals(List.of(1, 2, 3, 4), ids(shared.appended()));
    }

    @Test
    void everyHighWatermarkHasAnAnswerAndNoneBeyond() throws NothingFound {
        for (String sample : List.of("lost-voter-change", "snapshots", "static-3.9", "static-to-dynamic", "made/open",
            "unclean-stop")) {
            CaptureHistory cluster = sample(sample);
            long end = cluster.main().get().held().endOffset();
            LongStream.rangeClosed(0, end).forEach(
                h -> assertTrue(!QuorumMoment.of(cluster, h).branches().isEmpty(), sample + " " + h));
            assertTrue(QuorumMoment.of(cluster, end + 1_000_000).branches().isEmpty());
        }
    }
}
