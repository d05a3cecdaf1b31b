package kraftaudit.reader.collect;

import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * What a collector saves after each round, for {@code collect --status} and for its own next run.
 *
 * @param follows whether it runs with {@code --follow}
 * @param nodes   one without a name if it has not found a log directory yet
 */
public record LastRound(Instant time, boolean follows, Optional<Disk> disk, List<Node> nodes) {
    static final String FILE = "status";

    /** The file system of the evidence, in bytes. */
    public record Disk(long free, long reserve, boolean isShared) {
    }

    /** @param until empty while it is ongoing */
    public record Problem(String text, Instant since, Optional<Instant> until) {
    }

    /**
     * @param name      of its folder within a month
     * @param source    Kafka's log directory
     * @param goodRound when its copy last had all of Kafka's records
     * @param problem   the current or else the last one
     * @param textLog   empty if no round has looked for it, or only one of a release before 0.9.0
     */
    public record Node(String name, String source, Optional<Instant> goodRound, Optional<NewestRecord> newest,
        Optional<Problem> problem, Optional<TextLogStatus> textLog) {
        static Node unseen(String name, String source) {
            return new Node(name, source, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
        }

        public Optional<Problem> currentProblem() {
            return problem.filter(any -> any.until().isEmpty());
        }

        Node at(Path directory) {
            return new Node(name, directory.toString(), goodRound, newest, problem, textLog);
        }

        Node caughtUp(Optional<NewestRecord> record, Instant now) {
            return new Node(name, source, Optional.of(now), record.or(() -> newest), problem, textLog);
        }

        Node with(TextLogStatus status) {
            return new Node(name, source, goodRound, newest, problem, Optional.of(status));
        }

        Optional<TextLogStatus.Log> lastTextLog() {
            return textLog.flatMap(TextLogStatus::last);
        }

        Node after(Optional<Notice> failure, Instant now) {
            Instant since = currentProblem().map(Problem::since).orElse(now);
            return new Node(name, source, goodRound, newest, failure.map(any -> new Problem(any.text(), since, Optional.empty()))
                .or(() -> currentProblem().map(ended -> new Problem(ended.text(), since, Optional.of(now)))).or(() -> problem),
                textLog);
        }
    }

    Properties saved() {
        Properties saved = new Properties();
        saved.putAll(Map.of("time", "" + time, "follows", "" + follows, "nodes", "" + nodes.size()));
        disk.ifPresent(own -> saved.putAll(Map.of("free", "" + own.free(), "reserve", "" + own.reserve(),
            "shared", "" + own.isShared())));
        for (int i = 0; i < nodes.size(); i++) {
            Node node = nodes.get(i);
            String key = i + ".";
            saved.putAll(Map.of(key + "name", node.name(), key + "source", node.source()));
            node.goodRound().ifPresent(round -> saved.put(key + "good-round", "" + round));
            node.newest().ifPresent(record -> saved.put(key + "newest", record.text()));
            node.problem().ifPresent(one -> saved.putAll(Map.of(key + "problem", one.text(), key + "since", "" + one.since())));
            node.problem().flatMap(Problem::until).ifPresent(until -> saved.put(key + "until", "" + until));
            node.textLog().flatMap(TextLogStatus::lack).ifPresent(lack -> saved.put(key + "text-log-lack", lack));
            node.lastTextLog().ifPresent(log ->
                saved.putAll(Map.of(key + "text-log", "" + log.file(), key + "text-log-written", "" + log.written())));
        }
        return saved;
    }

    /** Empty if nothing usable was saved. */
    static Optional<LastRound> of(Properties saved) {
        try {
            List<Node> nodes = IntStream.range(0, Integer.parseInt(saved.getProperty("nodes")))
                .mapToObj(i -> node(key -> Optional.ofNullable(saved.getProperty(i + "." + key)))).toList();
            Disk disk = new Disk(Long.parseLong(saved.getProperty("free")), Long.parseLong(saved.getProperty("reserve")),
                Boolean.parseBoolean(saved.getProperty("shared")));
            LastRound round = new LastRound(Instant.parse(saved.getProperty("time", "")),
                Boolean.parseBoolean(saved.getProperty("follows")), Optional.of(disk), nodes);
            return nodes.isEmpty() ? Optional.empty() : Optional.of(round);
        } catch (DateTimeException | IllegalArgumentException | NoSuchElementException unusable) {
            return Optional.empty();
        }
    }

    private static Node node(Function<String, Optional<String>> saved) {
        Optional<Problem> problem = saved.apply("problem").map(text ->
            new Problem(text, Instant.parse(saved.apply("since").orElseThrow()), saved.apply("until").map(Instant::parse)));
        Optional<String> lack = saved.apply("text-log-lack");
        Optional<TextLogStatus.Log> log = saved.apply("text-log").map(file ->
            new TextLogStatus.Log(Path.of(file), Instant.parse(saved.apply("text-log-written").orElseThrow())));
        return new Node(saved.apply("name").orElseThrow(), saved.apply("source").orElseThrow(),
            saved.apply("good-round").map(Instant::parse), saved.apply("newest").map(NewestRecord::parse), problem,
            lack.isEmpty() && log.isEmpty() ? Optional.empty() : Optional.of(new TextLogStatus(lack, log)));
    }
}
