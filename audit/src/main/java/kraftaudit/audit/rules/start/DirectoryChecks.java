package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.disk.Disks;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.PartitionFolder.Flaw;

/** What keeps a node from using a log directory, whether or not it has partitions. */
final class DirectoryChecks {
    private static final String NEW_VOLUME = "lost+found";

    private DirectoryChecks() {
    }

    /** @param others the node's other problems */
    static List<Problem> of(Analysis analysis, BrokerCopy node, List<Problem> others) {
        List<Problem> found = new ArrayList<>();
        for (Disk disk : node.node().disks()) {
            foreignFolders(analysis, node, disk).ifPresent(found::add);
            inUtf16(node, disk).ifPresent(found::add);
        }
        found.addAll(OwnerChecks.of(analysis, node));
        found.addAll(SpaceChecks.of(analysis, node, others));
        return found.stream().map(problem -> DirectoryFailure.explainingOutage(analysis, problem)).toList();
    }

    /** {@link FolderChecks} finds them among partition folders. */
    private static Optional<Problem> foreignFolders(Analysis analysis, BrokerCopy node, Disk disk) {
        if (disk.hasFolders() || !isOfBroker(node, disk)) {
            return Optional.empty();
        }
        // Whoever leaves the partition folders out of a copy may also add folders to it.
        boolean whole = disk.notes().isPresent() || disk.servedBroker()
            && disk.contents().offsets().files().values().stream().allMatch(file -> file.value().orElse(Map.of()).isEmpty());
        List<String> names = Disks.of(analysis).files(disk).foreignFolders().stream()
            .filter(name -> whole || name.equals(NEW_VOLUME)).toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        DiskCommands commands = new DiskCommands(node, disk);
        names.forEach(commands::moveOut);
        return Optional.of(Problem.of(RuleId.N04, Effect.REFUSES, node, Names.some(names.stream().map(name -> disk.label() + "/"
                + name)) + Names.verb(names.size(), "is", "are") + " not named like a partition",
            commands.repair("Move every folder that is not a partition out of the log directory")
                .about(Purpose.Simple.MISNAMED_FOLDERS)));
    }

    /** A controller does not mind other folders, and neither does a broker in a directory that only has its metadata log. */
    private static boolean isOfBroker(BrokerCopy node, Disk disk) {
        Optional<ServerSettings> settings = node.node().settings().filter(ServerSettings::isBroker);
        return disk.servedBroker()
            || disk.meta().isPresent() && settings.filter(file -> !file.has("metadata.log.dir")).isPresent();
    }

    private static Optional<Problem> inUtf16(BrokerCopy node, Disk disk) {
        Stream<String> checkpoints = disk.contents().offsets().files().values().stream()
            .filter(file -> file.value().isPresent())
            .filter(file -> file.oddities().stream().anyMatch(oddity -> oddity.kind() == FileReading.Kind.WRONG))
            .map(file -> file.file().name());
        Stream<String> ofPartitions = disk.contents().folders().stream().filter(folder -> folder.has(Flaw.Type.UTF_16))
            .flatMap(folder -> folder.flaws().stream().filter(flaw -> flaw.type() == Flaw.Type.UTF_16)
                .map(flaw -> folder.file().name() + "/" + flaw.file()));
        List<String> names = Stream.concat(checkpoints, ofPartitions).toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Problem.of(RuleId.N08, Effect.AT_RISK, node, Names.some(names.stream())
            + Names.verb(names.size(), "is", "are") + " in UTF-16, which makes Kafka take the log directory offline",
            Action.of(Action.Type.CHECK, "Check whether the files are in UTF-16 on the node too: PowerShell's > converts "
                + "text while copying. If they are, save them as UTF-8 without a byte order mark.")));
    }

    /** What to add to the name of a small file that Kafka cannot parse. */
    static String markNote(boolean hasByteOrderMark) {
        return hasByteOrderMark ? " (it begins with a byte order mark)" : "";
    }
}
