package kraftaudit.reader.collect;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;
import kraftaudit.reader.capture.Hashes;
import kraftaudit.reader.stored.StoredFiles;

/** Seals finished months, oldest first. A list appears in one step, so after a kill the hashing just begins again. */
final class Sealer {
    private static final String PROGRESS = "last-seal";
    /** A month can wait a day for a stopped node, and a daily run can come a day after that. */
    private static final Duration ON_TIME = Months.LONGEST_WAIT.plusDays(1);

    private final Destination destination;
    private final Consumer<Notice> notices;
    private final Map<Version, String> hashes = new HashMap<>();
    private Optional<Seal.Link> last;
    private boolean isRecorded = true;
    /** When the collector last ran, if no later month will follow. */
    private Optional<Instant> retired = Optional.empty();

    private record Version(Path file, long length, FileTime modified) {
    }

    /** The saved hash comes first, so that a list which somebody deletes or changes is not made again or accepted. */
    Sealer(Destination destination, Consumer<Notice> notices) throws IOException {
        this.destination = destination;
        this.notices = notices;
        last = lastSaved(destination.root());
        last.ifPresent(seal -> destination.closeUpTo(seal.month()));
        for (YearMonth month : destination.unsealedMonths()) {
            Seal.textOf(destination.folder(month).resolve(Seal.FILE)).filter(text -> text.startsWith(Seal.HEADER))
                .ifPresent(text -> close(month, text));
        }
    }

    /**
     * @param inUse  the oldest month to which something may still be added
     * @param budget after hashing this many bytes, it leaves the remaining files for the next round
     */
    void sealBefore(YearMonth inUse, long budget, Instant now) throws IOException {
        record(now);
        long left = budget;
        for (YearMonth month : destination.unsealedMonths().headSet(inUse)) {
            Path folder = destination.folder(month);
            if (Files.exists(folder.resolve(Seal.FILE))) {
                throw new FileSystemException(folder.resolve(Seal.FILE).toString(), null,
                    "the collector did not write this file; rename it, so that the month can be sealed");
            }
            if (hashes.isEmpty()) {
                new JournalWriter(destination).addTextLogs(folder, now);
            }
            List<Seal.Entry> entries = new ArrayList<>();
            for (Path file : Months.files(folder).stream().filter(any -> Seal.canList(Months.nameIn(folder, any))).toList()) {
                Version version = new Version(file, Files.size(file), Files.getLastModifiedTime(file));
                if (!hashes.containsKey(version)) {
                    if (left <= 0) {
                        return;
                    }
                    hashes.put(version, Hashes.sha256(file, bytes -> { }));
                    left -= version.length();
                }
                entries.add(new Seal.Entry(Months.nameIn(folder, file), version.length(), hashes.get(version)));
            }
            if (!entries.isEmpty()) {
                write(month, entries, now);
            }
        }
    }

    /** Also seals the month in use. Its journal says that it is the last one, so that no reader misses the next. */
    void sealAll(Instant now) throws IOException {
        NavigableSet<YearMonth> open = destination.unsealedMonths();
        retired = Optional.of(FolderStatus.lastRound(destination.root()).orElse(Instant.EPOCH));
        if (!open.isEmpty()) {
            new JournalWriter(destination).closed(destination.folder(open.last()), now);
            sealBefore(open.last().plusMonths(1), Long.MAX_VALUE, now);
        }
    }

    static Optional<Seal.Link> lastSaved(Path root) throws IOException {
        Path progress = root.resolve(StoredFiles.COLLECTOR_WORK_FOLDER).resolve(PROGRESS);
        return Seal.Link.parse(Destination.properties(progress).getProperty("seal", ""));
    }

    private void write(YearMonth month, List<Seal.Entry> entries, Instant now) throws IOException {
        Path folder = destination.folder(month);
        Instant finished = retired.filter(Months.end(month)::isAfter).orElse(Months.end(month));
        boolean isLate = now.isAfter(finished.plus(ON_TIME)) || !Files.exists(folder.resolve(Journal.FILE));
        String text = new Seal(month, now.truncatedTo(ChronoUnit.SECONDS), isLate, last, entries).text();
        destination.replace(folder.resolve(Seal.FILE), text.getBytes(StandardCharsets.ISO_8859_1), Optional.empty());
        hashes.clear();
        close(month, text);
        record(now);
    }

    private void close(YearMonth month, String list) {
        destination.closeUpTo(month);
        last = Optional.of(new Seal.Link(month, Seal.hashOf(list)));
        isRecorded = false;
    }

    private void record(Instant now) throws IOException {
        if (!isRecorded) {
            if (retired.isEmpty()) {
                new JournalWriter(destination).sealed(last.orElseThrow(), now);
            }
            Properties progress = new Properties();
            progress.setProperty("seal", last.orElseThrow().text());
            destination.save(PROGRESS, progress);
            isRecorded = true;
            announce();
        }
    }

    /** Reports the hash of the newest list, for the operator to keep elsewhere. */
    void announce() {
        last.ifPresent(seal -> notices.accept(new Notice(Notice.Kind.EVENT, seal.month() + " is sealed. Keep this line on "
            + "another machine: " + seal.sha256() + "  " + destination.folder(seal.month()).resolve(Seal.FILE))));
    }
}
