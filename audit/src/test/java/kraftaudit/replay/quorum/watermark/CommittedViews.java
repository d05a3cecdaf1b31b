package kraftaudit.replay.quorum.watermark;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.audit.cli.CliAccess;
import kraftaudit.audit.cli.Ran;
import tools.jackson.databind.JsonNode;

/**
 * Finds the views that call a record committed although the lower bound of the high watermark has not passed it. The commands and
 * formats come from the command line itself, and a command that this class does not know fails.
 */
final class CommittedViews {
    /** The sentences and labels in which any view says how far the log is committed. */
    private static final Pattern CLAIM = Pattern.compile("(?i)(?:(?<!not |be )committed (?:below|up to high watermark)"
        + "|the high watermark (?:reached|is at least)|HighWatermark:) +([0-9][0-9,]*)");
    private static final Pattern DENIAL = Pattern.compile("(?i)(not prove|no file shows) that the high watermark reached");

    private final List<String> arguments;

    private CommittedViews(Path capture, boolean stopped) {
        arguments = stopped ? List.of(capture.toString(), "--stopped") : List.of(capture.toString());
    }

    /** @param capture one cluster with one history */
    static List<String> beyond(Path capture, boolean stopped) throws Exception {
        CommittedViews views = new CommittedViews(capture, stopped);
        long committed = views.run(List.of("describe", "--format", "json")).json()
            .at("/clusters/0/answers/0/quorum/highWatermarkAtLeast").asLong();
        List<String> beyond = new ArrayList<>();
        for (List<String> question : CliAccess.questions()) {
            views.claims(question).filter(claim -> claim > committed).max()
                .ifPresent(claim -> beyond.add(question + " says " + claim + ", but only " + committed + " is committed"));
        }
        return beyond;
    }

    /** The high watermarks that a view says were reached. */
    private LongStream claims(List<String> question) throws Exception {
        String command = question.get(0);
        String format = question.get(2);
        if (command.equals("dump")) {
            return dumped(question, format);
        }
        Ran ran = run(question);
        LongStream inWords = CLAIM.matcher(DENIAL.matcher(ran.flat()).replaceAll("")).results()
            .mapToLong(found -> Long.parseLong(found.group(1).replace(",", "")));
        LongStream inFields = switch (command) {
            case "timeline" -> drawn(ran, format);
            case "describe", "voters" -> format.equals("json")
                ? ran.json().findValues("highWatermarkAtLeast").stream().mapToLong(JsonNode::asLong) : LongStream.empty();
            // Their column "status" says whether a record is final.
            case "state", "changes", "incidents", "access", "compare", "recover" -> LongStream.empty();
            case "audit", "check", "plan", "partitions", "disk" -> LongStream.empty();
            default -> throw new AssertionError("say where " + command + " calls a record committed");
        };
        return LongStream.concat(inWords, inFields);
    }

    private static LongStream drawn(Ran timeline, String format) throws Exception {
        return switch (format) {
            case "csv" -> timeline.csv().stream().filter(row -> row.get("kind").equals("PROVEN"))
                .mapToLong(row -> Long.parseLong(row.get("offset_to")));
            case "json" -> timeline.json().findParents("offsetTo").stream()
                .filter(item -> item.path("kind").asString().equals("PROVEN")).mapToLong(item -> item.get("offsetTo").asLong());
            case "text" -> marked(timeline);
            // The picture has the same items, and its captions are among the words.
            case "svg" -> LongStream.empty();
            default -> throw new AssertionError("say how timeline shows a committed record as " + format);
        };
    }

    /** The offset of the last column that has the sign for committed, less one column for rounding. */
    private static LongStream marked(Ran timeline) {
        Matcher axis = Pattern.compile("log offsets ([0-9]+) to ([0-9]+)").matcher(timeline.out());
        if (!axis.find()) {
            return LongStream.empty();
        }
        long first = Long.parseLong(axis.group(1));
        long length = Long.parseLong(axis.group(2)) + 1 - first;
        int names = 27;
        int columns = 72;
        return timeline.lines().stream().filter(line -> line.contains("##"))
            .mapToLong(line -> first + (line.lastIndexOf('#') - names - 1) * length / columns);
    }

    private LongStream dumped(List<String> question, String format) throws Exception {
        // The other formats print the same records.
        return format.equals("csv") ? run(Stream.concat(question.stream(), Stream.of("--committed")).toList()).csv().stream()
            .filter(row -> !row.get("offset").isEmpty()).mapToLong(row -> Long.parseLong(row.get("offset")) + 1)
            : LongStream.empty();
    }

    private Ran run(List<String> question) {
        boolean takesStopped = CliAccess.allCommands().getSubcommands().get(question.get(0)).getCommandSpec()
            .findOption("--stopped") != null;
        return Ran.onLoaded(Stream.concat(question.stream(), arguments.stream().limit(takesStopped ? 2 : 1))
            .toArray(String[]::new));
    }
}
