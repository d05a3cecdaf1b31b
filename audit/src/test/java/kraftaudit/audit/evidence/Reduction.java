package kraftaudit.audit.evidence;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.reader.text.ShortLog;
import kraftaudit.reader.text.Shortener;

/** The ordinary ways in which a capture loses evidence. */
enum Reduction {
    NODE, ALL_LOGS, LOGS_OF_NODE, ROTATED_FILE, LEVEL, LOGGER, WORD, START, END, SHORT_LOGS;

    private static final Pattern OF_QUORUM = Pattern.compile("(server|controller)\\.log.*|kafkaServer\\.out.*");
    private static final Pattern ENTRY = Pattern.compile("(?m)^(?=\\[?20[0-9][0-9]-)");
    private static final Pattern COMPLAINT = Pattern.compile("^.{20,40}\\b(WARN|ERROR|FATAL)\\b");
    private static final Pattern START_OR_STOP = Pattern.compile("Log4jController|from null|Terminating process|graceful");
    /** Loggers that stay at INFO while the root logger is at WARN, as container images and tuning guides set them. */
    private static final List<String> LOUD = List.of("(none", "(kafka.", "(org.apache.kafka.raft.", "(org.apache.kafka.");
    private static final List<String> QUIET = List.of("(kafka.", "(kafka.server.", "(kafka.utils.", "(org.apache.kafka.",
        "(org.apache.kafka.raft.", "(org.apache.kafka.raft.QuorumState)", "(org.apache.kafka.raft.internals.",
        "(org.apache.kafka.clients.", "(org.apache.kafka.common.", "(org.apache.kafka.controller.");
    private static final List<String> WORDS = List.of("epoch", "raft", "leader", "controller", "voter", "transition", "error",
        "warn", "info", "start", "server", "broker", "node", "offset");

    /** Whether it leaves every log directory as it is. */
    boolean keepsCopies() {
        return this != NODE;
    }

    /**
     * Takes evidence out of a capture, and says which. Files are replaced and never changed, so they can be links.
     *
     * @param nodes the folders of its nodes
     */
    String apply(List<Path> nodes, Random random) throws IOException {
        Path one = any(nodes, random);
        List<Path> some = random.nextBoolean() ? nodes : List.of(one);
        String where = some == nodes ? " of all nodes" : " of " + one.getFileName();
        return switch (this) {
            case NODE -> delete(filesIn(List.of(one))) + one.getFileName();
            case ALL_LOGS -> delete(logsOf(nodes)) + "text logs";
            case LOGS_OF_NODE -> delete(logsOf(List.of(one))) + "the text logs of " + one.getFileName();
            case ROTATED_FILE -> withoutRotatedFile(some, random) + where;
            case LEVEL -> {
                String loud = any(LOUD, random);
                keepEntries(some, entry -> COMPLAINT.matcher(entry).find() || entry.contains(loud));
                yield "at WARN, except for " + loud + where;
            }
            case LOGGER -> {
                String quiet = any(QUIET, random);
                keepEntries(some, entry -> COMPLAINT.matcher(entry).find() || !entry.contains(quiet));
                yield quiet + " at WARN" + where;
            }
            case WORD -> {
                String word = any(WORDS, random);
                rewrite(logsOf(some), text -> String.join("", Stream.of(text.split("(?<=\n)"))
                    .filter(line -> line.toLowerCase(Locale.ROOT).contains(word)).toList()));
                yield "grep -i " + word + where;
            }
            case START, END -> {
                rewrite(logsOf(some), text -> cut(entries(text), random));
                yield "without the " + name().toLowerCase(Locale.ROOT) + where;
            }
            case SHORT_LOGS -> {
                delete(logsOf(some).stream().filter(log -> !isOfQuorum(log)).toList());
                rewrite(logsOf(some), Reduction::shortened);
                yield "short logs" + where;
            }
        };
    }

    private String cut(List<String> entries, Random random) {
        int at = place(entries, random);
        return String.join("", this == START ? entries.subList(at, entries.size()) : entries.subList(0, at));
    }

    /** Rotates each server.log into three files, as Log4j 1 or Log4j 2 numbers them, and leaves out the middle one. */
    private static String withoutRotatedFile(List<Path> nodes, Random random) throws IOException {
        String oldest = random.nextBoolean() ? "server.log.2" : "server.log.1";
        delete(logsOf(nodes).stream().filter(log -> log.endsWith("kafkaServer.out")).toList());
        for (Path log : logsOf(nodes)) {
            if (log.endsWith("server.log") && Files.notExists(log.resolveSibling(oldest))) {
                List<String> entries = entries(read(log));
                int[] cuts = IntStream.of(place(entries, random), place(entries, random)).sorted().toArray();
                write(log.resolveSibling(oldest), String.join("", entries.subList(0, cuts[0])), Files.getLastModifiedTime(log));
                rewrite(List.of(log), _ -> String.join("", entries.subList(cuts[1], entries.size())));
            }
        }
        return "without the file after " + oldest;
    }

    /** Every second cut is close to a start or a stop, because that is where a missing line misleads most. */
    private static int place(List<String> entries, Random random) {
        List<Integer> events = IntStream.range(0, entries.size()).filter(i -> START_OR_STOP.matcher(entries.get(i)).find())
            .boxed().toList();
        return events.isEmpty() || random.nextBoolean() ? random.nextInt(entries.size() + 1)
            : Math.clamp(any(events, random) + random.nextInt(-3, 12), 0, entries.size());
    }

    private static String shortened(String text) {
        if (text.contains(ShortLog.OWN_LOGGER)) {
            return text;
        }
        Shortener shortener = new Shortener();
        String lines = shortener.add(text) + shortener.finish();
        return lines.isEmpty() ? "" : ShortLog.HEADER + "\n" + lines;
    }

    /** The first line of a short log is no entry of Kafka's, so no log level removes it. */
    private static void keepEntries(List<Path> nodes, Predicate<String> kept) throws IOException {
        rewrite(logsOf(nodes), text -> String.join("", entries(text).stream()
            .filter(kept.or(entry -> entry.contains(ShortLog.OWN_LOGGER))).toList()));
    }

    private static List<String> entries(String text) {
        return List.of(ENTRY.split(text));
    }

    private static void rewrite(List<Path> logs, UnaryOperator<String> change) throws IOException {
        for (Path log : logs) {
            if (!log.toString().endsWith(".gz")) {
                write(log, change.apply(read(log)), Files.getLastModifiedTime(log));
            }
        }
    }

    private static String read(Path log) throws IOException {
        return Files.readString(log, StandardCharsets.ISO_8859_1);
    }

    private static void write(Path log, String text, FileTime modified) throws IOException {
        Files.deleteIfExists(log);
        Files.setLastModifiedTime(Files.writeString(log, text, StandardCharsets.ISO_8859_1), modified);
    }

    private static String delete(List<Path> files) throws IOException {
        for (Path file : files) {
            Files.delete(file);
        }
        return "without ";
    }

    static List<Path> logsOf(List<Path> nodes) throws IOException {
        return filesIn(nodes).stream().filter(file -> isOfQuorum(file) || file.getParent().endsWith("logs")).toList();
    }

    private static boolean isOfQuorum(Path file) {
        return OF_QUORUM.matcher(file.getFileName().toString()).matches();
    }

    private static List<Path> filesIn(List<Path> folders) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path folder : folders) {
            try (Stream<Path> all = Files.walk(folder)) {
                all.filter(Files::isRegularFile).sorted().forEach(files::add);
            }
        }
        return files;
    }

    private static <T> T any(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
