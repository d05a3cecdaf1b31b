package kraftaudit.replay.quorum.watermark;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kraftaudit.Inside;
import kraftaudit.KraftAudit;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.answers.QuorumSpan;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.audit.cli.Ran;
import kraftaudit.reader.NothingFound;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.Cause;
import org.apache.commons.csv.CSVRecord;
import tools.jackson.databind.JsonNode;

/**
 * Compares what every command, format and the library say about the voter changes of one capture. It uses only released outputs,
 * so it can also be run against an earlier release.
 */
final class VerdictViews {
    private static final Set<String> COMMITTED = Set.of("PROVEN", "COMMITTED");
    /** Rows with these words are about something worse than the state of their change. */
    private static final Set<String> BESIDE_THE_POINT = Set.of("SPLIT", "FAILS", "undone", "not examined", "LOST");
    private static final Pattern PROVEN_AT = Pattern.compile("Committed voters at high watermark [^(]*\\(proven");

    private final Path capture;
    private final boolean stopped;
    private final List<String> contradictions = new ArrayList<>();
    private int compared;

    private VerdictViews(Path capture, boolean stopped) {
        this.capture = capture;
        this.stopped = stopped;
    }

    /** @param compared how many recorded changes the views were compared on */
    record Result(List<String> contradictions, int compared) {
    }

    static Result of(Path capture, boolean stopped) throws Exception {
        VerdictViews views = new VerdictViews(capture, stopped);
        Pipe.Settings settings = stopped ? Pipe.Settings.defaults().withStoppedNodes() : Pipe.Settings.defaults();
        try (KraftAudit library = KraftAudit.read(List.of(capture), settings)) {
            // After a split, or beside another cluster, each log has views of its own.
            if (library.clusters().size() == 1 && !library.clusters().get(0).conflict()
                && library.clusters().get(0).main().isPresent()) {
                views.compare(library, library.clusters().get(0));
            }
        } catch (NothingFound noLog) {
            return new Result(List.of(), 0);
        }
        return new Result(views.contradictions, views.compared);
    }

    private void compare(KraftAudit library, CaptureHistory cluster) throws Exception {
        Branch main = cluster.main().orElseThrow();
        List<Reconfiguration> changes = library.voterChanges(cluster).stream()
            .filter(change -> change.source() == Reconfiguration.Source.METADATA_LOG && !change.before().equals(change.after()))
            .filter(change -> change.kind() != Reconfiguration.Kind.STATIC_LIST)
            .filter(change -> change.outcome() != Reconfiguration.Outcome.LOST)
            .filter(change -> isOn(main, change)).toList();
        if (changes.isEmpty()) {
            return;
        }
        JsonNode listed = run("voters", "--changes", "--format=json").json().get("changes");
        // The last changes are the ones that can differ, and a long history would only repeat the others.
        for (Reconfiguration change : changes.subList(Math.max(0, changes.size() - 2), changes.size())) {
            compared++;
            compareChange(library, cluster, change, listed);
        }
        compareAt(main.held().endOffset());
        comparePresent(library, cluster, changes.get(changes.size() - 1), listed);
    }

    private static boolean isOn(Branch main, Reconfiguration change) {
        long offset = change.offset().orElseThrow();
        Cause record = main.state().voters().at(offset).cause();
        return record.offset() == offset && change.timestamp().equals(OptionalLong.of(record.timestamp()));
    }

    private void compareChange(KraftAudit library, CaptureHistory cluster, Reconfiguration change, JsonNode listed)
        throws Exception {
        long offset = change.offset().orElseThrow();
        boolean isCommitted = change.outcome() == Reconfiguration.Outcome.COMMITTED;
        String about = "the change at " + offset + " is " + change.outcome() + ", but ";
        JsonNode entry = entryOf(change, listed);
        expect(entry.get("outcome").asString().equals(change.outcome().name()), about + "voters --changes has " + entry);
        expect(isCommitted != entry.get("effectiveFrom").isNull(), about + "its interval is " + entry.get("effectiveFrom"));

        if (!isCommitted) {
            // A stall holds the high watermark here.
            compareAt(offset);
        }
        Optional<Boolean> row = compareAt(offset + 1);
        expect(row.orElse(isCommitted) == isCommitted, about + "the row above it differs");
        for (CSVRecord history : run("check", "--history", "--format=csv").csv()) {
            if (history.get("high_watermark_from").equals(Long.toString(offset + 1)) && row.isPresent()
                && history.get("generation").equals(entry.get("generation").asString())) {
                expect(history.get("outcome").equals(change.outcome().name()),
                    about + "quorum-history.csv has " + history.toMap());
            }
        }
        if (!isCommitted) {
            expect(library.committedVoters(cluster, offset + 1).isEmpty(), about + "the library has committed voters above it");
            boolean isDumped = run("dump", "--committed", "--format=csv", "--from=" + offset, "--to=" + (offset + 1))
                .csv().stream()
                .anyMatch(record -> record.get("offset").equals(Long.toString(offset))
                    && record.get("epoch").equals(Integer.toString(change.epoch().orElseThrow())));
            expect(!isDumped, about + "dump --committed prints it");
        }
    }

    /** Whether the voters at a high watermark are called committed; empty if their row is about something else. */
    private Optional<Boolean> compareAt(long highWatermark) throws Exception {
        String at = "--at=" + highWatermark;
        Optional<String> word = run("voters", "--table", "--format=csv", at).csv().stream().findFirst()
            .map(row -> row.get("outcome")).filter(outcome -> !BESIDE_THE_POINT.contains(outcome));
        if (word.isEmpty()) {
            return Optional.empty();
        }
        boolean isCommitted = word.get().equals("committed");
        String about = "at high watermark " + highWatermark + ", the table says " + word.get() + ", but ";
        String certainty = run("describe", "--format=json", at).json().at("/clusters/0/answers/0/quorum/certainty").asString();
        expect(COMMITTED.contains(certainty) == isCommitted, about + "describe says " + certainty);
        String headline = run("voters", at).flat();
        expect(!PROVEN_AT.matcher(headline).lookingAt() || certainty.equals("PROVEN"),
            "describe says " + certainty + ", but voters says " + headline);
        run("voters", "--format=csv", at).csv().stream().limit(1)
            .forEach(row -> expect(row.get("outcome").equals(word.get()), about + "voters.csv says " + row.get("outcome")));
        return Optional.of(isCommitted);
    }

    private void comparePresent(KraftAudit library, CaptureHistory cluster, Reconfiguration last, JsonNode listed)
        throws Exception {
        JsonNode present = run("describe", "--format=json").json().at("/clusters/0/answers/0/quorum");
        boolean isLastVotersRecord = cluster.main().orElseThrow().state().voters().at(Long.MAX_VALUE).offset()
            == last.offset().orElseThrow();
        if (present.path("candidates").isEmpty() || !isLastVotersRecord) {
            return;
        }
        String about = "the last change is " + last.outcome() + ", and describe has " + present + ", but ";
        List<Integer> known = ids(present.get("candidates").get(0));
        boolean isCommitted = last.outcome() == Reconfiguration.Outcome.COMMITTED;
        boolean isDefinite = present.get("candidates").size() == 1 && !present.get("change").asString().equals("STALLED");
        expect((isDefinite && known.equals(last.after())) == isCommitted, about + "those do not fit");
        expect(Inside.answers(library).clusters().get(0).committedVoters().ids().equals(known), about
            + "the first screen differs");

        JsonNode entry = entryOf(last, listed);
        boolean isStalled = present.get("change").asString().equals("STALLED");
        expect(!isStalled || entry.get("stalled").asBoolean(), about + "voters --changes has no stall");
        boolean hasLaterLeader = cluster.main().orElseThrow().held().lastEpoch().orElseThrow() > last.epoch().orElseThrow();
        boolean leaderSteppedDown = cluster.resignations().stream()
            .anyMatch(resigned -> resigned.epoch() == last.epoch().orElseThrow()
            && resigned.highWatermark() <= last.offset().orElseThrow());
        expect(!isCommitted || !leaderSteppedDown || hasLaterLeader, about + "its leader stepped down below it");
        if (isCommitted || isStalled) {
            compareState(library, cluster, known, about);
        }
        if (!isCommitted) {
            String expected = last.after().stream().map(String::valueOf).collect(Collectors.joining(","));
            expect(run("check", "--expect-voters", expected).code() != 0, about + "check passes with its voters");
            expect(run("check").code() != 0, about + "check passes");
        }
    }

    private void compareState(KraftAudit library, CaptureHistory cluster, List<Integer> voters, String about) throws Exception {
        String expected = voters.stream().map(String::valueOf).collect(Collectors.joining(", "));
        for (CSVRecord row : run("state", "--kind=cluster", "--format=csv").csv()) {
            expect(!row.get("attribute").equals("voters") || row.get("value").equals(expected),
                about + "state has the voters " + row.get("value"));
        }
        long end = Moment.END.highWatermark(cluster);
        Optional<List<Integer>> atEnd = library.quorum(cluster, end).stream().findFirst().flatMap(QuorumSpan::voters);
        expect(atEnd.orElse(voters).equals(voters), about + "the library has the voters " + atEnd + " at the end");
    }

    private static JsonNode entryOf(Reconfiguration change, JsonNode listed) {
        return listed.valueStream().filter(entry -> entry.get("offset").asLong(-1) == change.offset().orElseThrow()
            && entry.get("epoch").asInt(-1) == change.epoch().orElseThrow()).reduce((earlier, later) -> later).orElseThrow();
    }

    private static List<Integer> ids(JsonNode list) {
        return list.valueStream().map(JsonNode::asInt).toList();
    }

    private Ran run(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add(capture.toString());
        if (stopped) {
            all.add("--stopped");
        }
        return Ran.onLoaded(all.toArray(String[]::new));
    }

    private void expect(boolean holds, String contradiction) {
        if (!holds) {
            contradictions.add((stopped ? "with --stopped, " : "") + contradiction);
        }
    }
}
