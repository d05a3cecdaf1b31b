package kraftaudit.reader.collect;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.reader.batch.BatchHeader;
import kraftaudit.reader.capture.FileNames;
import kraftaudit.reader.folder.SoundBatches;

/** Adds lines to the {@link Journal} of a month. A line is written after the files that it names. */
final class JournalWriter {
    private final Destination destination;

    JournalWriter(Destination destination) {
        this.destination = destination;
    }

    void began(Path copy, Journal.Reason reason, Instant now) throws IOException {
        Path month = monthOf(copy);
        LogListing log = LogListing.of(copy);
        Instant last = NewestRecord.in(log).map(NewestRecord::time).orElse(now);
        List<String> lines = new ArrayList<>();
        lines.add("copy " + Months.nameIn(month, copy) + " " + reason.word() + " " + firstTime(log).orElse(last) + " " + last);
        lines.addAll(lengths(copy, CollectedNotes.isExcerpt(copy.toString())));
        add(month, lines, now);
    }

    /** Nothing more will be added to this copy, or cut from it. */
    void ended(Path copy, Instant now) throws IOException {
        add(monthOf(copy), lengths(copy, true), now);
    }

    void missed(Path nextCopy, long firstOffset, long lastOffset, Instant now) throws IOException {
        add(monthOf(nextCopy), List.of("gap " + nextCopy.getParent().getFileName() + " " + firstOffset + " " + lastOffset), now);
    }

    /** @param positions where each of Kafka's files is first damaged */
    void damaged(Path copy, Map<Path, Long> positions, Instant now) throws IOException {
        add(monthOf(copy), positions.entrySet().stream().map(file -> "damage " + copy.getParent().getFileName() + " "
            + file.getKey().getFileName() + " " + file.getValue()).toList(), now);
    }

    /** Lists a copy that is gone, unless its journal has survived. Returns whether it had to. */
    boolean addDeleted(Path copy, Instant since, Instant now) throws IOException {
        Path month = monthOf(copy);
        String name = Months.nameIn(month, copy);
        if (Journal.read(month).copies().stream().anyMatch(listed -> listed.name().equals(name))) {
            return false;
        }
        add(month, List.of("copy " + name + " " + Journal.Reason.DELETED.word() + " " + since + " " + now), now);
        return true;
    }

    void sealed(Seal.Link seal, Instant now) throws IOException {
        add(destination.folder(destination.openMonth(now)), List.of("sealed " + seal.text()), now);
    }

    /** No month follows this one. */
    void closed(Path month, Instant now) throws IOException {
        if (!Journal.read(month).isLast()) {
            add(month, List.of("closed"), now);
        }
    }

    /** Records the copies in the month of this one that the journal does not have. */
    void addUnlisted(Path copy, Instant now) throws IOException {
        Path month = monthOf(copy);
        Set<String> listed = Journal.read(month).copies().stream().map(Journal.Copy::name).collect(Collectors.toSet());
        for (Path found : Months.copies(month)) {
            String name = Months.nameIn(month, found);
            if (!listed.contains(name) && Seal.canList(name) && Files.isDirectory(found.resolve(FileNames.METADATA_FOLDER))) {
                began(found, Journal.Reason.FOUND, now);
            }
        }
    }

    /** Records the text logs of a finished month, so that they are missed even if its seal is lost with them. */
    void addTextLogs(Path month, Instant now) throws IOException {
        Journal journal = Journal.read(month);
        List<String> lines = new ArrayList<>();
        for (Path file : Months.files(month)) {
            String name = Months.nameIn(month, file);
            if (file.getParent().endsWith("logs") && Seal.canList(name) && !name.contains(" ")
                && !journal.lengths().containsKey(name)) {
                lines.add("file " + name + " " + Files.size(file));
            }
        }
        // A month of release 0.3.0 has no journal, and is sealed as it is.
        if (!lines.isEmpty() && !journal.copies().isEmpty()) {
            add(month, lines, now);
        }
    }

    private static Path monthOf(Path copy) {
        return copy.getParent().getParent();
    }

    private static Optional<Instant> firstTime(LogListing log) throws IOException {
        if (log.segments().isEmpty()) {
            return Optional.empty();
        }
        long base = log.segments().firstKey();
        try (SoundBatches batches = new SoundBatches(log.segment(base), base)) {
            Optional<SoundBatches.Batch> first = batches.next();
            return first.isEmpty() ? Optional.empty() : Optional.of(NewestRecord.of(log.segment(base), first.get()).time());
        }
    }

    /** While a copy is followed, a truncation can take everything but the beginning of its first segment. */
    private static List<String> lengths(Path copy, boolean isFinished) throws IOException {
        LogListing log = LogListing.of(copy);
        List<String> lines = new ArrayList<>();
        for (Path file : Months.files(copy)) {
            String name = Months.nameIn(monthOf(copy), file);
            if (isFinished && Seal.canList(name) || log.checkpoints().containsValue(file)) {
                lines.add("file " + name + " " + Files.size(file));
            } else if (log.segments().values().stream().limit(1).anyMatch(file::equals)) {
                lines.add("file " + name + " " + Math.min(BatchHeader.LENGTH, Files.size(file)));
            }
        }
        return lines;
    }

    /** Replaces the file, so that a power cut cannot leave half a line. */
    private void add(Path month, List<String> lines, Instant now) throws IOException {
        StringBuilder text = new StringBuilder(Journal.text(month));
        lines.forEach(line -> text.append(now.truncatedTo(ChronoUnit.MILLIS)).append(' ').append(line).append('\n'));
        destination.record(month.resolve(Journal.FILE), text.toString().getBytes(StandardCharsets.ISO_8859_1));
    }
}
