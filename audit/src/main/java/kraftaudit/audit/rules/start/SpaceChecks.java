package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.DiskUsage;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.disk.Disks;
import kraftaudit.audit.facts.disk.Usage;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.audit.facts.replicas.Why;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.space.Account;
import kraftaudit.reader.space.DirectoryFiles;
import kraftaudit.reader.space.FileSystemSpace;
import kraftaudit.replay.plan.crash.Liveness;

/** D01: a node needs free space to start, and halts when it runs out. */
final class SpaceChecks {
    static final RuleId RULE = RuleId.D01;
    /** File systems refuse writes somewhat before their last block is used. */
    private static final long NO_ROOM_TO_START = 64 << 10;
    private static final long NO_ROOM_TO_WORK = 1 << 20;
    private static final int NEARLY_FULL_PERCENT = 90;
    private static final String ENLARGE = "Enlarge the volume, or move other programs' files off it. Never delete segments by "
        + "hand, especially in __cluster_metadata-0.";
    private static final Action LOOK = Action.of(Type.FOLLOW_UP, "To keep the disk from filling up, limit the size of the "
        + "largest topics. The disk report lists them.")
        .tool("disk", "");

    private final Analysis analysis;
    private final BrokerCopy node;
    private final Disks disks;
    private final boolean mayMoveFolders;
    private List<DiskUsage> usage;

    private SpaceChecks(Analysis analysis, BrokerCopy node, boolean mayMoveFolders) {
        this.analysis = analysis;
        this.node = node;
        this.mayMoveFolders = mayMoveFolders;
        disks = Disks.of(analysis);
    }

    /** @param others the node's other problems, whose repairs may need folders that Kafka has set aside */
    static List<Problem> of(Analysis analysis, BrokerCopy node, List<Problem> others) {
        SpaceChecks checks = new SpaceChecks(analysis, node, others.stream().allMatch(other -> other.assessment().isEmpty()));
        List<Problem> found = new ArrayList<>();
        node.node().disks().forEach(disk -> checks.disks.files(disk).space().flatMap(space -> checks.measured(disk, space))
            .ifPresent(found::add));
        if (found.isEmpty() && !checks.disks.isMeasured(node.node())) {
            checks.logged().ifPresent(found::add);
        }
        return found;
    }

    private Optional<Problem> measured(Disk disk, FileSystemSpace space) {
        long room = space.available() + (mayBeRoot(disks.files(disk)) ? space.reserved() : 0);
        boolean noInodes = space.freeInodes().orElse(1) == 0;
        String subject = "the file system of " + node.node().path(disk).orElse(disk.label());
        String figures = Names.bytes(space.available()) + " free, out of " + Names.bytes(space.size());
        if (noInodes || room < NO_ROOM_TO_START || room < NO_ROOM_TO_WORK && room < space.size() / 100) {
            boolean refuses = (noInodes || room < NO_ROOM_TO_START) && DirectoryFailure.needs(node, disk) && !isRunning();
            String what = subject + (noInodes ? " has no free inode" : " is full (" + figures + ")");
            return Optional.of(full(refuses ? Effect.REFUSES : Effect.BROKEN, what, List.of(disk)));
        }
        boolean nearlyFull = space.used() / NEARLY_FULL_PERCENT >= (space.used() + space.available()) / 100;
        // Little free space is no concern for a node that needs even less.
        if (nearlyFull && space.available() < usage(disk).map(DiskUsage::bytes).orElse(0L)) {
            return Optional.of(withLargest(Problem.of(RULE, Effect.AT_RISK, node, subject + " is nearly full (" + figures + ")",
                LOOK), List.of(disk)));
        }
        return Optional.empty();
    }

    private static boolean mayBeRoot(DirectoryFiles files) {
        return files.runningAs().map(Account::isRoot).orElseGet(() -> files.owners().stream()
            .anyMatch(owner -> !owner.isFolder() && owner.isWritten() && owner.user() == 0));
    }

    private Optional<Problem> logged() {
        if (isRunning() || !DirectoryFailure.endedWith(analysis, node, "DISK_FULL")) {
            return Optional.empty();
        }
        return Optional.of(full(Effect.REFUSES, "its disk filled up, so space must be freed first", node.node().disks()));
    }

    private boolean isRunning() {
        return analysis.replicas().liveness(node.id()) == Liveness.RUNNING;
    }

    private Problem full(Effect effect, String what, List<Disk> full) {
        return withLargest(Problem.of(RULE, effect, node, what, makeRoom(full), Action.start(List.of(node.id())), LOOK), full);
    }

    private Action makeRoom(List<Disk> full) {
        List<Replica> unused = new ArrayList<>();
        long bytes = 0;
        for (Disk disk : full) {
            for (Disks.Folder folder : disks.folders(disk)) {
                if (folder.replica().why() == Why.ALREADY_STRAY || folder.replica().why() == Why.MARKED_DELETED) {
                    unused.add(folder.replica());
                    bytes += disks.files(disk).of(folder.found()).bytes().all();
                }
            }
        }
        if (!mayMoveFolders || isRunning() || bytes < NO_ROOM_TO_WORK) {
            return Action.of(Type.CHECK, ENLARGE);
        }
        return DiskCommands.forEach(Type.REPAIR_FILES, node, unused, "Move " + Names.count(unused.size(), "folder")
            + " that Kafka no longer uses (" + Names.bytes(bytes) + ") to another disk, so OLD must be on another disk. If the "
            + "node needs more room than that, enlarge the volume", (commands, folder) -> commands.moveOut(folder.folderName()));
    }

    private Optional<DiskUsage> usage(Disk disk) {
        if (usage == null) {
            usage = Usage.of(analysis, node.node(), OptionalLong.empty());
        }
        return usage.stream().filter(directory -> directory.logDirectory().equals(disk.label())).findFirst();
    }

    private Problem withLargest(Problem problem, List<Disk> full) {
        List<String> sentences = new ArrayList<>();
        for (Disk disk : full) {
            usage(disk).filter(directory -> directory.complete() && !directory.rows().isEmpty()).ifPresent(directory -> {
                DiskUsage.Row largest = directory.rows().get(0);
                String part = largest.topic()
                    .map(topic -> ". The largest topic is " + topic + " (" + Names.bytes(largest.bytes()) + ")").orElse("");
                sentences.add("Kafka uses " + Names.bytes(directory.bytes()) + " in " + directory.path().orElse(disk.label())
                    + part + ".");
            });
        }
        return problem.assessed(assessment -> assessment.because(sentences));
    }
}
