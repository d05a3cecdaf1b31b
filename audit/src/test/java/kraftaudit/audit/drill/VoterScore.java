package kraftaudit.audit.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.audit.answers.Reconfiguration.Kind;
import kraftaudit.audit.answers.Reconfiguration.Outcome;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.voters.Reconfigurations;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.screen.CampaignScreens;
import kraftaudit.audit.verdict.table.HistoryCoverage;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.reader.archive.TemporaryFolder;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.account.nodes.Interval;

/** Compares the list of voter changes with what the driver of {@code samples/harness/voter-campaign} saw on the live quorum. */
public final class VoterScore {
    private static final int CUTS = 12;
    private static final int FILES = 4;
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

        boolean isCoveredBy(HistoryCoverage coverage) {
            Interval time = new Interval(from, until);
            return outcome == Outcome.COMMITTED ? coversCommitted(coverage, time) : coversFailed(coverage, time);
        }

        boolean is(Reconfiguration row) {
            return allows(row) && row.kind() == kind && row.outcome() == outcome && row.timestamp().isPresent()
                && row.directoryId().isPresent() && row.before().equals(before) && row.after().equals(after);
        }
    }

    /** The list of voter changes, and what it says that it covers. */
    record Listed(List<Reconfiguration> rows, List<HistoryCoverage> coverage) {
    }

    VoterScore(Path history) throws IOException {
        this.history = history;
        seen = Files.readAllLines(history.resolve("seen.txt")).stream().map(Seen::of).toList();
        try (Stream<Path> folders = Files.list(history)) {
            nodes = folders.filter(folder -> Files.isDirectory(folder.resolve("data"))).sorted().toList();
        }
    }

    /** @param args the folder of each history */
    public static void main(String[] args) throws Exception {
        Map<String, Integer> counts = new TreeMap<>();
        List<String> faults = new ArrayList<>();
        for (String folder : args) {
            CampaignScreens.check(new VoterScore(Path.of(folder)).nodes, List.of());
            faults.addAll(new VoterScore(Path.of(folder)).faults(what -> counts.merge(what, 1, Integer::sum)));
        }
        faults.forEach(System.out::println);
        counts.forEach((what, count) -> System.out.println(count + " " + what));
        System.out.println(args.length + " histories, " + faults.size() + " wrong lists");
        System.exit(CampaignScreens.exitCode(faults.isEmpty() ? 0 : 1));
    }

    /** With all text logs, with every subset of them, and with logs that were cut or rotated; each also with the stale copy. */
    List<String> faults(Consumer<String> count) throws Exception {
        List<String> faults = new ArrayList<>();
        List<Path> stale = Stream.of(history.resolve("stale")).filter(Files::exists).toList();
        for (List<Path> further : Stream.of(List.<Path>of(), stale).distinct().toList()) {
            String name = history.getFileName() + (further.isEmpty() ? "" : " with the stale copy");
            List<Reconfiguration> whole = listed(Stream.concat(nodes.stream(), further.stream()).toList()).rows();
            if (further.isEmpty()) {
                whole.forEach(row -> count.accept("with all logs: " + row.outcome() + " from " + row.source()));
            }
            // With two copies of one voter, the proofs that count the voters can be withheld. No row may come or go, though.
            if (further.isEmpty() ? !isComplete(whole) : whole.size() != seen.size() || !isTrue(whole)) {
                faults.add(name + ": " + whole);
            }
            for (int variant = 0; variant < subsets() + 2 * CUTS; variant++) {
                Listed part = variant(variant, further);
                count.accept("lists with fewer logs");
                part.rows().forEach(row -> count.accept("with fewer logs: " + row.outcome()));
                if (!isTrue(part.rows())) {
                    faults.add(name + ", variant " + variant + ", has a false row: " + part.rows());
                } else if (!admitsOmissions(part)) {
                    faults.add(name + ", variant " + variant + ", lacks a change of a covered period: " + part.rows());
                }
            }
        }
        return faults;
    }

    private int subsets() {
        return (1 << nodes.size()) - 1;
    }

    private Listed variant(int variant, List<Path> further) throws Exception {
        Random random = new Random(variant * 0x9E3779B97F4A7C15L + history.getFileName().toString().hashCode());
        if (variant < subsets()) {
            return listed(variant, List::of, further);
        }
        if (variant < subsets() + CUTS) {
            return listed(1 + random.nextInt(subsets()), lines -> List.of(cut(lines, random)), further);
        }
        return listed(subsets(), lines -> rotated(lines, random), further);
    }

    /** The log in four files, of which the oldest ones can be deleted. The newest comes first. */
    private static List<List<String>> rotated(List<String> lines, Random random) {
        int[] starts = IntStream.concat(IntStream.of(0, lines.size()),
            random.ints(0, lines.size()).filter(line -> lines.get(line).startsWith("[")).limit(FILES - 1)).sorted().toArray();
        return IntStream.rangeClosed(0, random.nextInt(FILES))
            .mapToObj(age -> lines.subList(starts[FILES - 1 - age], starts[FILES - age])).toList();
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
        return match(rows, seen, missing -> true);
    }

    /** Whether every change without a row lies in a period that the list calls not covered. */
    boolean admitsOmissions(Listed list) {
        return match(list.rows(), seen, missing -> list.coverage().stream().noneMatch(missing::isCoveredBy));
    }

    private boolean match(List<Reconfiguration> rows, List<Seen> left, Predicate<Seen> mayBeMissing) {
        if (rows.isEmpty()) {
            return left.stream().allMatch(mayBeMissing);
        }
        List<Reconfiguration> rest = rows.subList(1, rows.size());
        if (rows.get(0).source() == Reconfiguration.Source.CHECKPOINT) {
            return isNetChange(rows.get(0)) && match(rest, left, mayBeMissing);
        }
        return left.stream().filter(change -> change.allows(rows.get(0)))
            .anyMatch(change -> match(rest, left.stream().filter(other -> other != change).toList(), mayBeMissing));
    }

    /** A checkpoint after a gap shows only the sum of the changes in the gap. */
    private boolean isNetChange(Reconfiguration row) {
        return seen.stream().filter(change -> change.outcome() == Outcome.COMMITTED)
            .dropWhile(change -> !change.before().equals(row.before())).anyMatch(change -> change.after().equals(row.after()));
    }

    /** @param kept a bit for each node whose text log is given */
    private Listed listed(int kept, Function<List<String>, List<List<String>>> files, List<Path> further) throws Exception {
        List<Path> paths = new ArrayList<>(further);
        try (TemporaryFolder logs = TemporaryFolder.ofOwner(Path.of(System.getProperty("java.io.tmpdir")), "logs")) {
            for (int i = 0; i < nodes.size(); i++) {
                paths.add(nodes.get(i).resolve("data"));
                if ((kept >> i & 1) == 1) {
                    Path own = Files.createTempDirectory(logs.path(), "node");
                    List<List<String>> parts = files.apply(Files.readAllLines(nodes.get(i).resolve("logs/server.log")));
                    for (int age = 0; age < parts.size(); age++) {
                        paths.add(Files.write(own.resolve("server.log" + (age == 0 ? "" : "." + age)), parts.get(age)));
                    }
                }
            }
            return listed(paths);
        }
    }

    /** The driver stops all nodes at the end, so this is {@code --stopped}. */
    static Listed listed(List<Path> paths) throws Exception {
        List<QuorumTable> tables = new ArrayList<>();
        for (ClusterReport cluster : Rules.checkQuorum(CaptureLoader.load(paths, Pipe.Settings.defaults().withStoppedNodes()))) {
            tables.add(QuorumTable.of(cluster));
        }
        return new Listed(tables.stream().flatMap(table -> Reconfigurations.of(table.voterChanges()).stream()).toList(),
            tables.stream().map(QuorumTable::coverage).toList());
    }

    /** Whether every change that was committed during a time must be in the list. */
    private static boolean coversCommitted(HistoryCoverage coverage, Interval time) {
        return coverage.from() >= 0 && coverage.from() <= time.first() && time.last() <= coverage.until() && coverage.missing()
            .stream().noneMatch(gap -> new Interval(gap.from(), gap.until() < 0 ? coverage.until() : gap.until()).overlaps(time));
    }

    /** The same for changes that were lost or aborted. */
    private static boolean coversFailed(HistoryCoverage coverage, Interval time) {
        return coversCommitted(coverage, time) && coverage.blindSpots().stream().noneMatch(spot -> spot.time().overlaps(time));
    }
}
