package kraftaudit.replay.quorum;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.Decompressed;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.directory.Reader;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.NodeCopies;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.Replayed;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.lineage.Generation;
import kraftaudit.replay.lineage.Lineage;
import kraftaudit.replay.lineage.SortedCopies;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.textlog.LogZones;
import kraftaudit.replay.textlog.lives.LogScanner;
import kraftaudit.replay.textlog.lives.NodeFolders;
import kraftaudit.replay.textlog.lives.NodeLogs;
import kraftaudit.replay.textlog.lives.RecordedTimes;
import kraftaudit.replay.textlog.lives.ScannedFile;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.Samples;

/**
 * Puts the evidence of one cluster together from its files, for the tests of the core. The product's loader also sorts the text
 * logs and settings of several clusters, and of second machines with one node id. {@code SmallLoaderTest} compares the two.
 */
public final class Loaded {
    /** The cluster id of written nodes. */
    public static final String ID = "kRaftAuditSampleClust0";

    private Loaded() {
    }

    public static QuorumEvidence from(Path capture) {
        return from(List.of(capture), ReplayOptions.NONE);
    }

    public static QuorumEvidence from(List<Path> paths, ReplayOptions options) {
        Capture capture = find(paths);
        Profile profile = Replayed.profile();
        List<DirectoryScan> scans = Reader.read(capture, Schemas.builtIn(), profile, 1, Optional.empty(), Optional.empty());
        SortedCopies sorted = new SortedCopies(scans, profile, options);
        TextLogs logs = capture.textLogs().isEmpty() ? TextLogs.NONE
            : NodeLogs.of(capture.textLogs().stream().map(Loaded::scan).toList(), LogZones.NONE, new RecordedTimes(scans),
                NodeFolders.of(scans), List.of());
        Lineage lineage = sorted.lineageOf(sorted.present().getFirst(), logs);
        Generation present = lineage.present();
        Map<Integer, ServerSettings> settings = new TreeMap<>();
        present.logs().nodes()
            .forEach(log -> log.nodeId().ifPresent(id -> log.settings().ifPresent(own -> settings.put(id, own))));
        NodeCopies.of(scans, capture.others()).nodes()
            .forEach(node -> node.settings().ifPresent(own -> settings.put(node.id(), own)));
        return new QuorumEvidence(present.history(), lineage, List.of(), present.logs(), settings, profile);
    }

    /** A sample, or some of its nodes. */
    public static QuorumEvidence sample(ReplayOptions options, String sample, String... nodes) {
        Path folder = Samples.folder(sample);
        return from(nodes.length == 0 ? List.of(folder) : Stream.of(nodes).map(folder::resolve).toList(), options);
    }

    /** @param nodes by the names of their folders, which are written to a new folder below {@code parent} */
    public static QuorumEvidence written(ReplayOptions options, Path parent, Map<String, NodeDirectory> nodes) {
        try {
            Path folder = Files.createTempDirectory(parent, "capture");
            nodes.forEach((name, node) -> node.write(folder.resolve(name)));
            return from(List.of(folder), options);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static Capture find(List<Path> paths) {
        try {
            return CaptureFinder.find(paths);
        } catch (NothingFound nothing) {
            throw new AssertionError(nothing);
        }
    }

    private static ScannedFile scan(CapturedFile file) {
        try (InputStream in = Decompressed.of(Files.newInputStream(file.path()))) {
            return LogScanner.scan(file.name(), in, 1);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
