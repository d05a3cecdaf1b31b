package kraftaudit.audit.facts;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import kraftaudit.audit.Pipe.Settings;
import kraftaudit.audit.facts.replicas.CapturedNodes;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.Hashes;
import kraftaudit.reader.capture.TransitDamage;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.directory.Reader;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.text.KnownWords;
import kraftaudit.reader.threads.SecondThread;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.lineage.Lineage;
import kraftaudit.replay.lineage.SortedCopies;
import kraftaudit.replay.textlog.lives.NodeFolders;
import kraftaudit.replay.textlog.lives.RecordedTimes;

/** Loads a capture: finds its files, reads them and replays them. Every command and the window use this. */
public final class CaptureLoader {
    /** In bytes. A smaller capture often has neither settings nor credentials. */
    private static final long LARGE = 64 << 20;

    private CaptureLoader() {
    }

    /**
     * Receives the progress of reading, from several threads. Both methods may throw a {@link CancellationException}. It ends
     * the work, and {@link CaptureLoader#load(Capture, Settings, Progress)} throws it too.
     */
    public interface Progress {
        /** Ignores the progress. */
        Progress NONE = new Progress() {
            @Override
            public void total(long bytes) {
            }

            @Override
            public void read(long bytes) {
            }
        };

        /** Called once, with the number of bytes to read. */
        void total(long bytes);

        /** Called with the number of further bytes that were read. */
        void read(long bytes);

        /** Called later, while the history of a cluster is examined: first with 0, last with 100. */
        default void examined(int percent) {
        }
    }

    /** Finds, reads and replays. */
    public static CaptureInput load(List<Path> paths, Settings settings) throws NothingFound {
        return load(CaptureFinder.find(paths), settings, Progress.NONE);
    }

    /** Reads and replays files that were found already, and reports its progress. */
    public static CaptureInput load(Capture capture, Settings settings, Progress progress) {
        return load(capture, settings, progress, false);
    }

    /**
     * Like {@link #load(Capture, Settings, Progress)}.
     *
     * @param hashes whether to compute the SHA-256 of every file seen, used or not, while reading it. Otherwise only the
     *               length and the modification time of used files are checked
     */
    public static CaptureInput load(Capture found, Settings settings, Progress progress, boolean hashes) {
        Capture capture = TransitDamage.setAside(found);
        long scanned = capture.directories().stream().flatMap(d -> d.files().stream())
            .filter(f -> Reader.SCANNED.contains(f.kind()))
            .mapToLong(CapturedFile::length).sum();
        Witnessed.Look look = Witnessed.look(capture, hashes);
        Optional<Hashes> taking = hashes ? Optional.of(new Hashes(look.regularFiles(), progress::read)) : Optional.empty();
        List<CapturedFile> textFiles = settings.readsTextLogs() ? capture.textLogs() : List.of();
        scanned += textFiles.stream().mapToLong(CapturedFile::length).sum();
        progress.total(scanned + (hashes ? look.regularFiles().stream().mapToLong(CapturedFile::length).sum() : 0));
        KafkaJars jars = KafkaJars.in(capture);
        CaptureScanner.Scanned read = new CaptureScanner(capture, settings, progress, taking).scan(jars);
        List<DirectoryScan> scans = read.scans();
        Profile reading = read.profile();
        if (scanned >= LARGE) {
            SecondThread.daemons("preload").newThread(CaptureLoader::prepareWalk).start();
        }
        RecordedTimes records = new RecordedTimes(textFiles.isEmpty() ? List.of() : scans);
        SortedCopies sorted = new SortedCopies(scans, reading, settings.options());
        List<CaptureHistory> replayed = CapturedNodes.withWholeNodes(sorted.present(), capture.others());
        SecondMachines second = textFiles.isEmpty() ? SecondMachines.NONE
            : SecondMachines.of(replayed, capture.others(), cluster -> sorted.lineageOf(cluster, TextLogs.NONE));
        NodeFolders folders = NodeFolders.of(scans, second::hold, second::configuredId);
        TextLogs textLogs = textFiles.isEmpty() ? TextLogs.NONE
            : TextLogReading.read(capture, scans, records, folders, read.schemas(), settings, progress::read);
        Witnessed files = look.again(taking, progress::read);
        progress.read(0);
        List<Lineage> lineages = replayed.stream()
            .map(cluster -> sorted.lineageOf(cluster, ClusterLogs.of(textLogs, replayed, cluster, second)))
            .toList();
        List<Analysis> analyses = Analysis.ofLineages(lineages, capture.others(), read.schemas(), read::profileOf,
            generation -> ClusterLogs.settings(generation.logs(), records.registrations().keySet()), progress::examined);
        List<CaptureHistory> clusters = analyses.stream().map(Analysis::cluster).toList();
        Profile profile = analyses.size() == 1 ? analyses.get(0).profile() : reading;
        return new CaptureInput(capture, clusters, profile, read.schemas(), files, analyses, textLogs, jars);
    }

    /** The replay leaves a processor idle, and the walk along the log would have to wait for these. It changes no result. */
    private static void prepareWalk() {
        KnownWords.ofKafka();
        Hashes.sha256(new byte[0]);
    }

    /** The settings with the definitions of the capture's jars, for commands that read the records themselves. */
    public static Settings withJars(Capture capture, Settings settings) {
        KafkaJars jars = KafkaJars.in(capture);
        if (jars.builds().isEmpty()) {
            return settings;
        }
        CaptureScanner.Scanned read = new CaptureScanner(capture, settings, Progress.NONE, Optional.empty()).scan(jars);
        return settings.withJarsOf(read.schemas(), read.profile());
    }
}
