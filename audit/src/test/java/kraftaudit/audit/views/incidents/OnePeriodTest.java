package kraftaudit.audit.views.incidents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.cli.CliAccess;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.verdict.diagnosis.Audits;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import kraftaudit.written.Sweep;
import kraftaudit.written.WrittenLog;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/**
 * Every command and format reports the same faults for a period and a filter, agrees on which are over, and exits alike. The
 * usual run takes a few captures; {@code -Dsweep=whole} takes all.
 */
class OnePeriodTest {

    private static final List<String> SEVERITIES = List.of("VIOLATION", "IRREGULAR", "NOTE");
    private static final List<String> URGENCIES = Stream.of(Urgency.values()).map(Urgency::name).toList();
    private static final String RULES_OF_FAULTS = "H..|E1[03]|R0[12]";

    @TempDir
    private Path folder;
    private Path capture;
    private Random random;

    private record Fault(String summary, boolean planned, long began, long ended) {
        boolean lasts() {
            return !planned && ended == Long.MAX_VALUE;
        }
    }

    static Stream<Path> captures() throws IOException {
        Path emergencies = Samples.folder("emergencies");
        Path causes = Path.of("src/test/causes");
        if (!Sweep.isCampaign()) {
            return Stream.of(emergencies.resolve("full-disk.tar.xz"), causes.resolve("killed-and-frozen.tar.xz"),
                causes.resolve("faults-in-a-row-over.tar.xz"), Captures.folder("unclean-3-truncated"));
        }
        List<Path> all = new ArrayList<>(Captures.names().stream().map(Captures::folder).toList());
        Samples.names().stream().map(Samples::folder).forEach(all::add);
        for (Path archives : List.of(emergencies, causes, causes.resolveSibling("crashes"), causes.resolveSibling("members"),
            causes.resolveSibling("repairs"), causes.resolveSibling("voters"))) {
            try (Stream<Path> files = Files.list(archives)) {
                files.filter(file -> file.toString().endsWith(".tar.xz")).sorted().forEach(all::add);
            }
        }
        return all.stream();
    }

    @Slow
    @ParameterizedTest
    @MethodSource("captures")
    void allCommandsAndFormatsAgree(Path given) throws Exception {
        random = new Random(given.getFileName().toString().hashCode());
        open(given);
        Ran whole = run("incidents --format csv --fail-on note");
        assumeTrue(whole.code() != ExitCode.INPUT, "it has no metadata log");
        List<Fault> all = faults(whole);
        Ran unfiltered = run("incidents --format csv --fail-on note --since 2001-01-01 --name * --kind "
            + CliAccess.incidentKinds());
        assertEquals(List.of(all, whole.code()), List.of(faults(unfiltered), unfiltered.code()));
        JsonNode audit = run("audit --format json").json();
        compareWhatIsOver(all, audit);
        JsonNode ofAllTime = run("audit --format json --since 2001-01-01").json();
        assertEquals(audit.get("diagnoses"), ofAllTime.get("diagnoses"));
        assertEquals(audit.get("plan"), ofAllTime.get("plan"));

        long[] ends = LongStream.generate(() -> nearAFault(all)).limit(2).sorted().toArray();
        long until = random.nextBoolean() ? ends[1] : Long.MAX_VALUE;
        String period = " --since " + ends[0] + (until == Long.MAX_VALUE ? "" : " --until " + until);
        Ran chosen = run("incidents --format csv --fail-on note" + period);
        assertEquals(all.stream().filter(fault -> fault.began() <= until && fault.ended() >= ends[0]).toList(), faults(chosen));
        compareIncidents(period + " --broker " + (1 + random.nextInt(3)), faults(chosen));
        compareAudits(period, chosen);
    }

    static Stream<Arguments> capturesWithStates() throws IOException {
        return Sweep.isCampaign()
            ? captures().flatMap(one -> Stream.of("--stopped", "--running").map(state -> Arguments.of(one, state)))
            : Stream.of(Arguments.of(Path.of("src/test/members/static-rolled-in-rounds.tar.xz"), "--stopped=2"),
                Arguments.of(Path.of("src/test/members/static-shrunk.tar.xz"), "--stopped"),
                Arguments.of(Path.of("src/test/members/stopped-broker-lists-leaver.tar.xz"), "--running"),
                Arguments.of(Captures.folder("crash-after-reassignment"), "--running"));
    }

    @Slow
    @ParameterizedTest
    @MethodSource("capturesWithStates")
    void theyAgreeOnWhatIsOverWhateverTheNodesDoNow(Path given, String state) throws Exception {
        open(given);
        Ran incidents = run("incidents --format csv " + state);
        assumeTrue(incidents.code() != ExitCode.INPUT, "it has no metadata log");
        JsonNode audit = run("audit --format json " + state).json();

        compareWhatIsOver(faults(incidents), audit);
    }

    private void open(Path given) {
        capture = Files.isDirectory(given) ? given : Captures.unpacked(given);
    }

    /** A diagnosis has the time at which its fault began. A fault without one of its own is part of another diagnosis. */
    private void compareWhatIsOver(List<Fault> faults, JsonNode audit) {
        List<JsonNode> all = audit.get("diagnoses").valueStream().toList();
        for (Fault fault : faults.stream().filter(Fault::lasts).toList()) {
            List<JsonNode> own = all.stream().filter(one -> time(one.get("time").asString(""), -1) == fault.began())
                .filter(one -> one.get("rules").path(0).asString().matches(RULES_OF_FAULTS)).toList();
            assertTrue((own.isEmpty() ? all : own).stream().anyMatch(one -> !one.get("urgency").asString().equals("OVER")),
                () -> capture + ": only incidents says that this is not over: " + fault.summary());
        }
    }

    private long nearAFault(List<Fault> all) {
        long[] times = all.stream().flatMapToLong(fault -> LongStream.of(fault.began(), fault.ended()))
            .filter(time -> time > 0 && time < Long.MAX_VALUE).toArray();
        return (times.length == 0 ? WrittenLog.START : times[random.nextInt(times.length)]) + random.nextInt(-9_000, 9_000);
    }

    private void compareIncidents(String options, List<Fault> unfiltered) throws Exception {
        Ran csv = run("incidents --fail-on note --format csv" + options);
        Ran json = run("incidents --fail-on note --format json" + options);
        Ran text = run("incidents --fail-on note" + options);
        List<Fault> faults = faults(csv);
        assertTrue(unfiltered.containsAll(faults), options);
        assertEquals(faults.stream().map(Fault::summary).sorted().toList(), json.json().get("clusters").valueStream()
            .flatMap(cluster -> Stream.of("incidents", "unrecorded").flatMap(list -> cluster.get(list).valueStream()))
            .map(fault -> fault.get("summary").asString()).sorted().toList());
        List<Fault> unplanned = faults.stream().filter(fault -> !fault.planned()).toList();
        // A row that has a post-mortem is in the text under its number, in the words of the account.
        Map<String, String> pages = json.json().at("/clusters/0/account/incidents").valueStream()
            .collect(Collectors.toMap(page -> page.get("number").asString(), page -> page.get("summary").asString()));
        csv.csv().stream().filter(row -> row.get("planned").equals("false")).forEach(row -> Audits.assertHas(text.flat(),
            pages.containsKey(row.get("number")) ? row.get("number") + " " + pages.get(row.get("number"))
                : row.get("summary").substring(1)));
        assertEquals(Collections.nCopies(3, unplanned.isEmpty() ? 0 : 1), List.of(csv.code(), json.code(), text.code()), options);
    }

    private void compareAudits(String period, Ran incidents) throws Exception {
        List<String> scale = random.nextBoolean() ? SEVERITIES : URGENCIES;
        List<String> failing = scale.subList(0, 1 + random.nextInt(scale.size()));
        String audit = "audit --fail-on " + failing.get(failing.size() - 1).toLowerCase(Locale.ROOT).replace('_', '-') + period;
        int code = run(audit + " --output", folder.resolve("case").toString()).code();
        List<CSVRecord> diagnoses = written("diagnoses.csv").csv();
        List<CSVRecord> findings = written("findings.csv").csv();
        assertEquals(Stream.concat(diagnoses.stream().map(row -> row.get("urgency")),
            findings.stream().map(row -> row.get("severity"))).anyMatch(failing::contains) ? 1 : 0, code, audit);
        assertEquals(faults(incidents), faults(written("incidents.csv")), audit);
        assertTrue(incidents.code() == 0 || !findings.isEmpty(), "only incidents has a fault: " + audit);
        for (String file : List.of("report.json", "report.sarif", "outcomes.csv")) {
            Ran printed = run(audit + " --format " + file.split("\\.")[1]);
            assertEquals(code, printed.code(), audit);
            if (file.endsWith("json")) {
                assertEquals(written(file).json().get("diagnoses"), printed.json().get("diagnoses"), audit);
                assertEquals(written(file).json().get("plan"), printed.json().get("plan"), audit);
            } else if (file.endsWith("sarif")) {
                assertEquals(written(file).json().at("/runs/0/results"), printed.json().at("/runs/0/results"), audit);
            } else {
                assertEquals(outcomes(written(file)), outcomes(printed), audit);
            }
        }
        Ran text = run(audit);
        assertEquals(code, text.code(), audit);
        diagnoses.stream().filter(row -> Urgency.valueOf(row.get("urgency")).isPressing())
            .forEach(row -> Audits.assertHas(text.flat(), row.get("summary")));
    }

    @Test
    void aHaltThatLastsIsInEveryLaterPeriodAndCounts() {
        capture = Samples.folder("emergencies").resolve("full-disk.tar.xz");
        for (String command : List.of("incidents --since -1d", "incidents --broker 1", "incidents --since 2030-01-01",
            "logs --since 2030-01-01", "audit --since 2030-01-01")) {
            Ran ran = run(command + " --fail-on irregular");
            Audits.assertHas(ran.flat(), "no space left on device");
            assertEquals(1, ran.code(), command);
        }
    }

    @Test
    void aPeriodBeforeTheTroubleGetsNoHalfOfAPlan() throws Exception {
        capture = Path.of("src/test/causes/killed-and-frozen.tar.xz");
        JsonNode audit = run("audit --format json --until 20").json();

        assertEquals(List.of(), Audits.typedDiagnoses(audit));
        assertEquals(List.of("CHECK"), audit.get("plan").findValuesAsString("action"));
    }

    @Slow
    @Test
    void aNodeHasOneCauseEverywhere() {
        capture = Samples.folder("emergencies").resolve("power-loss.tar.xz");

        Audits.assertHas(run("incidents --stopped --format csv").out(), "node 2 lost power");
        Audits.assertHas(run("audit --stopped").flat(), "Nodes 1, 2 and 3 down after a power loss");
    }

    private static List<List<String>> outcomes(Ran csv) throws Exception {
        return csv.csv().stream().map(row -> List.of(row.get("rule_id"), row.get("outcome"), row.get("severity"))).toList();
    }

    private static List<Fault> faults(Ran csv) throws Exception {
        return csv.csv().stream().map(row -> new Fault(row.get("summary"), Boolean.parseBoolean(row.get("planned")),
            time(row.get("began"), 0), time(row.get("until"), Long.MAX_VALUE))).toList();
    }

    private static long time(String cell, long otherwise) {
        return cell.isEmpty() ? otherwise : Instant.parse(cell).toEpochMilli();
    }

    private Ran written(String file) throws IOException {
        return new Ran(0, Files.readString(folder.resolve("case").resolve(file)), "");
    }

    private Ran run(String words, String... paths) {
        return Ran.onLoaded(Stream.of(words.split(" "), paths, new String[] {capture.toString()}).flatMap(Stream::of)
            .toArray(String[]::new));
    }
}
