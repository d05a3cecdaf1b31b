package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import kraftaudit.audit.Audit;
import kraftaudit.audit.CaptureInput;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.rules.Rules;
import kraftaudit.audit.timeline.Layout;
import kraftaudit.audit.timeline.Timeline;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.Session;
import kraftaudit.reader.NothingFound;
import kraftaudit.replay.Branch;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs that were written against a release still compile and link. This module sees all four. */
class ReleasedApiTest {
    private static final Path RELEASED = Path.of("src/test/resources/released");

    @ParameterizedTest
    @ValueSource(strings = {"api-9c173a3f.txt", "api-4046bc51.txt", "api-e2f7e2ac.txt", "api-659087fd.txt", "api-d8f5ca48.txt",
        "api-153ded17.txt", "api-eb36761c.txt", "api-forwarded-2e0bd51.txt", "api-d0d7610f.txt", "api-f2d8c5e5.txt",
        "api-d091edf8.txt", "api-364a3aaf.txt"})
    void everyPublicMemberIsStillThere(String baseline) throws Exception {
        List<String> gone = new ArrayList<>();
        String type = "";
        Set<String> today = Set.of();
        for (String line : Files.readAllLines(RELEASED.resolve(baseline))) {
            if (!line.startsWith(" ")) {
                type = line;
                today = PublicApi.of(type);
            } else if (!today.contains(line.strip())) {
                gone.add(type + line);
            }
        }
        assertFalse(today.isEmpty());
        assertEquals(List.of(), gone, "released, and now gone or changed");
    }

    @Test
    void theBaselineFixesTheConstantsOfAnEnum() throws Exception {
        String constants = "constants: [IRREGULAR, NOTE, VIOLATION]";
        assertTrue(PublicApi.of("kraftaudit.audit.Severity").contains(constants));
        assertTrue(Files.readAllLines(RELEASED.resolve("api-d8f5ca48.txt")).contains("  " + constants));
    }

    /** Every public type of such a package is frozen by the next release. Export a new package {@code to} our own modules. */
    @Test
    void theSamePackagesAreExportedToEveryone() throws Exception {
        assertEquals(new TreeSet<>(Files.readAllLines(RELEASED.resolve("api-d8f5ca48.txt")).stream()
            .filter(line -> !line.startsWith(" ")).map(PublicApi::packageOf).toList()), PublicApi.exportedPackages());
    }

    /** {@code QuorumRow.clusterIdResult} hands out an enum of a package that is not exported. */
    @Test
    void theBaselineHasTheTypesThatAreHandedOut() throws Exception {
        String result = "kraftaudit.replay.clusterid.ClusterIdCheck$Result";
        assertFalse(PublicApi.exportedPackages().contains(PublicApi.packageOf(result)));
        assertTrue(PublicApi.offeredTypes().contains(result));
        assertTrue(Files.readAllLines(RELEASED.resolve("api-364a3aaf.txt"))
            .contains("  static replay.clusterid.ClusterIdCheck$Result PASS"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"window-2e0bd51.json", "window-eb36761c.json"})
    void aSavedWindowStateOpens(String name) throws Exception {
        Session session = Session.read(RELEASED.resolve(name));
        assertEquals(List.of(Path.of("lost-voter-change")), session.paths());
        assertEquals(List.of(30.0, 70.0), List.of(session.from(), session.to()));
        assertEquals(OptionalLong.of(55), session.cursor());
        assertEquals(OptionalLong.of(47), session.pin());
        assertEquals(List.of("COPIES/node3"), session.choice().pinned());
        assertEquals(Set.of("COPIES/node2", "VOTERS/voter 2"), hiddenBy(session));
        assertEquals(List.of(new Session.Note(55, "lost here")), session.notes());
    }

    @Test
    void theLaneOfABranchStaysHidden(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("window.json"), Files.readString(RELEASED.resolve("window-2e0bd51.json"))
            .replace("COPIES/node2", "QUORUM/epochs, branch of node1 node4"));
        assertEquals(Set.of("QUORUM/epochs, only on node1 and node4", "VOTERS/voter 2"), hiddenBy(Session.read(file)));
    }

    @Test
    @SuppressWarnings("deprecation")
    void aProgramForTheFirstReleaseGetsItsAnswers() throws NothingFound {
        Branch main = Audit.audit(capture()).clusters().get(0).cluster().main().orElseThrow();
        assertEquals(70, main.line().endOffset());
        assertTrue(main.replicas().contains("node3"));
    }

    private static CaptureInput capture() throws NothingFound {
        return Pipe.load(List.of(Samples.folder("lost-voter-change")), Pipe.Settings.defaults());
    }

    /** The rows that the window shows before it restores a session, and not afterwards. */
    private static Set<String> hiddenBy(Session session) throws NothingFound {
        ClusterReport report = Rules.check(capture()).clusters().get(0);
        ClusterViewModel model = new ClusterViewModel(report, Timeline.of(report));
        model.restore(new Session(session.paths(), 0, session.axis(), 0, 0, session.cursor(), session.pin(), Optional.empty(),
            new Layout.Choice(List.of(), List.of(), Set.of(), Set.of()), session.filter(), List.of()));
        Set<String> rows = new TreeSet<>();
        model.layout().get().lines().forEach(line -> line.row().ifPresent(row -> rows.add(row.key())));
        model.restore(session);
        model.layout().get().lines().forEach(line -> line.row().ifPresent(row -> rows.remove(row.key())));
        return rows;
    }
}
