package kraftaudit.audit.verdict.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.KraftAudit;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.print.Json;
import kraftaudit.written.Captures;
import kraftaudit.written.Sampled;
import kraftaudit.written.Samples;
import kraftaudit.written.Sweep;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** All views give the same committed voters and the same certainty for a moment, on every packed capture. */
class SameAnswerTest {
    private static final Pattern CLAIM = Pattern.compile(
        "(?i)committed voters(?: at [^:]+:|:| are| were)? (?:controller |node )?([0-9]+(?:, [0-9]+)*) \\(([^;,)]+)");

    /** What a text claims, so that a release without the typed answer can be judged too. */
    private record Claim(String voters, String certainty) {
    }

    static Stream<String> captures() throws IOException {
        Stream<String> samples = Samples.names().stream().map(name -> "samples/" + name);
        return Sweep.share(Stream.concat(samples, Captures.archives())).filter(Sweep.quarter(SameAnswerTest.class))
            .map(name -> "../" + name);
    }

    @Sampled
    @ParameterizedTest
    @MethodSource("captures")
    void allViewsAgree(String given) throws Exception {
        String path = given.endsWith(".tar.xz") ? Captures.unpacked(Path.of(given)).toString() : given;
        assertTheTextsMakeTheSameClaims(path);
        assertTheTypedAnswersAreEqual(path);
    }

    private static void assertTheTextsMakeTheSameClaims(String path) throws Exception {
        Ran voters = Ran.onLoaded("voters", path);
        List<Claim> present = claims(voters);
        if (present.size() != 1) {
            return;
        }
        assertEquals(present, claims(Ran.onLoaded("audit", path)).stream().limit(1).toList(), "audit");
        List<Claim> described = claims(Ran.onLoaded("describe", path));
        assertTrue(described.isEmpty() || described.get(0).equals(present.get(0)), () -> described + " in describe, " + present);
        List<Claim> atEnd = claims(Ran.onLoaded("voters", "--at=end", path));
        List<Claim> describedAtEnd = claims(Ran.onLoaded("describe", "--at=end", path));
        if (!atEnd.isEmpty() && !describedAtEnd.isEmpty()) {
            assertEquals(atEnd.get(0), describedAtEnd.get(0), "voters and describe at the end");
        }
        boolean endsWithAChange = Ran.onLoaded("voters", "--changes", "--format=csv", path).csv().stream()
            .anyMatch(change -> !change.get("outcome").equals("COMMITTED"));
        if (!atEnd.isEmpty() && !endsWithAChange && atEnd.get(0).voters().equals(present.get(0).voters())
            && present.get(0).certainty().equals("proven")) {
            // Another leader can still replace the last records, so their high watermark need not ever be reached.
            boolean isOpen = Ran.onLoaded("voters", "--table", "--format=csv", "--at=end", path).csv().get(0).get("status")
                .equals("UNPROVEN");
            assertEquals(isOpen ? "unchanged" : "proven", atEnd.get(0).certainty(), "the end of the log");
        }
    }

    private static List<Claim> claims(Ran ran) {
        return CLAIM.matcher(ran.flat()).results().map(claim -> new Claim(claim.group(1), claim.group(2))).toList();
    }

    private static void assertTheTypedAnswersAreEqual(String path) throws Exception {
        Ran present = Ran.onLoaded("voters", "--format=json", path);
        if (!present.out().startsWith("{") || present.json().get("quorum").size() != 1) {
            return;
        }
        JsonNode now = present.json().at("/quorum/0");
        described(path).stream().limit(1).forEach(answer -> assertEquals(now, answer));
        List<Instant> times = aroundLastChange(path);
        if (times.isEmpty()) {
            return;
        }
        try (KraftAudit library = KraftAudit.read(Path.of(path))) {
            for (Instant time : times) {
                Ran voters = Ran.onLoaded("voters", "--format=json", "--at", time.toString(), path);
                List<JsonNode> printed = voters.json().get("quorum").valueStream().toList();
                assertEquals(new ObjectMapper().readTree(Json.write(library.quorumAt(library.clusters().get(0), time)))
                    .valueStream()
                    .toList(), printed, time::toString);
                assertTrue(printed.containsAll(described(path, "--at", time.toString())), time::toString);
            }
        }
    }

    private static List<Instant> aroundLastChange(String path) throws Exception {
        return Ran.onLoaded("voters", "--changes", "--format=csv", path).csv().stream().map(change -> change.get("timestamp"))
            .filter(time -> !time.isEmpty()).map(Instant::parse).max(Comparator.naturalOrder()).stream()
            .flatMap(time -> Stream.of(time.plusMillis(1), time.plusMillis(3001)))
            .map(time -> time.getNano() == 0 ? time.plusMillis(1) : time).toList();
    }

    private static List<JsonNode> described(String path, String... options) throws Exception {
        String[] arguments = Stream.concat(Stream.of("describe", "--format=json", path), Stream.of(options))
            .toArray(String[]::new);
        return Ran.onLoaded(arguments).json().findValues("quorum");
    }
}
