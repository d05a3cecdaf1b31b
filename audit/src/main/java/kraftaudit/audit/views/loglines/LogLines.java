package kraftaudit.audit.views.loglines;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.text.Entry;
import kraftaudit.reader.text.Thrown;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.textlog.LogLevel;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.NodeLog;

/**
 * The text logs of one cluster, merged on one clock. Only the places and times of their {@link Block}s stay in memory, and each
 * question reads the blocks that it needs. It can be asked on any thread.
 */
public final class LogLines {
    /** Of the lines that continue an entry, this many are shown. A dump of Kafka's settings has about 350. */
    private static final int MOST_CONTINUED = 500;

    private final CaptureInput input;
    private final List<LogSource> sources = new ArrayList<>();
    private Index index;

    private record Index(List<Block> blocks, Masker masker) {
    }

    /** The lines on both sides of a position, each in order. A line at the position is the first of the later ones. */
    public record Around(List<MaskedLine> earlier, List<MaskedLine> later) {
    }

    /**
     * Reads nothing yet. A file that belongs to no node is part of every cluster.
     *
     * @param own the logs of the cluster's nodes
     */
    public LogLines(CaptureInput input, TextLogs own, Function<NodeLog, String> names) {
        this.input = input;
        Map<String, List<NodeLog>> owners = byFile(own);
        Set<String> owned = byFile(input.textLogs()).keySet();
        for (CapturedFile file : input.capture().textLogs()) {
            if (owners.containsKey(file.name()) || !owned.contains(file.name())) {
                sources.add(new LogSource(file, owners.getOrDefault(file.name(), List.of()), names));
            }
        }
    }

    private static Map<String, List<NodeLog>> byFile(TextLogs logs) {
        Map<String, List<NodeLog>> owners = new HashMap<>();
        logs.nodes().forEach(node -> node.files()
            .forEach(file -> owners.computeIfAbsent(file, any -> new ArrayList<>()).add(node)));
        return owners;
    }

    /** The names of the nodes, and of the files that have no single node. */
    public List<String> sources() {
        return sources.stream().map(LogSource::name).distinct()
            .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder())).toList();
    }

    /** The files for a name that a user typed, which may leave out the folders. */
    public List<String> filesNamed(String typed) {
        return sources.stream().map(source -> source.file().name()).filter(name -> ("/" + name).endsWith("/" + typed)).toList();
    }

    /** Reads every file once, unless that was done before. Questions do it too, and are quick afterwards. */
    public void prepare(Progress progress) throws IOException {
        index(progress);
    }

    private synchronized Index index(Progress progress) throws IOException {
        if (index == null) {
            Meter meter = new Meter(sources.stream().mapToLong(source -> source.file().length()).sum(), progress);
            List<Block> blocks = new ArrayList<>();
            for (LogSource source : sources) {
                try {
                    blocks.addAll(BlockFinder.of(source, meter));
                } catch (IOException unreadable) {
                    // The audit has already reported a file that cannot be decompressed, but not one that has gone since.
                    if (!Files.exists(source.file().path())) {
                        throw unreadable;
                    }
                }
                meter.stopIfCancelled();
            }
            index = new Index(blocks, Masker.of(input));
        }
        return index;
    }

    /** The entry that a line belongs to; empty if the file has none up to there. */
    public Optional<MaskedLine> at(LogLine line, Progress progress) throws IOException {
        Index known = index(progress);
        Optional<Block> block = known.blocks().stream()
            .filter(one -> one.source().file().name().equals(line.file()) && one.firstLine() <= line.number())
            .reduce((earlier, later) -> later);
        TreeMap<Long, Block.Found> best = new TreeMap<>();
        if (block.isPresent()) {
            Meter meter = new Meter(block.get().length(), progress);
            block.get().read(found -> {
                if (found.position().line().number() <= line.number()) {
                    best.put(found.position().line().number(), found);
                    best.headMap(best.lastKey()).clear();
                }
            }, meter);
            meter.stopIfCancelled();
        }
        return best.values().stream().findFirst().map(found -> masked(found, known.masker()));
    }

    /** Up to a number of lines on each side of a position. If few lines pass the filter, this reads all files. */
    public Around around(LinePosition position, LineFilter filter, int count, Progress progress) throws IOException {
        Index known = index(progress);
        long time = position.time();
        List<Block> blocks = known.blocks().stream()
            .filter(block -> filter.source().map(block.source().name()::equals).orElse(true))
            .sorted(Comparator.comparingLong(block -> block.distanceTo(time))).toList();
        Meter meter = new Meter(blocks.stream().mapToLong(Block::length).sum(), progress);
        Predicate<Block.Found> passes = passes(filter, known.masker());
        TreeMap<LinePosition, Block.Found> earlier = new TreeMap<>(Comparator.reverseOrder());
        TreeMap<LinePosition, Block.Found> later = new TreeMap<>();
        for (Block block : blocks) {
            boolean mayBeEarlier = block.from() <= time && (earlier.size() < count || block.until() >= earlier.lastKey().time());
            boolean mayBeLater = block.until() >= time && (later.size() < count || block.from() <= later.lastKey().time());
            if (!mayBeEarlier && !mayBeLater) {
                continue;
            }
            if (block.cannotHave(filter.text())) {
                meter.test(block.length());
            } else {
                block.read(found -> offer(found, found.position().compareTo(position) < 0 ? earlier : later, count, passes),
                    meter);
            }
            meter.stopIfCancelled();
        }
        return new Around(earlier.descendingMap().values().stream().map(found -> masked(found, known.masker())).toList(),
            later.values().stream().map(found -> masked(found, known.masker())).toList());
    }

    private static void offer(Block.Found found, TreeMap<LinePosition, Block.Found> nearest, int count,
        Predicate<Block.Found> passes) {
        if (passes.test(found)) {
            Optional<Block.Found> twin = twinOf(found, nearest);
            if (twin.isPresent() && !found.source().isPreferredTo(twin.get().source())) {
                return;
            }
            twin.ifPresent(repeated -> nearest.remove(repeated.position()));
            nearest.put(found.position(), found);
            if (nearest.size() > count) {
                nearest.pollLastEntry();
            }
        }
    }

    /** The same entry of the same node in another file. The console output repeats server.log, and so can a second copy. */
    private static Optional<Block.Found> twinOf(Block.Found found, TreeMap<LinePosition, Block.Found> nearest) {
        Predicate<Block.Found> isThen = other -> other.position().time() == found.position().time();
        return Stream.of(nearest.headMap(found.position(), false).descendingMap(), nearest.tailMap(found.position(), false))
            .flatMap(side -> side.values().stream().takeWhile(isThen))
            .filter(other -> other.source() != found.source() && other.source().name().equals(found.source().name())
                && other.entry().message().equals(found.entry().message())).findFirst();
    }

    /** A search does not find what is masked, so that it cannot be used to guess a secret. */
    private static Predicate<Block.Found> passes(LineFilter filter, Masker masker) {
        String wanted = filter.text().toLowerCase(Locale.ROOT);
        Predicate<String> has = text -> text.toLowerCase(Locale.ROOT).contains(wanted);
        return found -> level(found.entry()).compareTo(filter.level()) >= 0 && (wanted.isEmpty()
            || texts(found.entry()).stream().anyMatch(has) && masker.masked(lines(found.entry())).stream().anyMatch(has));
    }

    private static LogLevel level(Entry entry) {
        return LogLevel.valueOf(entry.level().name());
    }

    /** The message, and what continues it. An element can hold several lines. */
    private static List<String> texts(Entry entry) {
        List<String> texts = new ArrayList<>(List.of(entry.message()));
        texts.addAll(entry.more());
        for (Thrown thrown : entry.thrown()) {
            String cause = thrown == entry.thrown().get(0) ? "" : "Caused by: ";
            texts.add(cause + thrown.type() + (thrown.message().isEmpty() ? "" : ": " + thrown.message()));
            texts.addAll(thrown.frames());
        }
        return texts;
    }

    /** At least one. The entry of an uncaught exception has no message of its own. */
    private static List<String> lines(Entry entry) {
        List<String> lines = texts(entry).stream().flatMap(String::lines).limit(1 + MOST_CONTINUED).toList();
        return lines.isEmpty() ? List.of("") : lines;
    }

    private static MaskedLine masked(Block.Found found, Masker masker) {
        Entry entry = found.entry();
        List<String> lines = masker.masked(lines(entry));
        return new MaskedLine(found.position().line(), found.source().writerOf(entry), found.time(), level(entry), lines.get(0),
            masker.logger(entry.logger()), lines.subList(1, lines.size()));
    }

    /** Counts the bytes that were read, and says whether to go on. */
    private static final class Meter implements LongPredicate {
        private final long total;
        private final Progress progress;
        private long read;

        Meter(long total, Progress progress) {
            this.total = total;
            this.progress = progress;
        }

        @Override
        public boolean test(long bytes) {
            read += bytes;
            progress.reached(Math.min(1, (double) read / Math.max(1, total)));
            return !progress.isCancelled();
        }

        void stopIfCancelled() {
            if (progress.isCancelled()) {
                throw new CancellationException();
            }
        }
    }
}
