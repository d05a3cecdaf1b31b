package kraftaudit.audit.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.faults.Judge.Invariant;
import kraftaudit.production.Agenda;
import kraftaudit.written.Sampled;
import kraftaudit.written.Slow;
import kraftaudit.written.Sweep;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.xz.XZCompressorInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A slice of {@link FaultCampaign}, and the checks of the simulation itself. */
class FaultSimulationTest {
    private static final int HISTORIES = Sweep.of(25);
    /** Node 3 is killed and comes back, and then node 1 is cut off for good. */
    private static final long MIXED = 1;

    @TempDir
    Path folder;

    @Sampled
    @Test
    void everyFaultIsToldOnceAndRightly() throws Exception {
        for (long seed = Sweep.seed(0); seed < Sweep.seed(0) + HISTORIES; seed++) {
            History history = new History(seed);
            assertEquals(List.of(), FaultCampaign.judge(history, FaultCampaign.less(seed), folder, UnaryOperator.identity()),
                seed + ": " + history);
        }
    }

    private static Arguments mistake(Invariant broken, UnaryOperator<List<Told>> change) {
        return Arguments.of(broken, change);
    }

    private static Arguments inEach(Invariant broken, UnaryOperator<Told> change) {
        return mistake(broken, told -> told.stream().map(change).toList());
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
            mistake(Invariant.UNTOLD, told -> told.subList(0, 1)),
            mistake(Invariant.TOLD_TWICE, told -> Stream.concat(told.stream(), told.stream()).toList()),
            inEach(Invariant.INVENTED, one -> new Told("FROZEN", one.nodes(), one.state(), one.time())),
            inEach(Invariant.WRONG_WITH_LESS, one -> new Told("FROZEN", List.of(1), one.state(), one.time())),
            inEach(Invariant.MISDATED, one -> new Told(one.kind(), one.nodes(), one.state(), one.time() - 10 * Agenda.SECOND)),
            inEach(Invariant.CALLED_OVER, one -> new Told(one.kind(), one.nodes(), Told.State.OVER, one.time())),
            inEach(Invariant.FALSE_ALARM, one -> new Told(one.kind(), one.nodes(), Told.State.LASTS, one.time())),
            mistake(Invariant.COMMANDS_DIFFER, told -> List.of()));
    }

    @Slow
    @ParameterizedTest
    @MethodSource("mistakes")
    void theJudgeNoticesAMistakeOfTheAudit(Invariant broken, UnaryOperator<List<Told>> change) throws Exception {
        List<Judge.Breach> breaches = FaultCampaign.judge(new History(MIXED), Sources.WITHOUT_NOTES, folder, heard -> {
            Map<Heard.Command, List<Told>> told = new EnumMap<>(heard.told());
            told.compute(Heard.Command.AUDIT, (command, right) -> change.apply(right));
            return new Heard(heard.diagnoses(), heard.plan(), told);
        });
        assertTrue(breaches.stream().anyMatch(breach -> breach.invariant() == broken), breaches::toString);
    }

    @Test
    void theJudgeNoticesTheStartOfANodeThatRuns() throws Exception {
        List<PlanStep> start = List.of(new PlanStep(1, "START", Cluster.ID, List.of(1), "Start node 1.", List.of()));
        assertEquals(List.of(new Judge.Breach(Invariant.WRONG_STEP, Heard.Command.AUDIT, "Start node 1.")), FaultCampaign.judge(
            new History(MIXED), Sources.WITHOUT_NOTES, folder, heard -> new Heard(heard.diagnoses(), start, heard.told())));
    }

    /** Each of these once broke an invariant. */
    @Slow
    @ParameterizedTest
    @ValueSource(longs = {10161, 10275, 10860, 10954, 11116, 11202, 11302, 20469, 20473, 20528, 20813, 21107, 30365, 30981,
        40269, 40501, 40800, 50103, 51900, 51931, 60421, 61049, 61121, 61304, 61420, 61722, 61984, 62433, 63649, 65076, 105842,
        106702, 110960, 118722, 126479, 134169, 200713, 213196, 221112, 221517, 252680, 260544, 268591, 272219, 284361, -6947,
        -9976, -9950, -9915, -9402, -9400, -9391, -9196, -9098, -9043, -8439, -8031, -7207, -6963, -6827, -6391, -5291, -4827,
        -4449, -3626, -2894, -411, -29821, -29979, -46201, -49063, 400063})
    void overlappingFaultsAreToldRightly(long seed) throws Exception {
        assertEquals(List.of(), FaultCampaign.judge(new History(seed), FaultCampaign.less(seed), folder,
            UnaryOperator.identity()));
    }

    @Slow
    @Test
    void everySimulatedLineIsInARealCapture() throws IOException {
        String real = textLogs("faults-in-a-row-over") + textLogs("killed-and-full-disk") + textLogs("killed-in-shutdown");
        for (Line line : Line.values()) {
            String pattern = line.parts.stream().map(part -> Pattern.quote(part).replace("...", "\\E.*\\Q"))
                .collect(Collectors.joining("[^ ]+"));
            assertTrue(Pattern.compile(pattern).matcher(real).find(), line::name);
        }
    }

    private static String textLogs(String capture) throws IOException {
        StringBuilder text = new StringBuilder();
        try (TarArchiveInputStream in = new TarArchiveInputStream(
            new XZCompressorInputStream(Files.newInputStream(Path.of("src/test/causes", capture + ".tar.xz"))))) {
            for (TarArchiveEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                if (entry.getName().endsWith("/server.log")) {
                    text.append(new String(in.readAllBytes(), StandardCharsets.UTF_8));
                }
            }
        }
        return text.toString();
    }
}
