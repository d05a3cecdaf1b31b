package kraftaudit.audit;

import java.nio.file.Path;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.Witnessed;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.directory.Reader;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.Replay;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.quorum.Loaded;
import kraftaudit.written.Batches;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.Control;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.WrittenLog;
import kraftaudit.written.WrittenVoter;

/**
 * A written capture: log directories by the name of their folder, what the user adds to the audit, and what happens to the
 * folder between listing its files and reading them. Directories can be changed (see {@link NodeDirectory}), so create a new
 * capture for each use.
 */
public record WrittenCapture(SortedMap<String, NodeDirectory> nodes, Profile profile, ReplayOptions options,
    Consumer<Path> meanwhile) {
    /** The cluster id of every {@link #node}. */
    public static final String ID = Loaded.ID;
    private static final AtomicInteger FOLDERS = new AtomicInteger();

    public WrittenCapture {
        nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
    }

    /** Directories node1, node2 and so on. */
    public static WrittenCapture of(NodeDirectory... directories) {
        SortedMap<String, NodeDirectory> nodes = new TreeMap<>();
        for (NodeDirectory directory : directories) {
            nodes.put("node" + (nodes.size() + 1), directory);
        }
        return of(nodes);
    }

    /** Directories by the names of their folders. */
    public static WrittenCapture of(Map<String, NodeDirectory> nodes) {
        return new WrittenCapture(new TreeMap<>(nodes), Auditing.DEFAULT, ReplayOptions.NONE, folder -> { });
    }

    /** Only node 1, with the log that these statements write and the zero checkpoint of {@link #zero}. */
    public static WrittenCapture one(String statements) {
        return of(node(WrittenLog.of(statements), 1, 1));
    }

    /** Nodes 1, 2 and 3 with the same log, whose last leader is {@code leader}. */
    static WrittenCapture three(String statements, int leader) {
        WrittenLog log = WrittenLog.of(statements);
        return of(node(log, 1, leader), node(log, 2, leader), node(log, 3, leader));
    }

    /** A node with its identity, a quorum-state in the last epoch of the log, and a zero checkpoint with voters 1 to 3. */
    public static NodeDirectory node(WrittenLog log, int id, int leader) {
        return log.node(ID, id, leader).checkpoint(0, 0, zero(1, 2, 3));
    }

    /** A zero checkpoint as Kafka 3.9 formats it, without metadata records. */
    public static byte[] zero(Integer... voters) {
        return Checkpoints.dynamic(0, WrittenLog.START - 1000, WrittenLog.START - 1000, WrittenVoter.of(List.of(voters)));
    }

    /** A node's directory, with batches appended to its only segment. */
    public static NodeDirectory appended(NodeDirectory node, byte[]... batches) {
        return node.file(Auditing.SEGMENT, Batches.join(node.bytes(Auditing.SEGMENT), Batches.join(batches)));
    }

    /** The statement for a voters record that the language of written logs has no words for. */
    public static String voters(WrittenVoter... voters) {
        return "control 6 " + HexFormat.of().formatHex(Control.voters(voters).value());
    }

    /** The statement for a metadata record that the language of written logs has no words for. */
    public static String record(byte[] value) {
        return "hex " + HexFormat.of().formatHex(value);
    }

    public WrittenCapture under(Profile other) {
        return new WrittenCapture(nodes, other, options, meanwhile);
    }

    public WrittenCapture with(ReplayOptions more) {
        return new WrittenCapture(nodes, profile, more, meanwhile);
    }

    /** Adds something that happens between listing the files and reading them. */
    public WrittenCapture whileRead(Consumer<Path> happens) {
        return new WrittenCapture(nodes, profile, options, happens);
    }

    /** Writes the directories to their own folder below {@code parent} and audits them. */
    public AuditReport audit(Path parent) throws NothingFound {
        Path folder = parent.resolve("capture" + FOLDERS.incrementAndGet());
        nodes.forEach((name, directory) -> directory.write(folder.resolve(name)));
        Capture capture = CaptureFinder.find(List.of(folder));
        meanwhile.accept(folder);
        CaptureInput input = new CaptureInput(capture, Replay.replay(Reader.read(capture, Schemas.builtIn(), profile, 1,
            Optional.empty(), Optional.empty()), profile,
            options), profile, Schemas.builtIn(), new Witnessed(List.of(), List.of(), List.of()));
        return Rules.check(capture.textLogs().isEmpty() ? input
            : CaptureLoader.load(capture, new Pipe.Settings(profile, Schemas.builtIn(), options, 1),
            CaptureLoader.Progress.NONE));
    }
}
