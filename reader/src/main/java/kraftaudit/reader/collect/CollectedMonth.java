package kraftaudit.reader.collect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;

/**
 * A month of a collector in a capture.
 *
 * @param prefix of the names of its files in reports
 * @param list   the text of its seal
 */
record CollectedMonth(Path folder, String prefix, Journal journal, Optional<String> list, Optional<Seal> seal) {
    static List<CollectedMonth> in(Capture capture) throws IOException {
        Map<Path, String> prefixes = new LinkedHashMap<>();
        for (CapturedFile file : capture.others()) {
            String own = file.ownName();
            boolean isReadable = file.kind() != FileKind.UNREADABLE && Files.isReadable(file.path());
            if (own.equals(Journal.FILE) || own.equals(Seal.FILE) && isReadable) {
                prefixes.put(file.path().getParent(), file.name().substring(0, file.name().length() - own.length()));
            } else if (file.kind() == FileKind.FOREIGN && own.matches(Months.NAME) && Files.isDirectory(file.path())) {
                // A folder that has lost all its copies is listed as one entry.
                prefixes.put(file.path(), file.name() + "/");
            }
        }
        List<CollectedMonth> months = new ArrayList<>();
        for (Path folder : prefixes.keySet()) {
            Optional<String> list = Seal.textOf(folder.resolve(Seal.FILE));
            if (Files.exists(folder.resolve(Journal.FILE)) || list.filter(text -> text.startsWith(Seal.HEADER)).isPresent()) {
                months.add(new CollectedMonth(folder, prefixes.get(folder), Journal.read(folder), list,
                    list.flatMap(Seal::parse)));
            }
        }
        return months;
    }

    /** Empty if it is unsealed, and its folder was renamed. */
    Optional<YearMonth> month() {
        return seal.map(Seal::month).or(() -> Months.named(folder));
    }

    /** The earlier months whose hashes it has. */
    List<Seal.Link> links() {
        return Stream.concat(seal.flatMap(Seal::previous).stream(), journal.seals().stream()).distinct().toList();
    }

    /** This also holds if each month lies in an archive of its own. */
    boolean isOfSameCollector(CollectedMonth other) {
        return prefix.replaceAll(Months.NAME, "").equals(other.prefix.replaceAll(Months.NAME, ""));
    }

    boolean follows(CollectedMonth earlier) {
        return links().stream().filter(link -> earlier.month().equals(Optional.of(link.month())))
            .anyMatch(link -> earlier.list.map(Seal::hashOf).equals(Optional.of(link.sha256())));
    }

    /** The name in reports of a month beside this one. */
    String nameOf(YearMonth other) {
        return prefix.substring(0, prefix.lastIndexOf('/', prefix.length() - 2) + 1) + other;
    }

    /** The time that one of its copies or files is about. A first copy reaches back before its month. */
    Inventory.Span spanOf(String name) {
        Inventory.Span calendar = month().map(Inventory.Span::of).orElse(Inventory.Span.ALWAYS);
        Inventory.Span span = calendar;
        for (Journal.Copy copy : journal.copies()) {
            Inventory.Span records = Inventory.Span.at(copy.first()).with(Inventory.Span.at(copy.last()));
            boolean hasEnded = CollectedNotes.isExcerpt(copy.name()) || copy.is(Journal.Reason.DELETED);
            if (hasEnded && (name + "/").startsWith(copy.name() + "/")) {
                return records.with(Inventory.Span.at(copy.began()));
            }
            if (!copy.is(Journal.Reason.NEW_MONTH) && !CollectedNotes.isExcerpt(copy.name())) {
                span = span.with(records);
            }
        }
        // Without a record of how its copies began, the month can hold any earlier time.
        return journal.copies().isEmpty() ? new Inventory.Span(Long.MIN_VALUE, calendar.last()) : span;
    }
}
