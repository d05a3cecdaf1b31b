package kraftaudit.reader.collect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.Hashes;
import kraftaudit.reader.stored.RedactionMarks;

/**
 * Verifies the collected months of a capture, and writes journals and seals for their redacted copy. These have no length or hash
 * of the original, and show the same faults: a file that was missing, shorter or changed is listed so that it still is.
 */
public final class RedactedMonths {
    /** Stands for the hash of something that the copy does not have. */
    private static final String NO_HASH = "0".repeat(64);
    private static final String TIME = "[0-9T:.Z+-]{10,40}";
    private static final Pattern UNCHANGED = Pattern.compile(TIME + " (?:closed|gap \\S+ [0-9]+ [0-9]+|copy \\S+ [a-z-]+ " + TIME
        + " " + TIME + ")");
    private static final Pattern WITH_VALUE = Pattern.compile("(" + TIME + " (file|sealed|damage) (\\S+)(?: \\S+)?) (\\w+)");

    private final List<CollectedMonth> months;
    private final List<Inventory.Fault> faults;
    /** Read before the files are copied, because a collector may still add to both. */
    private final Map<Path, String> journals = new HashMap<>();
    /** The hash of each new seal, by the hash of the original. */
    private final Map<String, String> newHashes = new HashMap<>();

    /** The redacted copy, which has everything but the journals and seals. */
    public interface Target<E extends Exception> {
        /** Empty if the file was left out or does not exist. */
        Optional<Path> copyOf(Path original);

        /** What a length that was noted for the original becomes. It exceeds the copy if and only if it exceeded the original. */
        long length(Path original, long noted);

        void write(Path original, String name, String text) throws E, IOException;
    }

    /** Hashes every sealed file. */
    public RedactedMonths(Capture capture) throws IOException {
        months = CollectedMonth.in(capture).stream()
            .sorted(Comparator.comparing(month -> month.month().orElse(YearMonth.of(9999, 12)))).toList();
        for (CollectedMonth month : months) {
            journals.put(month.folder(), Journal.text(month.folder()));
        }
        faults = new Inventory(capture, List.of(), Map.of()).faults();
    }

    public boolean isEmpty() {
        return months.isEmpty();
    }

    public long seals() {
        return months.stream().filter(month -> month.seal().isPresent()).count();
    }

    public List<Inventory.Fault> faults() {
        return faults;
    }

    /** Whether {@link #writeTo} replaces this file. */
    public boolean replaces(Path file) {
        return (file.endsWith(Journal.FILE) || file.endsWith(Seal.FILE))
            && months.stream().anyMatch(month -> month.folder().equals(file.getParent()));
    }

    /** The oldest month comes first, because the next one has the hash of its seal. */
    public <E extends Exception> void writeTo(Target<E> target) throws E, IOException {
        for (CollectedMonth month : months) {
            Path journal = month.folder().resolve(Journal.FILE);
            if (Files.isRegularFile(journal, LinkOption.NOFOLLOW_LINKS)) {
                target.write(journal, month.prefix() + Journal.FILE, journal(month, target));
            }
            if (month.list().isPresent()) {
                String seal = month.seal().isPresent() ? seal(month, month.seal().get(), target) : Seal.HEADER + "# damaged\n";
                target.write(month.folder().resolve(Seal.FILE), month.prefix() + Seal.FILE, seal);
                newHashes.put(Seal.hashOf(month.list().get()), Seal.hashOf(seal));
            }
        }
    }

    private String journal(CollectedMonth month, Target<?> target) {
        StringBuilder text = new StringBuilder();
        for (String line : journals.get(month.folder()).lines().toList()) {
            Matcher parts = WITH_VALUE.matcher(line);
            if (UNCHANGED.matcher(line).matches()) {
                text.append(line).append('\n');
            } else if (parts.matches()) {
                newValue(month, parts, target).ifPresent(value -> text.append(parts.group(1) + " " + value + "\n"));
            }
        }
        return text + (month.journal().isDamaged() ? "damaged\n" : "");
    }

    /** Empty if the line is left out. */
    private Optional<String> newValue(CollectedMonth month, Matcher line, Target<?> target) {
        String name = line.group(3);
        String value = line.group(4);
        if (line.group(2).equals("sealed")) {
            return Optional.of(newHashes.getOrDefault(value, NO_HASH));
        }
        if (line.group(2).equals("damage")) {
            return Optional.of("0");
        }
        if (!Seal.canList(name) || !value.matches("[0-9]{1,18}") || isLeftOut(month, name, target)) {
            return Optional.empty();
        }
        return Optional.of(Long.toString(target.length(month.folder().resolve(name), Long.parseLong(value))));
    }

    private String seal(CollectedMonth month, Seal original, Target<?> target) throws IOException {
        List<Seal.Entry> entries = new ArrayList<>();
        List<Path> notes = new ArrayList<>();
        for (Seal.Entry entry : original.files()) {
            Path file = month.folder().resolve(entry.name());
            Optional<Path> copy = target.copyOf(file);
            Optional<Inventory.Kind> fault = faultOf(month, entry.name());
            if (copy.isPresent() && fault.isEmpty()) {
                entries.add(entry(entry.name(), copy.get()));
            } else if (copy.isPresent() && fault.get() == Inventory.Kind.CHANGED) {
                // A file that is longer than its entry counts as changed even if no hash is compared.
                entries.add(new Seal.Entry(entry.name(), Math.max(0, Files.size(copy.get()) - 1), NO_HASH));
            } else if (!isLeftOut(month, entry.name(), target)) {
                entries.add(new Seal.Entry(entry.name(), target.length(file, entry.length()), NO_HASH));
            }
            Optional<Path> note = copy.map(path -> path.resolveSibling(RedactionMarks.NOTE)).filter(Files::exists);
            if (note.isPresent() && !notes.contains(note.get())) {
                notes.add(note.get());
                entries.add(entry(entry.name(), note.get()));
            }
        }
        Optional<Seal.Link> previous = original.previous()
            .map(link -> new Seal.Link(link.month(), newHashes.getOrDefault(link.sha256(), NO_HASH)));
        return new Seal(original.month(), original.made(), original.isLate(), previous, entries).text()
            + "# kraft-audit redact wrote this list for a redacted copy, after it had verified the original\n";
    }

    /** @param beside the name in the month of any file in the same folder */
    private static Seal.Entry entry(String beside, Path file) throws IOException {
        String name = beside.substring(0, beside.lastIndexOf('/') + 1) + file.getFileName();
        return new Seal.Entry(name, Files.size(file), Hashes.sha256(file, bytes -> { }));
    }

    /** Whether the original is intact, and the copy leaves it out on purpose. */
    private boolean isLeftOut(CollectedMonth month, String name, Target<?> target) {
        Path file = month.folder().resolve(name);
        return target.copyOf(file).isEmpty() && faultOf(month, name).isEmpty() && Files.isRegularFile(file);
    }

    private Optional<Inventory.Kind> faultOf(CollectedMonth month, String name) {
        return faults.stream().filter(fault -> fault.name().equals(month.prefix() + name)).map(Inventory.Fault::kind).findFirst();
    }
}
