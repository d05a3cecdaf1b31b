package kraftaudit.audit.redact;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.files.OutputFolder;
import kraftaudit.audit.files.OutputRefused;
import kraftaudit.audit.loglines.ValueFinder;
import kraftaudit.audit.redact.Removals.Removed;
import kraftaudit.reader.Hashes;
import kraftaudit.reader.Reader;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.capture.FileNames;
import kraftaudit.reader.capture.LogDirectory;
import kraftaudit.reader.capture.TransitDamage;
import kraftaudit.reader.collect.RedactedCopy;
import kraftaudit.reader.collect.RedactedMonths;
import kraftaudit.reader.identity.IdentityFiles;
import kraftaudit.reader.identity.MetaProperties;
import kraftaudit.reader.node.VerifiedListing;
import kraftaudit.reader.stored.RedactionMarks;

/** One run of {@code redact}. It copies one file after the other, so that the same input gets the same placeholders. */
public final class Redaction {
    private static final String LISTING = "kraft-audit-partitions.txt";
    private static final String LEFT_OUT = "kraft-audit redact left out the content of this ";

    private final Capture capture;
    private final List<CapturedFile> files;
    private final Pipe.Settings settings;
    private final boolean withTextLogs;
    private final OutputFolder folder;
    private final Pipe.Progress progress;
    private final Copy copy;
    private final Removals removals = new Removals();
    private final RedactedMonths months;
    private final Summary summary;

    private Redaction(Capture found, Pipe.Settings settings, boolean withTextLogs, OutputFolder folder, Pipe.Progress progress)
            throws IOException {
        capture = readable(TransitDamage.setAside(found));
        files = Stream.concat(capture.directories().stream().flatMap(one -> one.files().stream()), capture.others().stream())
            .toList();
        this.settings = settings;
        this.withTextLogs = withTextLogs;
        this.folder = folder;
        this.progress = progress;
        // If the PATH is the folder of a metadata log, the copy has such a folder too.
        boolean isBare = files.stream().anyMatch(file -> Reader.SCANNED.contains(file.kind()) && !file.name().contains("/")
            && file.path().getParent().endsWith(FileNames.METADATA_FOLDER));
        copy = new Copy(folder, isBare && capture.directories().size() == 1 ? FileNames.METADATA_FOLDER + "/" : "");
        months = new RedactedMonths(capture);
        summary = new Summary(removals, months, withTextLogs);
    }

    /** Writes the copy. The caller commits the folder. */
    public static Summary write(Capture capture, Pipe.Settings settings, boolean withTextLogs, OutputFolder folder,
            Pipe.Progress progress) throws IOException, OutputRefused, RedactionRefused {
        if (RedactedCopy.is(capture)) {
            throw new RedactionRefused("these files are a redacted copy already; give the original");
        }
        return new Redaction(capture, settings, withTextLogs, folder, progress).run(capture);
    }

    private static Capture readable(Capture capture) {
        return new Capture(capture.directories().stream().map(one -> new LogDirectory(one.label(), readable(one.files())))
            .toList(), readable(capture.others()));
    }

    private static List<CapturedFile> readable(List<CapturedFile> files) {
        return files.stream().map(file -> file.length() == 0 || file.kind() == FileKind.FOREIGN || Files.isReadable(file.path())
            ? file : new CapturedFile(file.path(), file.name(), FileKind.UNREADABLE, 0, "permission denied")).toList();
    }

    private Summary run(Capture original) throws IOException, OutputRefused, RedactionRefused {
        // Each is read, and its copy is read back.
        progress.total(2 * all(kind -> Reader.SCANNED.contains(kind) || kind == FileKind.TEXT_LOG && withTextLogs).stream()
            .mapToLong(CapturedFile::length).sum());
        Set<String> clusterIds = all(FileKind.META_PROPERTIES::equals).stream()
            .flatMap(file -> IdentityFiles.metaProperties(file).value().flatMap(MetaProperties::clusterId).stream())
            .collect(Collectors.toSet());
        copyMetadataLogs(clusterIds);
        SettingsCopies settingsFiles = new SettingsCopies(copy, removals);
        settingsFiles.copyAll(capture, files, clusterIds);
        listPartitionFolders();
        for (CapturedFile file : files) {
            standIn(file);
        }
        // The notes of collect come last, because they have the lengths of the other files.
        for (CapturedFile file : all(SmallFiles::copies).stream()
                .sorted(Comparator.comparing(one -> one.kind() == FileKind.COPY_NOTES)).toList()) {
            SmallFiles.copy(file, copy);
        }
        Map<String, String> placeholders = searchKeptParts();
        copyTextLogs(new LineMasker.Values(new ValueFinder(placeholders.keySet()), placeholders, settingsFiles.dumpLines()));
        int searched = copy.names().size();
        String firstLine = markLogDirectories();
        months.writeTo(copy);
        if (summary.mayHaveLostEvidence()) {
            summary.notShown.addAll(VerdictGuard.notShown(original, folder.unfinished(), settings,
                !withTextLogs && summary.textLogs > 0));
        }
        folder.write(RedactionMarks.SUMMARY, summary.note(firstLine));
        // Our own sentences have words such as "secret", which can be a weak password too.
        requireAbsent(Stream.concat(copy.names().stream().skip(searched), Stream.of(RedactionMarks.SUMMARY)).toList(),
            placeholders.keySet().stream().filter(value -> removals.spellings().get(value).isStrong()).toList(), "");
        return summary;
    }

    private List<CapturedFile> all(Predicate<FileKind> kinds) {
        return files.stream().filter(file -> kinds.test(file.kind())).toList();
    }

    private void copyMetadataLogs(Set<String> clusterIds) throws IOException, OutputRefused {
        BatchFiles batches = new BatchFiles(new RecordRedactor(settings.schemas(), settings.profile(), clusterIds, removals),
            progress::read);
        for (CapturedFile file : all(Reader.SCANNED::contains)) {
            copy.write(file, (out, positions) -> batches.copy(file, out, positions));
        }
        summary.damagedRegions = batches.damagedRegions();
        for (CapturedFile index : all(kind -> kind == FileKind.OFFSET_INDEX || kind == FileKind.TIME_INDEX)) {
            Indexes.copy(index, batches, copy);
        }
    }

    private void listPartitionFolders() throws IOException, OutputRefused {
        Map<String, List<CapturedFile>> byDirectory = all(FileKind.TOPIC_DIRECTORY::equals).stream()
            .collect(Collectors.groupingBy(Redaction::parent));
        Set<String> ofBrokers = all(kind -> kind == FileKind.META_PROPERTIES || kind == FileKind.BROKER_CHECKPOINT
            || kind == FileKind.BOOTSTRAP_CHECKPOINT).stream().map(Redaction::parent).collect(Collectors.toSet());
        for (Map.Entry<String, List<CapturedFile>> directory : byDirectory.entrySet()) {
            List<CapturedFile> folders = directory.getValue();
            summary.partitionFolders += folders.size();
            if (ofBrokers.contains(directory.getKey()) || copy.has(directory.getKey() + FileNames.METADATA_FOLDER)) {
                copy.add(directory.getKey() + LISTING, VerifiedListing.ofCopy(folders.get(0).path().getParent(),
                    folders.stream().map(CapturedFile::path).collect(Collectors.toSet())));
            }
        }
    }

    private static String parent(CapturedFile file) {
        return file.name().substring(0, file.name().lastIndexOf('/') + 1);
    }

    /** Some files matter by their name alone, and what could not be read has to stay visible. */
    private void standIn(CapturedFile file) throws IOException, OutputRefused {
        switch (file.kind()) {
            case UNREADABLE, SYMBOLIC_LINK -> {
                String name = file.name() + (file.kind() == FileKind.UNREADABLE ? RedactionMarks.UNREAD : RedactionMarks.LINK);
                if (!copy.has(name)) {
                    copy.add(name, file.note());
                    summary.unread.add(file.name());
                }
            }
            case LOCK, PRODUCER_SNAPSHOT, TRANSACTION_INDEX, CHECKPOINT_PART, DELETED, TEMPORARY, ALMOST -> leaveOut(file, true);
            // The notes of collect list every file in this folder.
            case FOREIGN -> leaveOut(file, file.note().isEmpty() && parent(file).endsWith(FileNames.METADATA_FOLDER + "/"));
            case SERVER_SETTINGS -> {
                if (copy.copyOf(file.path()).isEmpty()) {
                    summary.leftOut.add(file.name());
                }
            }
            default -> { }
        }
    }

    private void leaveOut(CapturedFile file, boolean keepsName) throws IOException, OutputRefused {
        boolean isArchive = file.note().startsWith("archive") && files.stream().anyMatch(one -> one.name().startsWith(file.name()
            + "/"));
        if (isArchive || months.replaces(file.path()) || copy.has(file.name())) {
            return;
        }
        if (file.isEmptyFolder()) {
            copy.addEmptyFolder(file.name());
        } else if (Files.isDirectory(file.path(), LinkOption.NOFOLLOW_LINKS)) {
            copy.add(file.name() + "/left-out.txt", LEFT_OUT + "folder\n");
            summary.leftOut.add(file.name());
        } else if (keepsName && Files.isRegularFile(file.path(), LinkOption.NOFOLLOW_LINKS)) {
            // The name keeps two files from becoming equal.
            byte[] text = (file.length() == 0 ? "" : LEFT_OUT + "file: " + file.ownName() + "\n")
                .getBytes(StandardCharsets.UTF_8);
            copy.write(file, (out, positions) -> out.write(text));
        }
        if (file.length() > 0 && file.kind() != FileKind.PRODUCER_SNAPSHOT) {
            summary.leftOut.add(file.name());
        }
    }

    /**
     * Searches everything but the text logs. A removed value that is found there is also a name, which the answers need. Masking
     * it in the text logs would hide nothing, and would show which name it is.
     *
     * @return the placeholders of the other values
     */
    private Map<String, String> searchKeptParts() throws RedactionRefused {
        Map<String, Removed> spellings = removals.spellings();
        Map<String, String> found = LeakSearch.in(folder.unfinished(), copy.names(), spellings.keySet(), progress::read);
        Map<String, String> placeholders = new HashMap<>();
        for (Map.Entry<String, Removed> spelling : spellings.entrySet()) {
            Removed removed = spelling.getValue();
            String file = found.get(spelling.getKey());
            if (file == null) {
                placeholders.put(spelling.getKey(), removed.placeholder());
            } else if (removed.isStrong()) {
                throw new RedactionRefused(words(removed) + " also occurs in " + file + ", in a name or a setting that the copy "
                    + "has to keep; nothing was written");
            } else if (removed.subject().kind() == Removals.Kind.PASSWORD) {
                summary.alsoNames.add(words(removed) + " is also a name or an ordinary word in " + file + ", so the copy still "
                    + "has it there and in text logs. Change it, and do not pass this warning on.");
            }
        }
        return placeholders;
    }

    private static String words(Removed removed) {
        return "the secret of " + removed.subject().name() + " (" + removed.place() + ")";
    }

    private void copyTextLogs(LineMasker.Values values) throws IOException, OutputRefused, RedactionRefused {
        int others = copy.names().size();
        summary.textLogs = capture.textLogs().size();
        for (CapturedFile log : withTextLogs ? capture.textLogs() : List.<CapturedFile>of()) {
            summary.maskedLines += TextLogCopy.copy(log, values, copy, progress::read);
        }
        requireAbsent(copy.names().stream().skip(others).toList(), values.placeholders().keySet(), ". Use --without-text-logs");
    }

    private void requireAbsent(List<String> names, Collection<String> spellings, String advice) throws RedactionRefused {
        Optional<Map.Entry<String, String>> leak = LeakSearch.in(folder.unfinished(), names, spellings, progress::read).entrySet()
            .stream().findFirst();
        if (leak.isPresent()) {
            throw new RedactionRefused(words(removals.spellings().get(leak.get().getKey())) + " would remain in "
                + leak.get().getValue() + ", so nothing was written" + advice);
        }
    }

    /** Returns the first line of the notes. Its hash only covers what the summary shows, and tells runs apart. */
    private String markLogDirectories() throws OutputRefused {
        String places = removals.tallies().stream().map(one -> one.getKey() + one.getValue().firstPlace + one.getValue().values)
            .collect(Collectors.joining("\n"));
        String firstLine = RedactionMarks.FIRST_WORDS + Hashes.sha256(places.getBytes(StandardCharsets.UTF_8)).substring(0, 12);
        for (LogDirectory directory : capture.directories()) {
            for (String place : directory.files().stream().filter(file -> file.kind().used()).map(Redaction::parent).distinct()
                    .toList()) {
                if (!copy.has(place + RedactionMarks.NOTE)) {
                    copy.add(place + RedactionMarks.NOTE, firstLine + "\n" + RedactedCopy.NOTICE
                        + "\nNever start Kafka on these files.\n");
                }
            }
        }
        return firstLine;
    }
}
