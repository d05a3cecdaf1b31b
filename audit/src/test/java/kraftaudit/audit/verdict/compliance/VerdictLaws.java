package kraftaudit.audit.verdict.compliance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.KraftAudit;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.cli.CliAccess;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.print.Times;
import kraftaudit.written.Sweep;
import org.apache.commons.csv.CSVRecord;
import tools.jackson.databind.JsonNode;

/**
 * Tries the laws of the verdict that {@link HiddenFaultsTest} leaves, on one capture, with a random period, random options, a
 * random subset of its copies and text logs, and a destroyed file. They need no knowledge of what really happened.
 */
final class VerdictLaws {
    enum Law { VIEWS_AGREE, ARCHIVE_AGREES, MORE_COPIES, HALVES, DESTROYED_FILE, AGREES_WITH_AUDIT, NEXT_STEP }

    /** @param violation empty if the law held */
    record Trial(Law law, Optional<String> violation) {
    }

    private static final List<String> WORST_FIRST = List.of("FAIL", "INCOMPLETE", "PASS");
    private static final Pattern RULES_OUT_PASS = Pattern.compile("controller was formatted again|machines have acted as"
        + "|quorum.voters is not finished|histories that share no record");

    private final TrialCopies copies;
    private final Random random;
    private final List<Trial> trials = new ArrayList<>();

    VerdictLaws(TrialCopies copies, Random random) {
        this.copies = copies;
        this.random = random;
    }

    List<Trial> tryAll() throws Exception {
        Path whole = copies.without(List.of());
        Ran plain = run("check", whole, Map.of(), "--format", "json");
        if (plain.code() == ExitCode.INPUT) {
            return trials;
        }
        JsonNode cluster = plain.json().get("clusters").get(0);
        List<String> points = points(cluster);
        Map<String, String> period = points.isEmpty() ? Map.of() : Map.of("--since", points.get(0), "--until", points.get(3));
        List<Path> leftOut = someOf(copies.directories());
        if (leftOut.size() == copies.directories().size()) {
            leftOut.clear();
        }
        leftOut.addAll(random.nextBoolean() ? someOf(copies.textLogs()) : List.of());
        Path some = copies.without(leftOut);
        JsonNode audit = run("audit", whole, Map.of(), "--format", "json").json();
        agreesWithAudit(whole, audit, cluster);
        if (!period.isEmpty() && isHealthy(whole, audit)) {
            moreCopies(whole, period);
            oneMoreCopy();
        }
        Map<String, String> asked = new TreeMap<>(period);
        asked.keySet().removeIf(bound -> random.nextInt(3) == 0);
        asked.putAll(random.nextInt(3) == 0 ? votersAtEnd(whole, asked) : Map.of());
        for (Path folder : List.of(some, destroyedFile(leftOut, asked))) {
            nextStep(folder, asked);
            if (!period.isEmpty()) {
                halves(folder, points);
            }
            // The quick tier has too few captures to leave this to chance.
            if ((random.nextBoolean() || !Sweep.isThorough()) && run("check", folder, asked).code() != ExitCode.INPUT) {
                viewsAgree(folder, asked);
            }
        }
        return trials;
    }

    private List<Path> someOf(List<Path> all) {
        return all.stream().filter(any -> random.nextInt(4) == 0).collect(Collectors.toCollection(ArrayList::new));
    }

    /** The expectation that is most likely to pass. */
    private static Map<String, String> votersAtEnd(Path folder, Map<String, String> period) throws Exception {
        return run("check", folder, period, "--history", "--format", "csv").csv().stream().map(row -> row.get("committed_voters"))
            .filter(voters -> !voters.isEmpty()).reduce((earlier, later) -> later)
            .map(voters -> Map.of("--expect-voters", voters.replace(';', ','))).orElse(Map.of());
    }

    /** The beginning of a period, the end of its first half, the beginning of its second half, and its end. */
    private List<String> points(JsonNode cluster) {
        if (!cluster.get("from").isString() || !cluster.get("until").isString()) {
            return List.of();
        }
        if (random.nextInt(3) == 0) {
            long[] at = three(0, cluster.findValues("highWatermarkTo").stream().mapToLong(JsonNode::asLong).max().orElse(0));
            return LongStream.of(at[0], at[1], at[1], at[2]).mapToObj(offset -> Long.toString(Math.max(0, offset))).toList();
        }
        long[] at = three(Instant.parse(cluster.get("from").asString()).toEpochMilli(),
            Instant.parse(cluster.get("until").asString()).toEpochMilli());
        return LongStream.of(at[0], at[1], at[1] + 1, at[2] + 1).mapToObj(time -> Times.iso(time).orElseThrow()).toList();
    }

    /** Sometimes outside the log. */
    private long[] three(long first, long last) {
        long margin = Math.abs(last - first) / 12 + 1;
        return random.longs(3, Math.min(first, last) - margin, Math.max(first, last) + margin).sorted().toArray();
    }

    private static Ran run(String command, Path folder, Map<String, String> options, String... more) {
        List<String> words = new ArrayList<>(List.of(command, folder.toString()));
        options.forEach((name, value) -> words.add(value.isEmpty() ? name : name + "=" + value));
        words.addAll(List.of(more));
        Ran ran = Ran.onLoaded(words.toArray(String[]::new));
        if (CliAccess.isFault(ran)) {
            words.add("--verbose");
            throw new IllegalStateException(words + Ran.onLoaded(words.toArray(String[]::new)).err());
        }
        return ran;
    }

    /** Without any readable log, a check prints no verdict or exits with 3. */
    private static String verdict(Path folder, Map<String, String> options) {
        Ran ran = run("check", folder, options);
        return ran.code() > ExitCode.FINDINGS ? "INCOMPLETE" : ran.out().split(" ")[0];
    }

    private static boolean passes(Path folder, Map<String, String> options) {
        return verdict(folder, options).equals("PASS");
    }

    private void expect(Law law, boolean holds, Supplier<String> otherwise) {
        trials.add(new Trial(law, holds ? Optional.empty() : Optional.of(otherwise.get())));
    }

    private static List<String> results(String csv) throws Exception {
        return new Ran(0, csv, "").csv().stream().map(row -> row.get("result")).toList();
    }

    private void viewsAgree(Path folder, Map<String, String> period) throws Exception {
        String csv = run("check", folder, period, "--format", "csv").out();
        Map<String, List<String>> views = new TreeMap<>();
        views.put("CSV", results(csv));
        views.put("JSON", run("check", folder, period, "--format", "json").json().findValuesAsString("result"));
        views.put("text", Pattern.compile("(?m)^  (PASS|FAIL|INCOMPLETE|NOT APPLICABLE) ")
            .matcher(run("check", folder, period).out()).results().map(word -> word.group(1).replace(' ', '_')).toList());
        try (KraftAudit library = KraftAudit.read(folder)) {
            List<Integer> expected = Stream.ofNullable(period.get("--expect-voters")).flatMap(ids -> Stream.of(ids.split(",")))
                .map(Integer::valueOf).toList();
            ComplianceRequest request = new ComplianceRequest(Optional.ofNullable(period.get("--since")).map(Moment::parse),
                Optional.ofNullable(period.get("--until")).map(Moment::parse), expected, Optional.empty());
            views.put("library", library.check(request).stream().flatMap(cluster -> cluster.controls().stream())
                .map(control -> control.result().name()).toList());
        }
        expect(Law.VIEWS_AGREE, Set.copyOf(views.values()).size() == 1, () -> period + " " + views);
        boolean isOnlyPeriod = Set.of("--since", "--until").containsAll(period.keySet());
        for (String command : isOnlyPeriod ? List.of("audit", "check") : List.of("check")) {
            Path report = folder.resolveSibling(command);
            Ran ran = run(command, folder, period, "--output", report.toString());
            boolean same = Files.exists(report) && Files.readString(report.resolve("controls.csv")).equals(csv) && Pattern
                .compile("Verdict: . " + verdict(folder, period)).matcher(Files.readString(report.resolve("report.html"))).find();
            expect(Law.VIEWS_AGREE, same, () -> command + " --output " + period + " " + ran.err());
        }
        List<String> packed = results(run("check", TrialCopies.archive(folder), period, "--format", "csv").out());
        expect(Law.ARCHIVE_AGREES, packed.equals(views.get("CSV")), () -> period + " " + packed + " " + csv);
    }

    /** The audit has at most notes, none about damage, and no change of the voters is lost or open. */
    private static boolean isHealthy(Path whole, JsonNode audit) throws Exception {
        boolean isCalm = audit.get("clusters").size() == 1;
        for (JsonNode finding : audit.get("findings")) {
            isCalm &= finding.get("severity").asString().equals("NOTE") && !finding.toString().matches(".*\"F(05|06|14)\".*");
        }
        return isCalm && outcomes(whole).allMatch(Set.of("COMMITTED", "ABORTED")::contains);
    }

    private static Stream<String> outcomes(Path folder) throws Exception {
        return run("voters", folder, Map.of(), "--changes", "--format", "csv").csv().stream().map(row -> row.get("outcome"));
    }

    private void moreCopies(Path whole, Map<String, String> period) throws IOException {
        List<Path> shuffled = new ArrayList<>(copies.directories());
        Collections.shuffle(shuffled, random);
        for (Path added : shuffled.stream().skip(1).limit(3).toList()) {
            if (passes(copies.without(List.of(added)), period)) {
                expect(Law.MORE_COPIES, passes(whole, period), () -> added + " " + period + run("check", whole, period).out());
            }
        }
    }

    /** Begins with a subset, and with a period that it covers. */
    private void oneMoreCopy() throws Exception {
        List<Path> shuffled = new ArrayList<>(copies.directories());
        if (shuffled.size() < 2) {
            return;
        }
        Collections.shuffle(shuffled, random);
        List<Path> leftOut = shuffled.subList(0, 1 + random.nextInt(shuffled.size() / 2));
        Path fewer = copies.without(leftOut);
        Ran plain = run("check", fewer, Map.of(), "--format", "json");
        List<String> points = plain.code() > ExitCode.FINDINGS ? List.of() : points(plain.json().get("clusters").get(0));
        if (points.isEmpty()) {
            return;
        }
        Map<String, String> period = Map.of("--since", points.get(2), "--until", points.get(3));
        if (passes(fewer, period)) {
            Path more = copies.without(leftOut.subList(1, leftOut.size()));
            expect(Law.MORE_COPIES, passes(more, period), () -> fewer + " " + more + period + run("check", more, period).out());
        }
    }

    private void halves(Path folder, List<String> points) {
        List<Map<String, String>> periods = Stream.of(List.of(0, 3), List.of(0, 1), List.of(2, 3))
            .map(ends -> Map.of("--since", points.get(ends.get(0)), "--until", points.get(ends.get(1)))).toList();
        List<Boolean> passed = periods.stream().map(period -> passes(folder, period)).toList();
        expect(Law.HALVES, passed.get(0) == (passed.get(1) && passed.get(2)),
            () -> folder + " " + points + " " + passed
                + run("check", folder, periods.get(passed.indexOf(false))).out());
    }

    /** Returns the copies with that damage. */
    private Path destroyedFile(List<Path> leftOut, Map<String, String> period) throws Exception {
        Path damaged = copies.without(leftOut);
        List<Path> files = TrialCopies.evidenceIn(damaged);
        if (files.isEmpty()) {
            return damaged;
        }
        Path file = files.get(random.nextInt(files.size()));
        String name = damaged.relativize(file).toString();
        Path aside = Files.move(file, damaged.resolveSibling("aside"));
        String without = verdict(damaged, period);
        String how = TrialCopies.destroy(Files.move(aside, file), random);
        String destroyed = verdict(damaged, period);
        boolean isCited = name.contains("/") && run("check", damaged, period, "--format", "csv").csv().stream()
            .anyMatch(row -> row.get("result").equals("PASS") && row.get("evidence").contains(name));
        expect(Law.DESTROYED_FILE, WORST_FIRST.indexOf(destroyed) <= WORST_FIRST.indexOf(without) && !isCited,
            () -> file + " " + period + " is " + destroyed + " if " + how + ", and " + without + " if left out");
        return damaged;
    }

    /** An undecided change counts at its own time. The audit describes the end of the log, so what it reports counts there. */
    private void agreesWithAudit(Path whole, JsonNode audit, JsonNode cluster) throws Exception {
        for (CSVRecord change : run("voters", whole, Map.of(), "--changes", "--format", "csv").csv()) {
            String time = change.get("timestamp");
            if (change.get("outcome").equals("UNDECIDED")) {
                Map<String, String> then = time.isEmpty() ? Map.of("--since", "0") : Map.of("--since", time, "--until", time);
                expect(Law.AGREES_WITH_AUDIT, !passes(whole, then), () -> whole + " " + change);
            }
        }
        boolean isReported = run("audit", whole, Map.of(), "--details").flat().contains("voter change may not have been");
        for (JsonNode finding : audit.get("findings")) {
            isReported |= RULES_OUT_PASS.matcher(finding.toString()).find() || finding.toString().contains("\"R01\"");
        }
        if (isReported) {
            boolean passes = passes(whole, Map.of())
                || cluster.get("until").isString() && passes(whole, Map.of("--since", cluster.get("until").asString()));
            expect(Law.AGREES_WITH_AUDIT, !passes, () -> run("audit", whole, Map.of()).out());
        }
    }

    private void nextStep(Path folder, Map<String, String> period) throws Exception {
        Ran ran = run("check", folder, period, "--format", "json");
        if (ran.code() != ExitCode.FINDINGS) {
            return;
        }
        for (JsonNode cluster : ran.json().get("clusters")) {
            boolean passed = cluster.get("verdict").asString().equals("PASS");
            expect(Law.NEXT_STEP, passed == cluster.path("nextSteps").isEmpty(), ran::out);
            for (JsonNode step : cluster.path("nextSteps")) {
                JsonNode words = step.get("options");
                Map<String, String> options = new TreeMap<>(period);
                for (int i = 0; i < words.size(); i += 2) {
                    options.put(words.get(i).asString(), words.path(i + 1).asString().replace("=REASON", "=given up"));
                }
                if (!words.isEmpty()) {
                    Ran after = run("check", folder, options, "--format", "json");
                    boolean isPeriod = Set.of("--since", "--until").contains(words.get(0).asString());
                    expect(Law.NEXT_STEP, isPeriod ? after.code() == ExitCode.NOTHING : after.code() <= ExitCode.FINDINGS
                        && !after.json().findValues("options").contains(words),
                        () -> folder + " " + options + after.err() + after.out());
                }
            }
        }
    }
}
