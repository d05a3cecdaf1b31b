package kraftaudit.reader.collect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.YearMonth;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.Hashes;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.stored.StoredFiles;

/** Compares the collected months of a capture with their journals and seals. */
public final class Inventory {
    private final Map<Path, Optional<String>> hashes;
    private final List<CollectedMonth> months;
    /** The folders that were given with the collector's own files, and so are no selection of months. */
    private final Set<Path> wholeFolders;
    private final Map<String, Fault> faults = new LinkedHashMap<>();
    /** The files in sealed months that their seals do not list, by name. */
    private final Map<String, Span> added = new TreeMap<>();

    public enum Kind {
        COPY_GONE, FILE_GONE, SHORTER, CHANGED, UNREADABLE,
        /** A journal or a seal cannot be parsed. */
        DAMAGED,
        /** A month is gone, although an earlier one of its collector, or the same time from another collector, is there. */
        MONTH_GONE
    }

    /** In milliseconds since 1970. Both ends are inclusive. */
    public record Span(long first, long last) {
        static final Span ALWAYS = new Span(Long.MIN_VALUE, Long.MAX_VALUE);

        static Span of(YearMonth month) {
            return new Span(Months.start(month).toEpochMilli(), Months.end(month).toEpochMilli() - 1);
        }

        static Span at(Instant time) {
            return new Span(time.toEpochMilli(), time.toEpochMilli());
        }

        boolean overlaps(long from, long until) {
            return first <= until && from <= last;
        }

        Span with(Span other) {
            return new Span(Math.min(first, other.first), Math.max(last, other.last));
        }
    }

    /**
     * @param shownBy the name of the file that says what should be there
     * @param span    the time for which the evidence is incomplete
     */
    public record Fault(Kind kind, String name, String shownBy, Span span) {
    }

    /** @param known the hashes that were computed while the capture was read; the other sealed files are hashed now */
    public Inventory(Capture capture, List<DirectoryScan> copies, Map<Path, String> known) throws IOException {
        months = CollectedMonth.in(capture);
        hashes = months.stream().flatMap(month -> month.seal().stream().flatMap(seal -> seal.files().stream())
                .map(entry -> month.folder().resolve(entry.name()))).distinct().toList().parallelStream()
            .collect(Collectors.toConcurrentMap(file -> file, file -> Optional.ofNullable(known.get(file)).or(() -> hash(file))));
        wholeFolders = capture.others().stream().map(CapturedFile::path)
            .filter(path -> path.endsWith(StoredFiles.COLLECTOR_WORK_FOLDER)).map(Path::getParent).collect(Collectors.toSet());
        for (CollectedMonth month : months) {
            compareJournal(month);
            compareSeal(month);
            findAdded(month);
            compareChain(month);
        }
        for (DirectoryScan copy : copies) {
            requireJournal(copy);
        }
        months.forEach(this::requireSuccessor);
    }

    public List<Fault> faults() {
        return List.copyOf(faults.values());
    }

    /** The seals of the months that overlap a time. */
    public List<Seal> seals(long from, long until) {
        return months.stream().flatMap(month -> month.seal().stream())
            .filter(seal -> Span.of(seal.month()).overlaps(from, until)).toList();
    }

    /** The files that were put into the months of a time after those were sealed. */
    public List<String> added(long from, long until) {
        return added.keySet().stream().filter(name -> added.get(name).overlaps(from, until)).toList();
    }

    /** The months that ended within a time and have a journal, but no seal. */
    public List<String> unsealed(long from, long until) {
        return months.stream().filter(month -> month.list().isEmpty()).flatMap(month -> month.month()
            .filter(own -> from <= Span.of(own).last() && Span.of(own).last() <= until).map(month::nameOf).stream()).toList();
    }

    private boolean isGiven(YearMonth wanted) {
        return months.stream().anyMatch(month -> month.month().equals(Optional.of(wanted)));
    }

    private Stream<YearMonth> monthsBeside(CollectedMonth month) {
        return months.stream().filter(month::isOfSameCollector).flatMap(other -> other.month().stream());
    }

    /**
     * Unless its collector was retired, a month is only sealed once a later one has begun. That one may only be left out on
     * purpose, for all collectors.
     */
    private void requireSuccessor(CollectedMonth month) {
        Optional<YearMonth> sealed = month.seal().map(Seal::month);
        if (sealed.isEmpty() || month.journal().isLast() || months.stream().anyMatch(other -> other.follows(month))
                || monthsBeside(month).anyMatch(sealed.get()::isBefore)) {
            return;
        }
        YearMonth next = sealed.get().plusMonths(1);
        boolean hasLostJournal = faults.containsKey(month.nameOf(next) + "/" + Journal.FILE);
        if ((isGiven(next) || wholeFolders.contains(month.folder().getParent())) && !hasLostJournal) {
            add(new Fault(Kind.MONTH_GONE, month.nameOf(next), month.prefix() + Seal.FILE, Span.of(next)));
        }
    }

    /** Whether a file is a journal, which grows while its collector runs. */
    public static boolean isJournal(CapturedFile file) {
        return file.ownName().equals(Journal.FILE);
    }

    private void compareJournal(CollectedMonth month) throws IOException {
        Journal journal = month.journal();
        if (journal.isDamaged()) {
            add(Kind.DAMAGED, month, Journal.FILE, Journal.FILE);
        }
        for (Journal.Copy copy : journal.copies()) {
            if (!isThere(month, copy.name())) {
                add(Kind.COPY_GONE, month, copy.name(), Journal.FILE);
            }
        }
        for (Map.Entry<String, Long> file : journal.lengths().entrySet()) {
            hasAtLeast(month, file.getKey(), file.getValue(), Journal.FILE);
        }
    }

    private void compareSeal(CollectedMonth month) throws IOException {
        if (month.list().isPresent() && month.seal().isEmpty()) {
            add(Kind.DAMAGED, month, Seal.FILE, Seal.FILE);
        }
        for (Seal.Entry entry : month.seal().map(Seal::files).orElse(List.of())) {
            Optional<String> hash = hashes.get(month.folder().resolve(entry.name()));
            if (hasAtLeast(month, entry.name(), entry.length(), Seal.FILE) && !hash.equals(Optional.of(entry.sha256()))) {
                add(hash.isEmpty() ? Kind.UNREADABLE : Kind.CHANGED, month, entry.name(), Seal.FILE);
            }
        }
    }

    private void findAdded(CollectedMonth month) throws IOException {
        if (month.seal().isEmpty()) {
            return;
        }
        Set<String> listed = month.seal().get().files().stream().map(Seal.Entry::name).collect(Collectors.toSet());
        for (Path file : Months.files(month.folder())) {
            String name = Months.nameIn(month.folder(), file);
            if (!listed.contains(name) && !name.equals(Seal.FILE)) {
                added.put(month.prefix() + name, month.spanOf(name));
            }
        }
    }

    private static Optional<String> hash(Path file) {
        try {
            return Files.isRegularFile(file) ? Optional.of(Hashes.sha256(file, bytes -> { })) : Optional.empty();
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /** The oldest months may be deleted, but only for all collectors. A lost change can show in the folder of just one. */
    private void compareChain(CollectedMonth month) {
        Map<YearMonth, CollectedMonth> siblings = new TreeMap<>();
        months.stream().filter(other -> Objects.equals(other.folder().getParent(), month.folder().getParent()))
            .forEach(other -> Months.named(other.folder()).ifPresent(name -> siblings.put(name, other)));
        for (Seal.Link link : month.links()) {
            String shownBy = month.prefix() + (month.journal().seals().contains(link) ? Journal.FILE : Seal.FILE);
            CollectedMonth earlier = siblings.get(link.month());
            if (earlier != null && !earlier.list().map(Seal::hashOf).equals(Optional.of(link.sha256()))) {
                Kind kind = earlier.list().isEmpty() ? Kind.FILE_GONE : Kind.CHANGED;
                add(new Fault(kind, earlier.prefix() + Seal.FILE, shownBy, earlier.spanOf(Seal.FILE)));
            } else if (earlier == null && monthsBeside(month).noneMatch(link.month()::equals) && months.stream()
                .flatMap(other -> other.month().stream()).anyMatch(other -> !other.isAfter(link.month()))) {
                long first = monthsBeside(month).filter(link.month()::isAfter).mapToLong(other -> Span.of(other).last() + 1).max()
                    .orElse(Long.MIN_VALUE);
                Span hole = new Span(first, Span.of(link.month()).last());
                add(new Fault(Kind.MONTH_GONE, month.nameOf(link.month()), shownBy, hole));
            }
        }
    }

    /** Every collector that notes a copy's newest record also keeps a journal. */
    private void requireJournal(DirectoryScan copy) throws IOException {
        if (CollectedNotes.newestRecord(copy).isEmpty()) {
            return;
        }
        CapturedFile notes = copy.copyNotes().orElseThrow().file();
        Path folder = notes.path().resolve("../../..").normalize();
        Optional<YearMonth> month = Months.named(folder);
        String inMonth = Months.nameIn(folder, notes.path());
        if (month.isPresent() && notes.name().endsWith(inMonth) && folder.resolve(Journal.FILE).toFile().length() == 0) {
            String prefix = notes.name().substring(0, notes.name().length() - inMonth.length());
            add(new Fault(Kind.FILE_GONE, prefix + Journal.FILE, notes.name(),
                new Span(Long.MIN_VALUE, Span.of(month.get()).last())));
        }
    }

    /** Records a fault if not. Some ways of copying leave out an empty file, which loses nothing. */
    private boolean hasAtLeast(CollectedMonth month, String name, long length, String list) throws IOException {
        Path file = month.folder().resolve(name);
        boolean isThere = isThere(month, name) && Files.isRegularFile(file);
        if (isThere && Files.size(file) >= length) {
            return true;
        }
        String copy = Stream.of(name.split("/")).limit(2).collect(Collectors.joining("/"));
        if (length > 0 && !faults.containsKey(month.prefix() + copy)) {
            add(isThere ? Kind.SHORTER : Kind.FILE_GONE, month, name, list);
        }
        return false;
    }

    /** What lies behind a symbolic link is not read, so it does not count. */
    private static boolean isThere(CollectedMonth month, String name) throws IOException {
        Path file = month.folder().resolve(name);
        return Files.exists(file) && file.toRealPath().equals(month.folder().toRealPath().resolve(name));
    }

    private void add(Kind kind, CollectedMonth month, String name, String list) {
        add(new Fault(kind, month.prefix() + name, month.prefix() + list, month.spanOf(name)));
    }

    private void add(Fault fault) {
        faults.putIfAbsent(fault.name(), fault);
    }
}
