package kraftaudit.audit.repair;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.advice.Attachment;
import kraftaudit.audit.advice.Task;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.replicas.BrokerCopy;
import kraftaudit.audit.replicas.Replica;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.PartitionFolder;
import kraftaudit.replay.crash.Repair;
import kraftaudit.replay.crash.Step;

/** The calls of the repair program for the steps of a repair, one for each log directory. */
final class RepairTasks {
    private final Analysis analysis;
    private final RestartModel model;

    RepairTasks(Analysis analysis, RestartModel model) {
        this.analysis = analysis;
        this.model = model;
    }

    /** The records that the controller which is furthest behind lacks, and then the batch. */
    Attachment patch(Repair repair) {
        BestLog best = model.best().orElseThrow();
        long from = repair.controllers().stream().mapToLong(best::agreedUpTo).min().orElseThrow();
        return Attachment.of("metadata", best.from(from), RepairRecords.after(best, repair.batch(), model, analysis));
    }

    /** @param step a {@link Step.Block} or a {@link Step.Install} */
    Task onController(Step step, Attachment patch) {
        BestLog best = model.best().orElseThrow();
        int node = step.node();
        long base = best.agreedUpTo(node);
        long lacking = best.from(base).stream().mapToLong(Attachment.Slice::length).sum();
        List<KeptLog.Part> segments = best.keptBy(node).segments();
        KeptLog.Part kept = segments.get(segments.size() - 1);
        CapturedFile last = best.copy(node).scan().keptSegments().stream().map(Scan::file).filter(file -> file.length() > 0)
            .reduce((earlier, later) -> later).orElseThrow();
        String arguments = Task.call("", patch.checksum(), patch.copiedLength() - lacking, base,
            kept.file().offset().orElseThrow(), kept.length(), last.offset().orElseThrow(), last.length());
        String command = (step instanceof Step.Block ? "block" : "install") + " \"$FIX\"/" + patch.name() + arguments;
        BrokerCopy copy = analysis.replicas().node(node).orElseThrow();
        Task.Done done = new Task.Done(node, "node" + node + "-metadata-" + patch.checksum());
        Task task = task(copy, copy.node().disks().get(0), done.name(), command).causing(List.of(step)).with(patch);
        return step instanceof Step.Block ? task : task.named(done);
    }

    /** @param rescues {@link Step.Save}s and {@link Step.Cut}s */
    List<Task> rescue(List<Step> rescues) {
        Map<Disk, List<Step>> byDisk = new LinkedHashMap<>();
        rescues.stream().sorted(Comparator.comparingInt(Step::node))
            .forEach(step -> byDisk.computeIfAbsent(folder(step).disk().orElseThrow(), disk -> new ArrayList<>()).add(step));
        List<Task> tasks = new ArrayList<>();
        byDisk.forEach((disk, steps) -> {
            BrokerCopy node = analysis.replicas().node(steps.get(0).node()).orElseThrow();
            String command = "rescue" + steps.stream().map(step -> " \\\n   " + words(step)).collect(Collectors.joining());
            String name = "node" + node.id() + "-" + Integer.toHexString((command + disk.id() + node.metadataEnd()).hashCode());
            Task task = task(node, disk, name, command).causing(steps);
            Task.Done done = new Task.Done(node.id(), name);
            tasks.add(analysis.recovery().isPresent() ? task.leaving(done) : task.named(done));
        });
        return tasks;
    }

    /** Checks that the replicas which the batch calls complete are still as they were copied. A cut has its own receipt. */
    List<Task> completeReplicas(Repair repair) {
        Set<Integer> down = Set.copyOf(model.cluster().down());
        Set<Replica> cut = repair.rescues().stream().filter(Step.Cut.class::isInstance).map(this::folder)
            .collect(Collectors.toCollection(() -> Collections.newSetFromMap(new IdentityHashMap<>())));
        Map<Disk, List<Replica>> byDisk = new LinkedHashMap<>();
        repair.batch().elections().forEach((partition, election) -> election.isr().stream().filter(down::contains)
            .flatMap(broker -> model.outlooks().get(partition).served(broker).stream())
            .filter(replica -> !cut.contains(replica) && replica.folder().orElseThrow().tail().isPresent())
            .forEach(replica -> byDisk.computeIfAbsent(replica.disk().orElseThrow(), disk -> new ArrayList<>()).add(replica)));
        List<Task> tasks = new ArrayList<>();
        byDisk.forEach((disk, replicas) -> {
            BrokerCopy node = analysis.replicas().node(replicas.get(0).broker()).orElseThrow();
            String command = "holds" + replicas.stream().map(replica -> {
                PartitionFolder.Tail tail = replica.folder().orElseThrow().tail().orElseThrow();
                return " \\\n   " + Task.call("", replica.folderName(), tail.base(), tail.length());
            }).collect(Collectors.joining());
            String name = "node" + node.id() + "-holds-" + Integer.toHexString((command + disk.id()).hashCode());
            tasks.add(task(node, disk, name, command).named(new Task.Done(node.id(), name)));
        });
        return tasks;
    }

    private Replica folder(Step step) {
        if (step instanceof Step.Cut cut) {
            return model.folder(cut.partition(), cut.node(), cut.folder());
        }
        Step.Save save = (Step.Save) step;
        return model.folder(save.partition(), save.node(), save.folder());
    }

    private String words(Step step) {
        Replica replica = folder(step);
        PartitionFolder.Tail tail = replica.folder().orElseThrow().tail().orElse(new PartitionFolder.Tail(0, 0));
        long from = step instanceof Step.Cut cut ? cut.from() : ((Step.Save) step).from();
        return Task.call("", step instanceof Step.Cut ? "cut" : "save", replica.folderName(), from, tail.base(), tail.length());
    }

    private static Task task(BrokerCopy node, Disk disk, String name, String command) {
        return new Task(List.of(Task.enter(node.node(), disk), Task.program(name, node.node(), disk, command)))
            .with(FixProgram.jar());
    }
}
