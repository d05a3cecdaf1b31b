package kraftaudit.audit.verdict.compliance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import kraftaudit.audit.Simulated;
import kraftaudit.audit.verdict.compliance.VerdictLaws.Law;
import kraftaudit.audit.verdict.compliance.VerdictLaws.Trial;
import kraftaudit.simulation.SimulatedCapture;
import kraftaudit.written.Captures;
import kraftaudit.written.Sampled;
import kraftaudit.written.Slow;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The {@link VerdictLaws} on the packed captures and on simulated ones. A campaign prints how often each law was tried. One
 * limit is known: a further copy that may show a split can take a PASS away.
 */
class VerdictLawsTest {
    private static final boolean IS_CAMPAIGN = Long.getLong("histories") != null || Sweep.isCampaign();

    /** A violation names its copies, which are kept. */
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path work;
    private final Map<Law, Integer> tried = new EnumMap<>(Law.class);
    private final Map<Law, Integer> broken = new EnumMap<>(Law.class);
    private final List<String> violations = new ArrayList<>();

    @Sampled
    @Test
    void theyHoldOnRealCaptures() {
        List<String> homes = IS_CAMPAIGN ? List.of("verdicts", "voters", "members", "packed") : List.of("verdicts", "voters");
        Stream<File> archives = homes.stream().flatMap(home -> Stream.of(Path.of("src/test", home).toFile().listFiles()));
        Sweep.share(archives.sorted(), File::getName).filter(Sweep.quarter(VerdictLawsTest.class))
            .forEach(archive -> judge(Captures.unpacked(archive.toPath()), archive.getName()));
        report();
    }

    @Slow
    @Test
    void theyHoldOnSimulatedCaptures() {
        SimulatedCapture.eachAged(Simulated.FIRST_SEED, Long.getLong("histories", 15),
            capture -> judge(capture.folder(), capture.toString().split(" \\(")[0]));
        report();
    }

    /** In these histories, no proof covers a change before a gap, and later voters are proven. The first was acknowledged. */
    @Slow
    @ParameterizedTest
    @CsvSource({"12607, false", "12612, true"})
    void theyHoldForASupersededChange(long seed, boolean isUndecided) {
        SimulatedCapture.eachAged(seed, 1, capture -> judge(capture.folder(), capture.toString().split(" \\(")[0]));
        assertEquals("", String.join("\n", violations));
        assertEquals(isUndecided, tried.containsKey(Law.AGREES_WITH_AUDIT));
    }

    private void judge(Path capture, String name) {
        Random random = new Random(Simulated.FIRST_SEED * 1_000_003 + name.hashCode());
        try {
            for (Trial trial : new VerdictLaws(new TrialCopies(capture, work), random).tryAll()) {
                tried.merge(trial.law(), 1, Integer::sum);
                broken.merge(trial.law(), trial.violation().isPresent() ? 1 : 0, Integer::sum);
                trial.violation().ifPresent(how -> violations.add(trial.law() + " " + name + ": " + how.replaceAll("\\s+", " ")));
            }
        } catch (Exception failed) {
            violations.add(name + ": " + failed);
        }
    }

    private void report() {
        if (IS_CAMPAIGN) {
            tried.forEach((law, count) -> System.out.println(law + " broke in " + broken.get(law) + " of " + count));
        }
        assertEquals("", String.join("\n", violations));
        assertTrue(tried.size() >= (Sweep.isThorough() ? Law.values().length : 4), tried::toString);
    }
}
