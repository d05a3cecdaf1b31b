package kraftaudit.audit.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.KraftAudit;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.audit.answers.Reconfiguration.Kind;
import kraftaudit.audit.answers.Reconfiguration.Outcome;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.ReplayOptions;

/** Compares the list of voter changes with what the driver of {@code samples/harness/voter-campaign} saw on the live quorum. */
public final class VoterScore {
    private static final int CUTS = 12;

    private final Path history;
    private final List<Seen> seen;
    private final List<Path> nodes;

    /** A line of seen.txt. The change was requested and decided between its two times. */
    private record Seen(long from, long until, Kind kind, int voter, String directory, List<Integer> before, List<Integer> after,
        Outcome outcome) {
        static Seen of(String line) {
            String[] cells = line.split(" ");
            return new Seen(Long.parseLong(cells[0]), Long.parseLong(cells[1]), Kind.valueOf(cells[2]),
                Integer.parseInt(cells[3]), cells[4], ids(cells[5]), ids(cells[6]), Outcome.valueOf(cells[7]));
        }

        private static List<Integer> ids(String cell) {
            return Stream.of(cell.split(";")).map(Integer::valueOf).toList();
        }

        /** Whether all that a row says is true of this change. A new disk is an addition too. */
        boolean allows(Reconfiguration row) {
            boolean kindIsTrue = row.kind() == kind || row.kind() == Kind.ADD && kind == Kind.NEW_DISK
                || row.kind() == Kind.OTHER && row.before().isEmpty();
            return kindIsTrue && row.timestamp().stream().allMatch(time -> from <= time && time <= until)
                && row.voterId().orElse(voter) == voter && row.directoryId().stream().allMatch(this::isItsDisk)
                && (row.before().isEmpty() || row.before().equals(before)) && (row.after().isEmpty() || row.after().equals(after))
                && (row.outcome() == outcome || row.outcome() == Outcome.UNDECIDED && outcome != Outcome.ABORTED);
        }

        private boolean isItsDisk(DirectoryId id) {
            return id.toString().equals(directory);
        }

        boolean is(Reconfiguration row) {
            return allows(row) && row.kind() == kind && row.outcome() == outcome && row.timestamp().isPresent()
                && row.directoryId().isPresent() && row.before().equals(before) && row.after().equals(after);
        }
    }

    VoterScore(Path history) throws IOException {
        this.history = history;
        seen = Files.readAllLines(history.resolve("seen.txt")).stream().map(Seen::of).toList();
        try (Stream<Path> folders = Files.list(history)) {
            nodes = folders.filter(Files::isDirectory).sorted().toList();
        }
    }

    /** @param args the folder of each history */
    public static void main(String[] args) throws Exception {
        Map<String, Integer> counts = new TreeMap<>();
        List<String> faults = new ArrayList<>();
        for (String folder : args) {
            faults.addAll(new VoterScore(Path.of(folder)).faults(what -> counts.merge(what, 1, Integer::sum)));
        }
        faults.forEach(System.out::println);
        counts.forEach((what, count) -> System.out.println(count + " " + what));
        System.out.println(args.length + " histories, " + faults.size() + " wrong lists");
        System.exit(faults.isEmpty() ? 0 : 1);
    }

    /** With all text logs, with every subset of them, and with logs that lack their beginning and their end. */
    List<String> faults(Consumer<String> count) throws Exception {
        List<String> faults = new ArrayList<>();
        List<Reconfiguration> whole = listed(List.of(history));
        whole.forEach(row -> count.accept("with all logs: " + row.outcome() + " from " + row.source()));
        if (!isComplete(whole)) {
            faults.add(history.getFileName() + ": " + whole);
        }
        int subsets = (1 << nodes.size()) - 1;
        for (int variant = 0; variant < subsets + CUTS; variant++) {
            Random random = new Random(variant * 0x9E3779B97F4A7C15L + history.getFileName().toString().hashCode());
            List<Reconfiguration> rows = variant < subsets ? listed(variant, UnaryOperator.identity())
                : listed(1 + random.nextInt(subsets), lines -> cut(lines, random));
            count.accept("lists with fewer logs");
            rows.forEach(row -> count.accept("with fewer logs: " + row.outcome()));
            if (!isTrue(rows)) {
                faults.add(history.getFileName() + ", variant " + variant + ": " + rows);
            }
        }
        return faults;
    }

    private static List<String> cut(List<String> lines, Random random) {
        int from = random.nextInt(lines.size());
        return lines.subList(from, from + 1 + random.nextInt(lines.size() - from));
    }

    boolean isComplete(List<Reconfiguration> rows) {
        return rows.size() == seen.size() && IntStream.range(0, rows.size()).allMatch(i -> seen.get(i).is(rows.get(i)));
    }

    /** Whether each row is true of a change of its own. */
    boolean isTrue(List<Reconfiguration> rows) {
        return match(rows, seen);
    }

    private static boolean match(List<Reconfiguration> rows, List<Seen> left) {
        return rows.isEmpty() || left.stream().filter(change -> change.allows(rows.get(0))).anyMatch(change ->
            match(rows.subList(1, rows.size()), left.stream().filter(other -> other != change).toList()));
    }

    /** @param kept a bit for each node whose text log is given */
    private List<Reconfiguration> listed(int kept, UnaryOperator<List<String>> part) throws Exception {
        List<Path> logs = new ArrayList<>();
        try {
            for (int i = 0; i < nodes.size(); i++) {
                if ((kept >> i & 1) == 1) {
                    logs.add(Files.write(Files.createTempDirectory("node").resolve("server.log"),
                        part.apply(Files.readAllLines(nodes.get(i).resolve("logs/server.log")))));
                }
            }
            return listed(Stream.concat(nodes.stream().map(node -> node.resolve("data")), logs.stream()).toList());
        } finally {
            for (Path log : logs) {
                Files.delete(log);
                Files.delete(log.getParent());
            }
        }
    }

    /** The driver stops all nodes at the end, so this is {@code --stopped}. */
    static List<Reconfiguration> listed(List<Path> paths) throws Exception {
        Pipe.Settings usual = Pipe.Settings.defaults();
        try (KraftAudit capture = KraftAudit.read(paths,
            new Pipe.Settings(usual.profile(), usual.schemas(), new ReplayOptions(true, Optional.empty(), List.of()), 1))) {
            return capture.clusters().stream().flatMap(cluster -> capture.voterChanges(cluster).stream()).toList();
        }
    }
}
