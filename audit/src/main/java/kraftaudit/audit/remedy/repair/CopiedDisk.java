package kraftaudit.audit.remedy.repair;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.remedy.Task;
import kraftaudit.audit.remedy.fix.FolderShape;
import kraftaudit.audit.remedy.fix.Holdings;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.folder.ListedFolder;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.PartitionFolder;
import kraftaudit.reader.node.PartitionFolder.Flaw;
import kraftaudit.replay.plan.crash.Step;

/** Describes the replicas in the copy of one log directory for {@link Holdings}, with as much as the copy shows. */
final class CopiedDisk {
    /** The files of a log directory that decide how Kafka loads its replicas. */
    private static final List<String> DECISIVE = List.of(".kafka_cleanshutdown", "cleaner-offset-checkpoint",
        "log-start-offset-checkpoint", "recovery-point-offset-checkpoint", "replication-offset-checkpoint");

    private final Disk disk;
    private final Set<String> edited;
    private final Set<String> cut;
    private final Map<String, ListedFolder> listed = new HashMap<>();

    /** @param steps what the plan itself does on this node */
    CopiedDisk(Disk disk, List<Step> steps) {
        this.disk = disk;
        edited = steps.stream().filter(Step.Edit.class::isInstance).map(step -> ((Step.Edit) step).place())
            .collect(Collectors.toSet());
        cut = steps.stream().filter(Step.Cut.class::isInstance).map(step -> ((Step.Cut) step).folder())
            .collect(Collectors.toSet());
        disk.listing().ifPresent(folders -> folders.forEach(folder -> listed.put(folder.name(), folder)));
    }

    /** @param elected the partitions that get a new ISR */
    List<String> entries(List<String> partitions, Set<String> elected) {
        Map<String, List<PartitionFolder>> folders = disk.contents().folders().stream()
            .collect(Collectors.groupingBy(folder -> folder.name().partition()));
        List<String> entries = new ArrayList<>();
        DECISIVE.stream().filter(name -> !edited.contains(place(name))).forEach(name -> entries.add(Task.call("file", name,
            disk.files().stream().filter(file -> file.ownName().equals(name)).findFirst().map(file -> sum(file.path()))
                .orElse(Holdings.ABSENT))));
        if (disk.nodeId().isPresent() && !edited.contains(place("meta.properties"))) {
            entries.add(Task.call("owner", disk.nodeId().getAsInt()));
        }
        if ((!folders.isEmpty() || !disk.hasMetadataLog()) && !mayHaveForeignFolder()) {
            entries.add("foreign none");
        }
        for (String partition : partitions) {
            if (edited.contains(place(partition))) {
                entries.add(unchecked(partition));
            } else if (!folders.containsKey(partition)) {
                entries.add(Task.call("none", partition));
            }
            folders.getOrDefault(partition, List.of()).forEach(folder -> entries.add(entry(folder, elected.contains(partition))));
        }
        return entries.stream().distinct().toList();
    }

    /** A later step of the plan takes such a folder away. */
    private boolean mayHaveForeignFolder() {
        return !disk.contents().misnamed().isEmpty()
            || !disk.hasFolders() && edited.stream().anyMatch(name -> name.startsWith(place("")));
    }

    private String entry(PartitionFolder folder, boolean elected) {
        String name = folder.file().ownName();
        if (edited.contains(place(name)) || folder.has(Flaw.Type.UNREAD)) {
            return unchecked(name);
        }
        // Neither the audit nor Kafka reads the batches of a broker that shut down cleanly.
        FolderShape shape = disk.isClosed() && !elected ? AsCopied.lengths(folder) : AsCopied.folder(disk, folder);
        return Task.call("folder", name, cut.contains(place(name)) ? "" : shape.word())
            + Task.call("", Holdings.SMALL_FILES.stream().map(file -> small(folder, file)).toArray())
            + Task.call("", swaps(folder));
    }

    private static String unchecked(String folder) {
        return Task.call("folder", folder, "", "", "", "");
    }

    private String small(PartitionFolder folder, String file) {
        String name = folder.file().ownName();
        if (edited.contains(place(name + "/" + file)) || folder.flaws().stream().anyMatch(flaw -> flaw.file().equals(file))) {
            return "";
        }
        return folder.file().kind() == FileKind.PARTITION_LISTING
            ? Holdings.sum(listed.get(name).smallFiles().getOrDefault(file, new byte[0]))
            : sum(folder.file().path().resolve(file));
    }

    /** A cut can take swap files away, and a listing does not name the files that would undo them. */
    private String swaps(PartitionFolder folder) {
        String name = folder.file().ownName();
        boolean isListed = folder.file().kind() == FileKind.PARTITION_LISTING;
        String swaps = isListed ? Holdings.swaps(listed.get(name).files()) : Holdings.swaps(folder.file().path());
        boolean unknown = cut.contains(place(name))
            || isListed && listed.get(name).sums().filter(sums -> sums.cleaned() == 0).isEmpty();
        return unknown && !swaps.equals(Holdings.swaps(List.of())) ? "" : swaps;
    }

    private static String sum(Path file) {
        try {
            return Holdings.sum(file);
        } catch (IOException unreadable) {
            return "";
        }
    }

    private String place(String name) {
        return disk.label() + "/" + name;
    }
}
