package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.audit.facts.replicas.Why;
import kraftaudit.audit.facts.settings.Releases;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.OffsetCheckpoints;
import kraftaudit.reader.node.PartitionFolder.Flaw;
import kraftaudit.reader.settings.Behaviour;
import kraftaudit.reader.space.DirectoryFiles;

/** N04 and N08: folders and files that a broker cannot load. */
final class FolderChecks {
    private static final Action COPY_AGAIN = Action.of(Action.Type.FOLLOW_UP,
        "Copy it again, with the rights of Kafka's user and with links followed.");

    private final Analysis analysis;
    private final DuplicateFolders duplicates;
    private final BrokerRows rows;
    private final BrokerCopy node;
    private final List<Problem> found = new ArrayList<>();

    private FolderChecks(Analysis analysis, BrokerRows rows) {
        this.analysis = analysis;
        duplicates = new DuplicateFolders(analysis, rows);
        this.rows = rows;
        node = rows.node();
    }

    static List<Problem> of(Analysis analysis, BrokerRows rows) {
        FolderChecks checks = new FolderChecks(analysis, rows);
        checks.names();
        checks.found.addAll(checks.duplicates.problems());
        rows.node().node().disks().stream().filter(disk -> !rows.node().node().isOutsideLogDirs(disk))
            .forEach(checks::smallFiles);
        checks.damage();
        return checks.found;
    }

    private void names() {
        List<Replica> misnamed = new ArrayList<>();
        List<Replica> missing = rows.with(Why.LEADS_WITHOUT_FOLDER);
        for (Replica folder : rows.with(Why.BAD_NAME)) {
            missing.stream().map(Replica::partition).filter(name -> folder.folderName().matches(Pattern.quote(name) + "\\D.*"))
                .findFirst().ifPresentOrElse(name -> found.add(Problem.of(RuleId.N04, Effect.REFUSES, node, folder.place()
                    + " is not named like a partition, and may hold the messages of " + name, Action.of(Action.Type.HOLD,
                    "Without it, the "
                    + "partition starts empty. Rename it to " + name + ", and audit again before the start."))),
                    () -> misnamed.add(folder));
        }
        if (!misnamed.isEmpty()) {
            found.add(Problem.of(RuleId.N04, Effect.REFUSES, node, Names.some(misnamed.stream().map(Replica::place))
                + Names.verb(misnamed.size(), "is", "are") + " not named like a partition",
                DiskCommands.forEach(Action.Type.REPAIR_FILES, node, misnamed,
                    "Move every folder that is not a partition out of the log directory",
                    (commands, one) -> commands.moveOut(one.folderName())).about(Purpose.Simple.MISNAMED_FOLDERS)));
        }
    }

    /** Kafka takes a file that it cannot parse for a failed disk. */
    private void smallFiles(Disk disk) {
        DiskCommands commands = new DiskCommands(node, disk);
        List<String> files = new ArrayList<>();
        disk.contents().offsets().files().forEach((name, file) -> {
            if (file.notRead()) {
                FileReading.Oddity why = file.oddities().get(0);
                found.add(Problem.of(RuleId.N08, Effect.AT_RISK, node, file.file().name() + " could not be read: expected "
                    + why.expected() + ", found " + why.found(), COPY_AGAIN));
            } else if (file.value().isEmpty() && name.equals(OffsetCheckpoints.OF_CLEANER)) {
                found.add(Problem.of(RuleId.N08, Effect.AT_RISK, node, "Kafka cannot parse " + file.file().name()
                    + DirectoryChecks.markNote(DirectoryFiles.hasByteOrderMark(file.file())) + ", and gives up "
                    + "the directory when the cleaner runs", new DiskCommands(node, disk).moveOut(name).repair("Move it away")
                        .about(Purpose.Simple.CLEANER_CHECKPOINT)));
            } else if (file.value().isEmpty()) {
                files.add(name + DirectoryChecks.markNote(DirectoryFiles.hasByteOrderMark(file.file())));
                commands.moveOut(name);
            }
        });
        disk.contents().badListing().ifPresent(listing -> unread(listing.name()));
        for (Replica replica : rows.where(one -> one.why() == Why.MALFORMED_FILE && one.disk().orElseThrow() == disk)) {
            if (duplicates.movesAway(replica)) {
                continue;
            }
            replica.folder().orElseThrow().flaws().stream().filter(flaw -> flaw.type() == Flaw.Type.MALFORMED).forEach(flaw -> {
                files.add(replica.folderName() + "/" + flaw.file() + DirectoryChecks.markNote(replica.folder().get().flaws()
                    .contains(new Flaw(Flaw.Type.BYTE_ORDER_MARK, flaw.file(), 0))));
                commands.moveOut(replica.folderName() + "/" + flaw.file());
                if (flaw.file().equals(BrokerRows.TOPIC_ID)) {
                    rows.writeTopicId(commands, replica);
                }
            });
            // Without its indexes, Kafka reads a log again and rebuilds the leader epochs.
            commands.moveIndexesOut(replica.folderName());
        }
        if (!files.isEmpty()) {
            found.add(takesOffline(disk, files, commands.repair("Move the damaged files away, so that they are written again")
                .about(Purpose.Simple.OFFSET_CHECKPOINTS)));
        }
    }

    private Problem takesOffline(Disk disk, List<String> files, Action repair) {
        String what = "Kafka cannot parse " + Names.some(files.stream()) + ", and takes " + disk.label() + " offline";
        if (duplicates.needShutdown()) {
            return Problem.of(RuleId.N04, Effect.AT_RISK, node, what);
        }
        boolean usesOtherDirectory = !duplicates.exist() && node.node().disks().stream().filter(Disk::servedBroker).count() > 1
            && Releases.of(analysis, node.id()).certainly(Behaviour.RECREATES_OFFLINE_REPLICAS);
        if (usesOtherDirectory && analysis.replicas().liveness(node.id()).mayBeDown()) {
            return Problem.of(RuleId.N04, Effect.ENDANGERS, node, what, repair)
                    .assessed(own -> own.because("This release of Kafka "
                + "can create the replicas of that directory again, empty, in another one."));
        }
        boolean refuses = DirectoryFailure.needs(node, disk) && !usesOtherDirectory;
        return Problem.of(RuleId.N04, refuses ? Effect.REFUSES : Effect.BROKEN, node, what, repair);
    }

    private void unread(String name) {
        found.add(Problem.of(RuleId.N08, Effect.AT_RISK, node, name + " could not be read", COPY_AGAIN));
    }

    private void damage() {
        List<String> unread = new ArrayList<>();
        for (Replica replica : rows.where(one -> one.folder().filter(folder -> !folder.flaws().isEmpty()).isPresent())) {
            for (Flaw flaw : replica.folder().orElseThrow().flaws()) {
                String file = replica.place() + "/" + flaw.file();
                if (flaw.type() == Flaw.Type.UNREAD) {
                    unread.add(file);
                } else if (flaw.type() == Flaw.Type.TORN || flaw.type() == Flaw.Type.BAD_HEADER) {
                    found.add(Problem.of(RuleId.N08, replica.isServed() ? Effect.AT_RISK : Effect.NOTE, node, file
                        + (flaw.type() == Flaw.Type.TORN ? " is cut short" : " has an impossible batch header") + " at position "
                        + flaw.position(), new DiskCommands(node, replica.disk().orElseThrow()).copyOut(replica.folderName())
                            .moveIndexesOut(replica.folderName())
                            .repair("If the node has the damage too, let another replica lead "
                                + "if there is one. Then keep a copy, and make Kafka cut the log at the damage")
                            .about(Purpose.Simple.DAMAGED_SEGMENTS)));
                }
            }
        }
        if (!unread.isEmpty()) {
            unread(Names.some(unread.stream()));
        }
    }
}
