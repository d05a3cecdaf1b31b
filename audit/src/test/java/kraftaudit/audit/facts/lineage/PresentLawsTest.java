package kraftaudit.audit.facts.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.Ran;
import kraftaudit.simulation.SimulatedPast;
import kraftaudit.written.Captures;
import kraftaudit.written.Sampled;
import kraftaudit.written.Slow;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Applies {@link PresentLaws} to captured and to simulated clusters.
 */
class PresentLawsTest {
    private final PresentLaws laws = new PresentLaws();

    @TempDir
    Path folder;

    private void assertLawsHold() {
        assertEquals("", String.join("\n", laws.violations));
    }

    private static List<Path> inside(Path parent) throws IOException {
        try (Stream<Path> files = Files.list(parent)) {
            return files.filter(file -> !file.toString().endsWith(".md")).sorted().toList();
        }
    }

    static Stream<String> captures() throws IOException {
        return Sweep.share(Captures.archives().filter(name -> name.matches("audit/src/test/(histories|verdicts|voters)/.*")))
            .filter(Sweep.quarter(PresentLawsTest.class));
    }

    @Sampled
    @ParameterizedTest
    @MethodSource("captures")
    void allViewsOfACaptureAgree(String archive) throws Exception {
        Views views = new Views(List.of(Captures.unpacked(Path.of("..", archive))));
        laws.viewsAgree(views);
        laws.timeRunsForward(views);
        assertLawsHold();
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"restore-old-side-current, day1, day2", "restore-read-backwards, before, after",
        "restore-checked-separately, before, after", "reformat-missed-by-audit, before, after",
        "static-change-unlisted-2/input, 2026-12-31T2358, 2026-12-31T2359"})
    void earlierCopiesKeepThePresent(String name, String before, String after) throws Exception {
        Path capture = Path.of(PackedCaptures.history(name));
        Views later = new Views(List.of(capture.resolve(after)));
        assertTrue(later.voters().isPresent() && later.leader().isPresent());
        for (Path earlier : Stream.concat(Stream.of(capture.resolve(before)), inside(capture.resolve(before)).stream())
            .toList()) {
            laws.earlierCopiesKeepThePresent(later, new Views(List.of(earlier, capture.resolve(after))));
        }
        assertLawsHold();
    }

    @Slow
    @Test
    void collectedFoldersHideNoDanger() throws Exception {
        Path real = Path.of(PackedCaptures.history("collected-hides-crash"));
        laws.dangersStay(new Views(List.of(real.resolve("copies"))), new Views(List.of(real)));
        int endangered = 0;
        for (Path archive : inside(Path.of("src/test/crashes"))) {
            Path disks = Captures.unpacked(archive);
            Path collected = Files.createDirectory(folder.resolve(disks.getFileName()));
            try (Stream<Path> files = Files.walk(disks)) {
                files.filter(file -> file.endsWith("__cluster_metadata-0")).map(Path::getParent).forEach(data -> Ran.run(
                    "collect", "--into", collected.resolve("of-" + disks.relativize(data)).toString(), data.toString()));
            }
            Views alone = new Views(List.of(disks));
            if (!inside(collected).isEmpty() && !alone.endangered().isEmpty()) {
                endangered++;
                laws.dangersStay(alone, new Views(List.of(disks, collected)));
            }
        }
        assertLawsHold();
        assertTrue(endangered >= 3, endangered + " crashes");
    }

    @Sampled
    @Test
    void noViewContradictsTheSimulatedPresent() throws Exception {
        Map<SimulatedPast.Event, Integer> histories = new EnumMap<>(SimulatedPast.Event.class);
        int undecided = 0;
        long first = Long.getLong("seed", Sweep.seed(1));
        long count = Long.getLong("histories", Sweep.of(120));
        for (long seed = first; seed < first + count; seed++) {
            Optional<SimulatedPast.Outcome> past = SimulatedPast.of(seed, folder.resolve("seed" + seed));
            if (past.isPresent()) {
                histories.merge(past.get().event(), 1, Integer::sum);
                undecided += judge(past.get()).voters().isEmpty() ? 1 : 0;
            }
        }
        System.out.println("Histories: " + histories + "; with undecided voters: " + undecided);
        assertLawsHold();
        int kinds = Sweep.isThorough() ? SimulatedPast.Event.values().length : 3;
        // Someone who repeats a single seed gets a single history.
        assertTrue(histories.size() >= Math.min(kinds, count), histories::toString);
    }

    private Views judge(SimulatedPast.Outcome past) throws Exception {
        int known = laws.violations.size();
        Path present = past.folder().resolve("later");
        Views later = new Views(List.of(present));
        Views both = new Views(List.of(past.folder()));
        for (Views views : List.of(later, both)) {
            laws.matches(past.voters(), past.leader(), views);
            laws.viewsAgree(views);
            laws.timeRunsForward(views);
        }
        List<Path> nodes = inside(past.folder().resolve("earlier/first"));
        laws.earlierCopiesKeepThePresent(later, both);
        if (past.event() != SimulatedPast.Event.CLONED) {
            laws.earlierCopiesKeepThePresent(later, new Views(List.of(nodes.get((int) (past.seed() % nodes.size())), present)));
        }
        switch (past.event()) {
            case RETIRED, CLOCK_MOVED, ONE_RESTORED -> laws.require(
                both.breaks().stream().noneMatch(one -> one.path("certain").asBoolean()), "truth", "a break for " + both);
            case MOST_RESTORED -> laws.require(both.breaks().isEmpty() || !both.verdict().equals("PASS"), "truth", both);
            default -> laws.require(!both.verdict().equals("PASS"), "truth", "a PASS for " + both);
        }
        laws.violations.subList(known, laws.violations.size()).replaceAll(violation -> past.event() + " " + violation);
        return both;
    }
}
