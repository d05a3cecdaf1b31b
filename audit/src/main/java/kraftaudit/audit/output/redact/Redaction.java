package kraftaudit.audit.output.redact;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.KafkaJars;
import kraftaudit.audit.output.OutputFolder;
import kraftaudit.audit.output.OutputRefused;
import kraftaudit.audit.print.Json;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.capture.FileNames;
import kraftaudit.reader.capture.Hashes;
import kraftaudit.reader.capture.LogDirectory;
import kraftaudit.reader.capture.TransitDamage;
import kraftaudit.reader.collect.RedactedCopy;
import kraftaudit.reader.collect.RedactedMonths;
import kraftaudit.reader.directory.Reader;
import kraftaudit.reader.identity.IdentityFiles;
import kraftaudit.reader.identity.MetaProperties;
import kraftaudit.reader.node.VerifiedListing;
import kraftaudit.reader.record.KafkaJar;
import kraftaudit.reader.stored.RedactionMarks;
import kraftaudit.reader.text.KnownWords;

/** One run of {@code redact}. Values are numbered in the order of the files, so the same input gets the same placeholders. */
public final class Redaction {
    private static final String LISTING = "kraft-audit-partitions.txt";
    private static final String LEFT_OUT = "kraft-audit redact left out the content of this ";

    private final Capture capture;
    private final List<CapturedFile> files;
    private final Pipe.Settings settings;
    private final boolean withTextLogs;
    private final OutputFolder folder;
    private final CaptureLoader.Progress progress;
    private final Copy copy;
    private final Set<String> clusterIds;
    private final Removals removals;
    private final RedactedMonths months;
    private final Summary summary;
    private final KnownWords words = KnownWords.ofKafka();
    private final Set<String> marks = new LinkedHashSet<>();

    private Redaction(Capture found, Pipe.Settings settings, boolean withTextLogs, OutputFolder folder,
        CaptureLoader.Progress progress)
            throws IOException {
        capture = readable(TransitDamage.setAside(found));
        files = capture.files();
        this.settings = settings;
        this.withTextLogs = withTextLogs;
        this.folder = folder;
        this.progress = progress;
        // If the PATH is the folder of a metadata log, the copy has such a folder too.
        boolean isBare = files.stream().anyMatch(file -> Reader.SCANNED.contains(file.kind()) && !file.name().contains("/")
            && file.path().getParent().endsWith(FileNames.METADATA_FOLDER));
        copy = new Copy(folder, isBare && capture.directories().size() == 1 ? FileNames.METADATA_FOLDER + "/" : "");
        clusterIds = all(FileKind.META_PROPERTIES::equals).stream()
            .flatMap(file -> IdentityFiles.metaProperties(file).value().flatMap(MetaProperties::clusterId).stream())
            .collect(Collectors.toSet());
        removals = new Removals(clusterIds);
        months = new RedactedMonths(capture);
        summary = new Summary(removals, months);
        summary.unwantedLogs = withTextLogs ? 0 : capture.textLogs().size();
        summary.lacksTextLogs = summary.unwantedLogs > 0;
        summary.hasSettings = !all(FileKind.SERVER_SETTINGS::equals).isEmpty();
    }

    /** Writes the copy. The caller commits the folder. */
    public static Summary write(Capture capture, Pipe.Settings settings, boolean withTextLogs, OutputFolder folder,
            CaptureLoader.Progress progress, Judgement.Judge judge) throws IOException, OutputRefused, RedactionRefused {
        if (RedactedCopy.is(capture)) {
            throw new RedactionRefused("these files are a redacted copy already; give the original");
        }
        try (VerdictGuard guard = new VerdictGuard(capture, settings, judge)) {
            return new Redaction(capture, settings, withTextLogs, folder, progress).run(guard);
        }
    }

    private static Capture readable(Capture capture) {
        return new Capture(capture.directories().stream().map(one -> new LogDirectory(one.label(), readable(one.files())))
            .toList(), readable(capture.others()));
    }

    private static List<CapturedFile> readable(List<CapturedFile> files) {
        return files.stream().map(file -> file.length() == 0 || file.kind() == FileKind.FOREIGN || Files.isReadable(file.path())
            ? file : new CapturedFile(file.path(), file.name(), FileKind.UNREADABLE, 0, "permission denied")).toList();
    }

    private Summary run(VerdictGuard guard) throws IOException, OutputRefused, RedactionRefused {
        // Each is read, and its copy is read back.
        progress.total(2 * all(kind -> Reader.SCANNED.contains(kind) || kind == FileKind.TEXT_LOG && withTextLogs).stream()
            .mapToLong(CapturedFile::length).sum());
        // If the run is killed, what it leaves behind must pass neither for the original nor for a whole copy.
        marks.add(RedactionMarks.SUMMARY);
        copy.addAtTop(RedactionMarks.SUMMARY, Summary.head(RedactionMarks.BEING_WRITTEN));
        mark(RedactionMarks.BEING_WRITTEN);
        boolean copiesTextLogs = withTextLogs && !capture.textLogs().isEmpty();
        if (copiesTextLogs || summary.mayHaveLostEvidence()) {
            guard.begin();
        }
        copyMetadataLogs();
        new SettingsCopies(copy, removals).copyAll(capture, files, clusterIds).forEach(words::add);
        listPartitionFolders();
        for (CapturedFile file : files) {
            standIn(file);
        }
        // The notes of collect come last, because they have the lengths of the other files.
        for (CapturedFile file : all(SmallFiles::copies).stream()
                .sorted(Comparator.comparing(one -> one.kind() == FileKind.COPY_NOTES)).toList()) {
            SmallFiles.copy(file, copy);
        }
        if (copiesTextLogs) {
            guard.namesBesideRecords().forEach(words::add);
        }
        Placeholders.OfRun editing = Placeholders.OfRun.of(words, removals);
        Map<String, CapturedFile> logs = copyTextLogs(new TextLogCopy(copy, editing));
        FinalSearch search = new FinalSearch(folder.unfinished(), removals, summary.alsoNames, progress::read);
        Set<String> searched = new TreeSet<>(copy.names());
        searched.removeAll(marks);
        List<String> withValues = Stream.concat(search.logsWithValues(List.copyOf(searched), logs.keySet(), words).stream(),
            logs.keySet().stream().filter(name -> removals.hasPhraseFrom(logs.get(name).name()))).distinct().sorted().toList();
        if (!withValues.isEmpty()) {
            new TextLogCopy(copy, editing.alsoHiding(search.hidden()))
                .copyAll(withValues.stream().map(logs::get).toList(), settings.threads(), bytes -> { });
            search.requireAbsent(withValues);
        }
        String firstLine = firstLine();
        mark(firstLine);
        months.writeTo(copy);
        if (summary.mayHaveLostEvidence()) {
            summary.notShown = guard.notShown(folder.unfinished(), summary.lacksTextLogs);
        }
        if (summary.notShown.lacksResults()) {
            copy.addAtTop(RedactionMarks.ORIGINAL, search.withoutValues(Json.write(summary.notShown.stored())));
        }
        copy.addAtTop(RedactionMarks.SUMMARY, summary.note(firstLine, search));
        search.requireAbsentFromOwn(copy.names().stream().filter(name -> !searched.contains(name)).toList());
        return summary;
    }

    private List<CapturedFile> all(Predicate<FileKind> kinds) {
        return files.stream().filter(file -> kinds.test(file.kind())).toList();
    }

    private void copyMetadataLogs() throws IOException, OutputRefused {
        Pipe.Settings read = CaptureLoader.withJars(capture, settings);
        BatchFiles batches = new BatchFiles(new RecordRedactor(read.schemas(), read.profile(), clusterIds, removals, words),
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
            case KAFKA_JAR -> copyDefinitions(file);
            case SERVER_SETTINGS -> {
                if (copy.copyOf(file.path()).isEmpty()) {
                    summary.leftOut.add(file.name());
                }
            }
            default -> { }
        }
    }

    /** The rest of a jar could hold anything. */
    private void copyDefinitions(CapturedFile jar) throws IOException, OutputRefused {
        try {
            KafkaJar definitions = KafkaJars.read(jar);
            copy.write(jar, (out, positions) -> definitions.writeExcerpt(out));
        } catch (KafkaJar.Unusable _) {
            leaveOut(jar, true);
        }
    }

    private void leaveOut(CapturedFile file, boolean keepsName) throws IOException, OutputRefused {
        boolean isArchive = file.isOpenedArchive() && files.stream().anyMatch(one -> one.name().startsWith(file.name() + "/"));
        if (isArchive || file.isUnfinishedOutput() || months.replaces(file.path()) || copy.has(file.name())) {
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

    /** Returns the originals by the names of their copies. */
    private Map<String, CapturedFile> copyTextLogs(TextLogCopy copier) throws IOException, OutputRefused {
        List<CapturedFile> wanted = new ArrayList<>();
        for (CapturedFile log : withTextLogs ? capture.textLogs() : List.<CapturedFile>of()) {
            if (TextLogCopy.onlyQuotesLog(log)) {
                summary.lacksTextLogs = true;
                summary.leftOut.add(log.name());
            } else {
                wanted.add(log);
            }
        }
        Map<String, CapturedFile> logs = new HashMap<>();
        for (TextLogCopy.Copied log : copier.copyAll(wanted, settings.threads(), progress::read)) {
            log.name().ifPresent(name -> logs.put(name, log.original()));
            summary.copiedLogs.add(log.original().name());
            if (log.lacksOtherText()) {
                summary.filesWithOtherText.add(log.original().name());
            }
        }
        return logs;
    }

    /** Its hash only covers what the summary shows, and tells runs apart. */
    private String firstLine() {
        String places = removals.tallies().stream().map(one -> one.getKey() + one.getValue().firstPlace + one.getValue().values)
            .collect(Collectors.joining("\n"));
        return RedactionMarks.FIRST_WORDS + Hashes.sha256(places.getBytes(StandardCharsets.UTF_8)).substring(0, 12);
    }

    /** Writes the note of each log directory. */
    private void mark(String firstLine) throws OutputRefused, IOException {
        List<String> notes = capture.directories().stream().flatMap(directory -> directory.files().stream())
            .filter(file -> file.kind().used()).map(file -> copy.inFolder(parent(file) + RedactionMarks.NOTE)).distinct()
            .toList();
        marks.addAll(notes);
        for (String name : notes) {
            copy.addAtTop(name, Summary.head(firstLine));
        }
    }
}
