package kraftaudit.audit.remedy.repair;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.audit.remedy.Attachment;
import kraftaudit.audit.remedy.Task;
import kraftaudit.audit.remedy.fix.Content;
import kraftaudit.audit.remedy.fix.MetadataRepair;
import kraftaudit.audit.remedy.repair.RepairSteps.OnController;
import kraftaudit.reader.folder.SegmentHeaders;
import kraftaudit.reader.node.Disk;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Partition;
import kraftaudit.replay.plan.crash.Repair;
import kraftaudit.replay.plan.crash.Step;

/** The calls of the repair program for the steps of a repair, one for each log directory. */
record RepairTasks(Analysis analysis, RestartModel model) implements RepairSteps.Calls {
    private static final Content NO_SEGMENT = new Content(SegmentHeaders.name(0, ".log"), 0, 0);
    /** With the longest names, their entries just fit into 1 MiB of arguments. A much longer command also crashes dash. */
    private static final int PARTITIONS_IN_CALL = 2000;

    @Override
    public List<OnController> onControllers(Repair repair) {
        List<OnController> tasks = new ArrayList<>();
        if (!repair.controllers().isEmpty()) {
            BestLog best = model.best().orElseThrow();
            long from = repair.controllers().stream().mapToLong(best::agreedUpTo).min().orElseThrow();
            ByteBuffer added = RepairRecords.after(best, repair, model, analysis);
            Attachment patch = Attachment.of("metadata", best.from(from), added);
            int highestEpoch = RepairRecords.addsRecords(best, repair) ? RepairRecords.epoch(analysis) - 1 : seenEpoch();
            for (int node : repair.controllers()) {
                long base = best.agreedUpTo(node);
                Attachment own = Attachment.of("", best.from(base), added);
                Content segment = new Content(SegmentHeaders.name(base, ".log"), own.copiedLength() + added.remaining(),
                    Long.parseLong(own.checksum(), 16));
                OnController calls = calls(repair, node, "\"$FIX\"/" + patch.name(), segment, base, highestEpoch);
                tasks.add(new OnController(calls.install().with(patch), calls.release()));
            }
        }
        for (int node : repair.cleared()) {
            boolean overtaken = model.cluster().nodes().get(node).trace() == ClusterAtEnd.Trace.OVERTAKEN;
            long end = overtaken ? Traces.startOfRepairs(log(node)) : Long.MAX_VALUE;
            tasks.add(calls(repair, node, MetadataRepair.NO_RECORDS, NO_SEGMENT, end, seenEpoch()));
        }
        return tasks;
    }

    private int seenEpoch() {
        return SeenLimits.of(analysis.cluster().copies()).epoch();
    }

    private CopyHistory log(int node) {
        return BrokerCopy.history(analysis.replicas().node(node).orElseThrow().node(), analysis.cluster()).orElseThrow();
    }

    /** @param end the node's own records stay up to this offset */
    private OnController calls(Repair repair, int node, String records, Content added, long end, int highestEpoch) {
        List<Content> planned = AsCopied.log(log(node));
        Stream<Content> staying = end == Long.MAX_VALUE ? planned.stream().filter(Content::isSegment)
            : BestLog.upTo(log(node), end).segments().stream().map(part -> AsCopied.start(part.file(), part.length()));
        Content kept = staying.max(Comparator.comparing(Content::name)).orElse(NO_SEGMENT);
        String arguments = " " + records + Task.call("", added.word(), kept.word(), highestEpoch)
            + Task.call("", planned.stream().map(Content::word).toArray());
        BrokerCopy copy = analysis.replicas().node(node).orElseThrow();
        Disk disk = copy.node().disks().get(0);
        String name = name(copy, disk, "metadata-", arguments);
        return new OnController(task(copy, disk, name, "install" + arguments).withReceipt(node, name)
            .causing(repair.onController(node)),
            task(copy, disk, name, "release" + arguments).causing(List.of(new Step.Release(node))));
    }

    /** Another plan, or the same one for later copies, has other names, so that its receipts do not count for this one. */
    private String name(BrokerCopy node, Disk disk, String subject, String command) {
        return "node" + node.id() + "-" + subject
            + Integer.toHexString((command + disk.id() + analysis.last().offset() + node.metadataEnd()).hashCode());
    }

    @Override
    public List<Task> rescue(List<Step> rescues) {
        record Call(Disk disk, int number) {
        }

        Map<Disk, Map<String, Integer>> places = new HashMap<>();
        Map<Call, List<Step.Rescue>> byCall = new LinkedHashMap<>();
        for (Step.Rescue step : rescues.stream().map(Step.Rescue.class::cast).sorted(Comparator.comparingInt(Step::node))
            .toList()) {
            Disk disk = folder(step).disk().orElseThrow();
            Map<String, Integer> onDisk = places.computeIfAbsent(disk, any -> new HashMap<>());
            int place = onDisk.computeIfAbsent(folder(step).folderName(), any -> onDisk.size());
            byCall.computeIfAbsent(new Call(disk, place / PARTITIONS_IN_CALL), any -> new ArrayList<>()).add(step);
        }
        List<Task> tasks = new ArrayList<>();
        byCall.forEach((call, steps) -> {
            Disk disk = call.disk();
            BrokerCopy node = analysis.replicas().node(steps.get(0).node()).orElseThrow();
            String command = "rescue" + steps.stream().map(step -> " \\\n   " + words(step)).collect(Collectors.joining());
            String name = name(node, disk, "", command);
            Task task = task(node, disk, name, command).causing(List.copyOf(steps)).withReceipt(node.id(), name);
            tasks.add(analysis.recovery().isPresent() ? task.leaving(task.done().orElseThrow()) : task);
        });
        return tasks;
    }

    /** An empty disk that nobody has formatted has nothing by which the script could find it. */
    @Override
    public List<Task> replicas(Repair repair, List<Step> edits) {
        List<Task> tasks = new ArrayList<>();
        for (int id : model.cluster().down()) {
            List<String> examined = model.cluster().partitions().stream().filter(partition -> partition.replicas().stream()
                .anyMatch(replica -> replica.broker() == id && replica.log().isPresent())).map(Partition::name).toList();
            List<Step> own = Stream.concat(edits.stream(), repair.rescues().stream()).filter(step -> step.node() == id).toList();
            analysis.replicas().node(id).filter(any -> !examined.isEmpty()).ifPresent(node -> node.node().disks().stream()
                .filter(disk -> disk.meta().isPresent() || !disk.contents().folders().isEmpty())
                .forEach(disk -> {
                    CopiedDisk copied = new CopiedDisk(disk, own);
                    for (int from = 0; from < examined.size(); from += PARTITIONS_IN_CALL) {
                        List<String> some = examined.subList(from, Math.min(from + PARTITIONS_IN_CALL, examined.size()));
                        tasks.add(holds(node, disk, copied.entries(some, repair.batch().elections().keySet())));
                    }
                }));
        }
        return tasks;
    }

    private Task holds(BrokerCopy node, Disk disk, List<String> entries) {
        String command = "holds" + entries.stream().map(entry -> " \\\n    " + entry).collect(Collectors.joining());
        String name = name(node, disk, "holds-", command);
        return task(node, disk, name, command).withReceipt(node.id(), name);
    }

    private static String shape(Replica replica) {
        return AsCopied.folder(replica.disk().orElseThrow(), replica.folder().orElseThrow()).word();
    }

    private Replica folder(Step.Rescue step) {
        return model.folder(step.partition(), step.node(), step.folder());
    }

    private String words(Step.Rescue step) {
        Replica replica = folder(step);
        String verb = switch (step) {
            case Step.Cut _ -> "cut";
            case Step.Save _ -> "save";
        };
        return Task.call("", verb, replica.folderName(), step.from(), shape(replica));
    }

    private static Task task(BrokerCopy node, Disk disk, String name, String command) {
        return new Task(List.of(Task.enter(node.node(), disk), Task.program(name, node.node(), disk, command)))
            .with(FixProgram.jar());
    }
}
