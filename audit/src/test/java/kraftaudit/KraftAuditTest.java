package kraftaudit;

import static kraftaudit.audit.views.timeline.Kind.VIOLATION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import kraftaudit.audit.answers.LoggedChange;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.verdict.answers.Answer;
import kraftaudit.audit.verdict.answers.ClusterAnswers;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.exports.TimelineText;
import kraftaudit.audit.views.timeline.lanes.TimelineBuilder;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Scan;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.state.Kind;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** kraft-audit as another program uses it: an example for each question. */
class KraftAuditTest {
    @Test
    @EnabledOnOs(OS.LINUX)
    void closingFreesTheFilesAtOnce(@TempDir Path folder) throws Exception {
        Path archive = Files.copy(Samples.all().resolve("aged-static.tar.xz"), folder.resolve("own.tar.xz"));
        KraftAudit capture = KraftAudit.read(archive);
        CaptureHistory cluster = capture.clusters().getFirst();
        Scan segment = cluster.copies().getFirst().scan().segments().getFirst();
        Batches inUse = Batches.open(segment.file());
        assertTrue(Files.readString(Path.of("/proc/self/maps")).contains(segment.file().path().toString()));

        capture.close();
        assertFalse(Files.readString(Path.of("/proc/self/maps")).contains(segment.file().path().toString()));
        assertThrows(IllegalStateException.class, inUse::nextBatch);
        assertEquals("the capture is closed",
            assertThrows(IllegalStateException.class, () -> capture.committedVoters(cluster)).getMessage());
    }

    /** The expected voters are what the live quorum said, according to each sample's about.md. */
    @Test
    void whoTheCommittedVotersWere() throws Exception {
        try (KraftAudit capture = KraftAudit.read(Samples.folder("reconfiguration"))) {
            CaptureHistory cluster = capture.clusters().get(0);
            assertEquals(Optional.of(List.of(1)), capture.committedVoters(cluster, 16));
            assertEquals(Optional.of(List.of(1, 2, 3)), capture.committedVoters(cluster, 76));
        }
        try (KraftAudit capture = KraftAudit.read(Samples.folder("lost-voter-change").resolve("node1"))) {
            assertEquals(Optional.empty(), capture.committedVoters(capture.clusters().get(0), 56), "written, and then lost");
        }
        try (KraftAudit capture = KraftAudit.read(Samples.folder("split-quorum"))) {
            assertEquals(Optional.empty(), capture.committedVoters(capture.clusters().get(0), 689), "two quorums reached it");
        }
    }

    @Slow
    @Test
    void theExampleOfTheManualCompilesAndPrintsWhatItShows(@TempDir Path folder) throws Exception {
        String page = Files.readString(Path.of("../docs/library.md"));
        Path source = Files.writeString(folder.resolve("Voters.java"), block(page, "java"));
        Process java = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
            System.getProperty("java.class.path"), source.toString(), Samples.folder("cluster-id-at-upgrade").toString())
            .redirectErrorStream(true).start();
        String printed = new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(block(page, "text").lines().toList(), printed.lines().toList());
        assertTrue(block(page, "xml").contains("<version>" + Product.THIS.version() + "</version>"));
    }

    private static String block(String page, String language) {
        return page.split("```" + language + "\\R")[1].split("```")[0];
    }

    @Test
    void whatHappened() throws Exception {
        try (KraftAudit capture = KraftAudit.read(Samples.folder("lost-voter-change"))) {
            assertTrue(capture.answers().headline().startsWith("The change that added controller 4 as a voter"),
                capture.answers().headline());
            ClusterAnswers cluster = Inside.answers(capture).clusters().get(0);
            assertEquals(List.of(1, 2, 3), cluster.committedVoters().ids());
            assertEquals(0, Inside.report(capture).count(Severity.VIOLATION));
        }
    }

    @Test
    void whatWasThereAndWhatChanged() throws Exception {
        try (KraftAudit capture = KraftAudit.read(Samples.folder("night-of-trouble"))) {
            CaptureHistory cluster = capture.clusters().get(0);
            assertTrue(capture.state(cluster, Moment.END).count(Kind.TOPIC) > 0);
            List<LoggedChange> changes = new ArrayList<>();
            capture.changes(cluster, new Moment.Offset(0), Moment.END, changes::add);
            assertTrue(changes.stream().anyMatch(logged -> logged.change().entity().kind() == Kind.ACL));
        }
    }

    @Test
    void severalThreadsMayAskAtOnce() throws Exception {
        try (KraftAudit capture = KraftAudit.read(Samples.folder("reconfiguration"))) {
            ConcurrentLinkedQueue<String> headlines = new ConcurrentLinkedQueue<>();
            IntStream.range(0, 8).parallel().forEach(i -> headlines.add(capture.answers().headline()));
            assertEquals(1, headlines.stream().distinct().count(), headlines::toString);
        }
    }

    @Test
    void keepsTheFactsOfAClusterAndAProgramsOwnFindings() throws Exception {
        try (KraftAudit audit = KraftAudit.read(Samples.folder("reconfiguration"))) {
            assertEquals(List.of("Last leader", "Size", "History"),
                Inside.answers(audit).clusters().get(0).overview().facts().stream().map(Answer::question).limit(3).toList());
            Item own = new Item(VIOLATION, 5, 6, -1, -1, Optional.empty(), "X01 Mine", Locator.offset("node1", 5));
            QuorumEvidence quorum = Inside.report(audit).clusters().get(0).analysis().quorum();
            String text = TimelineText.render(List.of(TimelineBuilder.ofLog(quorum, List.of(own))), List.of(), Axis.OFFSET,
                Style.PLAIN);
            assertTrue(text.contains("Violation: X01 Mine. [at node1:offset=5]"), text);
        }
    }
}
