package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Task;
import kraftaudit.audit.remedy.repair.AsCopied;
import kraftaudit.audit.remedy.repair.FixProgram;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.FolderName;
import kraftaudit.reader.node.PartitionFolder;
import kraftaudit.replay.plan.crash.ReplicaLog;
import kraftaudit.replay.plan.crash.Step;

/**
 * The edits of one log directory of a stopped node. The plan gives them to the repair program. The JSON of {@code partitions}
 * also has them as a block of shell, because programs rely on that field to run without the plan's folder.
 */
final class DiskCommands {
    private final BrokerCopy node;
    private final Disk disk;
    private final List<String> guards = new ArrayList<>();
    private final List<String> checks = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();
    private final List<String> edits = new ArrayList<>();
    private final List<Step> effects = new ArrayList<>();
    private Map<String, PartitionFolder> folders;
    private String newIdentity = "";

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

    /** Empty for anything but a partition folder, and for one that a running broker may have written to since. */
    private String shape(String name) {
        if (folders == null) {
            folders = disk.contents().folders().stream()
                .collect(Collectors.toMap(folder -> folder.file().ownName(), folder -> folder, (first, second) -> first));
        }
        PartitionFolder folder = folders.get(name);
        boolean isUnused = folder != null && Set.of(FolderName.Mark.STRAY, FolderName.Mark.DELETE).contains(folder.name().mark());
        return folder == null || node.changing() && !isUnused ? "" : AsCopied.folder(disk, folder).word();
    }

    private void changes(String name) {
        effects.add(new Step.Edit(node.id(), disk.label() + "/" + name));
    }

    DiskCommands moveOut(String name) {
        edits.add(Task.call("aside", name, shape(name)));
        changes(name);
        String into = "\"$keep\"/";
        if (name.contains("/")) {
            into += Quote.shell(name.substring(0, name.lastIndexOf('/'))) + "/";
            lines.add("run mkdir -p " + into);
        }
        lines.add("run mv " + here(name) + " " + into);
        return this;
    }

    /** The node may have taken records since it was copied, and the copy may lack some. Segments with bytes show both. */
    DiskCommands unlessUsed() {
        guards.add("[ -n \"${VERIFY:-}\" ] || must_be_unused");
        return this;
    }

    /** The folder may have taken messages since it was copied. */
    DiskCommands moveEmptyOut(String folder) {
        edits.add(Task.call("empty", folder));
        checks.add(Task.call("must_be_empty", folder));
        return moveOut(folder);
    }

    /** Kafka's own error tells people to delete one of two folders, so the other may be the last by now. */
    DiskCommands moveDoubleOut(String folder, Replica kept) {
        path(kept.disk().orElseThrow()).map(other -> other + "/" + kept.folderName())
            .ifPresent(other -> {
                edits.add(Task.call("present", other));
                checks.add("[ -d " + Quote.shell(other) + " ] || no " + Quote.shell(other + " is gone"));
            });
        return moveOut(folder);
    }

    DiskCommands checkLogStart(Replica renamed) {
        edits.add(Task.call("starts", renamed.partition(), renamed.log().start()));
        checks.add(Task.call("must_start_at", renamed.partition(), renamed.log().start()));
        return this;
    }

    private Optional<String> path(Disk of) {
        return node.node().path(of).filter(known -> known.startsWith("/"));
    }

    DiskCommands copyOut(String name) {
        edits.add(Task.call("copy", name, shape(name)));
        lines.add("run cp -Rp " + here(name) + " \"$keep\"/");
        return this;
    }

    DiskCommands moveIndexesOut(String folder) {
        edits.add(Task.call("indexes", folder));
        lines.add(Task.call("move_indexes", folder));
        return this;
    }

    DiskCommands rename(String from, String to) {
        edits.add(Task.call("rename", from, to, shape(from)));
        changes(from);
        changes(to);
        lines.add("[ ! -e " + here(to) + " ] || no " + Quote.shell(to + " exists"));
        lines.add("run mv " + here(from) + " " + here(to));
        return this;
    }

    /** The program replaces a file in one move, so it does not take the former one away first. */
    DiskCommands write(String name, List<String> content) {
        edits.removeIf(Task.call("aside", name, "")::equals);
        edits.add(Task.call("write", name, content.size()) + Task.call("", content.toArray()));
        changes(name);
        lines.add("run " + Task.call("write_file", Stream.concat(Stream.of(name), content.stream()).toArray()));
        return this;
    }

    /** Lets a second run, and the verification, find the directory by the meta.properties that it is given. */
    DiskCommands becoming(String clusterId, String directoryId) {
        newIdentity = Task.identity(node.node(), node.id(), clusterId, directoryId, disk);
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
        Task.Done done = new Task.Done(node.id(), "node" + node.id() + "-" + mark, false);
        String enter = Task.enter(node.node(), disk);
        List<String> pasted = Stream.of(List.of(enter, Task.call("begin", done.name()), "must_be_stopped"), guards, checks,
            List.of("open_keep"), lines, List.of(Task.call("note_done", done.name()))).flatMap(List::stream).toList();
        String change = Task.program(done.name(), node.node(), disk, "change \\\n    " + String.join(" \\\n    ", edits));
        List<String> all = Stream.of(List.of(enter + newIdentity), guards, List.of(change)).flatMap(List::stream).toList();
        return new Task(all).leaving(done).causing(effects).with(FixProgram.jar())
            .pastedAs(pasted);
    }
}
