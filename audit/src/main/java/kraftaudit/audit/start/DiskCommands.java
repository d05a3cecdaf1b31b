package kraftaudit.audit.start;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.advice.Task;
import kraftaudit.audit.quote.Quote;
import kraftaudit.audit.replicas.BrokerCopy;
import kraftaudit.audit.replicas.Replica;
import kraftaudit.reader.node.Disk;
import kraftaudit.replay.crash.ReplicaLog;
import kraftaudit.replay.crash.Step;

/**
 * The task for one log directory of a stopped node. It checks that it is the directory that was copied, and does nothing a second
 * time. What it replaces goes to a new folder in {@code $OLD}.
 */
final class DiskCommands {
    private final BrokerCopy node;
    private final Disk disk;
    private final List<String> checks = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();
    private final List<Step> effects = new ArrayList<>();

    DiskCommands(BrokerCopy node, Disk disk) {
        this.node = node;
        this.disk = disk;
    }

    /** One action, with a task for each log directory that some replicas lie in. */
    static Action forEach(Action.Type type, BrokerCopy node, List<Replica> replicas, String words,
        BiConsumer<DiskCommands, Replica> how) {
        Map<Disk, DiskCommands> byDisk = new LinkedHashMap<>();
        replicas.forEach(replica -> how.accept(byDisk.computeIfAbsent(replica.disk().orElseThrow(),
            disk -> new DiskCommands(node, disk)), replica));
        return new Action(type, List.of(node.id()), words + ".", List.of(),
            byDisk.values().stream().map(DiskCommands::task).toList());
    }

    private static String here(String name) {
        return Quote.shell("./" + name);
    }

    DiskCommands moveOut(String name) {
        String into = "\"$keep\"/";
        if (name.contains("/")) {
            into += Quote.shell(name.substring(0, name.lastIndexOf('/'))) + "/";
            lines.add("run mkdir -p " + into);
        }
        lines.add("run mv " + here(name) + " " + into);
        return this;
    }

    /** The folder may have taken messages since it was copied. */
    DiskCommands moveEmptyOut(String folder) {
        checks.add(Task.call("must_be_empty", folder));
        return moveOut(folder);
    }

    /** Kafka's own error tells people to delete one of two folders, so the other may be the last by now. */
    DiskCommands moveDoubleOut(String folder, Replica kept) {
        path(kept.disk().orElseThrow()).map(other -> other + "/" + kept.folderName())
            .ifPresent(other -> checks.add("[ -d " + Quote.shell(other) + " ] || no " + Quote.shell(other + " is gone")));
        return moveOut(folder);
    }

    DiskCommands checkLogStart(Replica renamed) {
        checks.add(Task.call("must_start_at", renamed.partition(), renamed.log().start()));
        return this;
    }

    private Optional<String> path(Disk of) {
        return node.node().path(of).filter(known -> known.startsWith("/"));
    }

    DiskCommands copyOut(String name) {
        lines.add("run cp -Rp " + here(name) + " \"$keep\"/");
        return this;
    }

    DiskCommands moveIndexesOut(String folder) {
        lines.add(Task.call("move_indexes", folder));
        return this;
    }

    DiskCommands rename(String from, String to) {
        lines.add("[ ! -e " + here(to) + " ] || no " + Quote.shell(to + " exists"));
        lines.add("run mv " + here(from) + " " + here(to));
        return this;
    }

    /** Writes a file that does not exist. */
    DiskCommands write(String name, List<String> content) {
        lines.add("run " + Task.call("write_file", Stream.concat(Stream.of(name), content.stream()).toArray()));
        return this;
    }

    /** Tells the gate that the broker loads this folder for its partition afterwards. */
    DiskCommands serving(Optional<ReplicaLog> log, String partition) {
        log.ifPresent(known -> effects.add(new Step.Serve(node.id(), partition, known)));
        return this;
    }

    /** @param words a sentence without its full stop */
    Action repair(String words) {
        return Action.of(Action.Type.REPAIR_FILES, List.of(node.id()), words + ".").with(task());
    }

    Task task() {
        String mark = Integer.toHexString((String.join("\n", lines) + Task.enter(node.node(), disk) + node.metadataEnd())
            .hashCode());
        Task.Done done = new Task.Done(node.id(), "node" + node.id() + "-" + mark);
        List<String> all = new ArrayList<>(List.of(Task.enter(node.node(), disk), Task.call("begin", done.name()),
            "must_be_stopped"));
        all.addAll(checks);
        all.add("open_keep");
        all.addAll(lines);
        all.add("finish");
        return new Task(all, Optional.of(done), effects, List.of());
    }
}
