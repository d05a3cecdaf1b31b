package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.replicas.Migration;
import kraftaudit.audit.facts.settings.BorrowedDirectory;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.KafkaCommand;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.remedy.members.OtherClusterIds;
import kraftaudit.audit.remedy.tools.KafkaTools;
import kraftaudit.audit.rules.AwayAtEnd;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.MetaProperties;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.FolderName;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.reader.node.PartitionFolder;
import kraftaudit.reader.settings.Launch;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.plan.members.Concern;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;

/** N01: Kafka compares the meta.properties of all log directories with each other, with its settings and with the quorum. */
final class IdentityChecks {
    private static final String FILE = "meta.properties";

    private final Analysis analysis;
    private final BrokerCopy node;
    private final List<Disk> disks;
    private final List<Problem> found = new ArrayList<>();

    private IdentityChecks(Analysis analysis, BrokerCopy node) {
        this.analysis = analysis;
        this.node = node;
        disks = node.node().disks();
    }

    static List<Problem> of(Analysis analysis, BrokerCopy node) {
        IdentityChecks checks = new IdentityChecks(analysis, node);
        // Nothing but a copy of a metadata log is a matter for the rules about identity files.
        if (node.node().hasFolders() || node.node().settings().isPresent() || checks.disks.size() > 1
            || Members.of(analysis).otherIds().nodes().contains(node.id())) {
            checks.disks.stream().filter(disk -> !node.node().isOutsideLogDirs(disk)).forEach(checks::directory);
            node.node().settings().ifPresent(checks::settings);
            checks.unlisted();
            node.node().missingDirectories().forEach(checks::missing);
            if (!Migration.hasZooKeeper(node.node())) {
                node.node().unformattedDirectories().forEach(checks::unformatted);
            }
        }
        return checks.found;
    }

    private void refuses(String what, Action... fix) {
        found.add(Problem.of(RuleId.N01, Effect.REFUSES, node, what, fix));
    }

    /** The quorum's id; if no record shows that, the id of this node's older file. */
    private Optional<String> clusterId() {
        return Members.of(analysis).otherIds().ofQuorum().or(() -> disks.stream()
            .sorted(Comparator.comparing(disk -> !isRegistered(disk))).flatMap(disk -> disk.clusterId().stream()).findFirst());
    }

    private List<String> registered() {
        return analysis.end().stream().flatMap(end -> end.entities(Kind.BROKER).filter(broker -> broker.nodeId() == node.id())
            .flatMap(broker -> Broker.of(end, broker).directories().stream())).toList();
    }

    private boolean isRegistered(Disk disk) {
        return disk.id().map(DirectoryId::toString).filter(registered()::contains).isPresent();
    }

    private void directory(Disk disk) {
        Optional<FileReading<MetaProperties>> file = disk.scan().flatMap(DirectoryScan::metaProperties);
        Optional<String> cluster = clusterId();
        if (disk.scan().isEmpty() && disk.files().isEmpty()) {
            empty(disk);
        } else if (file.isEmpty()) {
            if (disk.servedBroker() && !Migration.hasZooKeeper(node.node()) && !formatsItself()
                && disk.files().stream().noneMatch(other -> other.ownName().equals(FILE))) {
                refuses(disk.label() + " has no meta.properties",
                    rewrite(disk, false, "Check that the file is missing on the node itself, and not just from the files that "
                        + "you copied"));
            }
        } else if (disk.meta().isEmpty()) {
            if (!file.get().notRead()) {
                found.add(Problem.of(RuleId.N01, disk.hasMetadataLog() ? Effect.REFUSES : Effect.BROKEN, node,
                    "Kafka cannot read " + disk.label() + "/" + FILE, rewrite(disk, true, "Do not format the directory")));
            }
        } else if (disk.clusterId().isPresent() && !disk.clusterId().equals(cluster)) {
            String where = disks.stream().filter(other -> other.clusterId().equals(cluster)).map(Disk::label).findFirst()
                .orElse("the quorum");
            otherCluster(disk.label() + " has the cluster id " + disk.clusterId().get() + ", but " + where + " has "
                + cluster.get(), disk);
        } else if (disk.nodeId().isPresent() && disk.nodeId().getAsInt() != node.id()) {
            refuses(disk.label() + " has the node id " + disk.nodeId().getAsInt(), isRegistered(disk)
                ? rewrite(disk, true, "Correct the node id, since the broker has registered this disk as its own")
                : Action.of(Type.REPAIR_FILES, "Mount this node's own disk there. This one belongs to node " + disk.nodeId()
                .getAsInt() + "."));
        } else if (isTwin(disk)) {
            refuses(disk.label() + " has the directory id of another log directory",
                rewrite(disk, true, "Replace the file, which is a copy from another directory"));
        }
    }

    /** Kafka starts if the node's own directories agree. Only the other nodes refuse it then. */
    private void otherCluster(String what, Disk disk) {
        Members members = Members.of(analysis);
        if (members.formatsForClusterId(node.id())) {
            found.add(Problem.of(RuleId.N01, Effect.REFUSES, node, what, MemberAdvice.REFERRAL).ofMembers());
            return;
        }
        boolean wasRefused = analysis.textLogs().lastProcesses(node.id())
            .filter(process -> process.ending().isEmpty()).flatMap(process -> process.reported().stream())
            .anyMatch(event -> event.is("CLUSTER_ID_REJECTED")) && !analysis.cluster().options().wasStopped(node.id());
        boolean isWholeNode = members.otherIds().nodes().contains(node.id());
        boolean hasEnded = analysis.replicas().liveness(node.id()).isKnownDown()
            || analysis.textLogs().lastEndings(node.id()).findAny().isPresent();
        boolean mayRun = wasRefused || isWholeNode && !hasEnded;
        Action fix = takeId(disk);
        Problem problem = mayRun ? Problem.of(RuleId.N01, Effect.REFUSES, node, what, Action.of(Type.SHUT_DOWN, ""), fix,
            Action.start(List.of())) : Problem.of(RuleId.N01, Effect.REFUSES, node, what, fix);
        if (isWholeNode && analysis.last().offset() < 0) {
            found.add(problem.assessed(one -> withoutAnyRecord(one, members.otherIds())));
        } else {
            String summary = IncidentWords.sentence(Nodes.of(analysis).name(List.of(node.id())) + " cannot join: " + what);
            found.add(members.otherIds().wasEdited(node.id())
                    ? problem.assessed(one -> one.saying(summary).as(Assessment.Role.CAUSE)
                .because("Its metadata log and its partitions are this cluster's, so only the id was changed.")
                .joining(new AwayAtEnd(analysis).incidents(node.id())))
                : wasRefused ? problem.assessed(one -> one.saying(summary)) : problem);
        }
    }

    /** The brokers with the right id have to be started too, because they give up after a minute without a leader. */
    private Assessment withoutAnyRecord(Assessment assessment, OtherClusterIds ids) {
        List<Integer> waiting = analysis.nodes().stream().filter(one -> one.id() >= 0 && !ids.nodes().contains(one.id()))
            .filter(one -> one.settings().map(ServerSettings::isBroker).orElse(true)).map(NodeCopy::id).toList();
        return assessment.saying("The nodes refuse each other, because their cluster ids differ: " + ids.all() + ".")
            .because("No copy has a metadata record, so the plan gives all nodes the id "
                + Names.clusterId(ids.ofQuorum().orElseThrow()) + ".")
            .needs(waiting.isEmpty() ? List.of() : List.of(Action.start(waiting)))
            .joining(List.of(RootCause.Shared.FAILED_ELECTIONS)).as(Assessment.Role.CAUSE);
    }

    /** Only an empty directory gets another id, or a disk that is shown to be this cluster's own. */
    private Action takeId(Disk disk) {
        String id = clusterId().orElseThrow();
        boolean isOwnNode = disks.get(0).clusterId().equals(Optional.of(id));
        if (Members.of(analysis).otherIds().wasEdited(node.id()) || isOwnNode && (isRegistered(disk)
                || hasOnlyKnownTopics(disk))) {
            return rewrite(disk, true, "The metadata shows that " + disk.label() + " belongs to cluster " + id);
        }
        boolean hasPartitions = BrokerCopy.hasPartitions(disk);
        if (hasPartitions || disk.hasMetadataLog() && node.metadataEnd() > 0) {
            String warning = "Do not edit the id, because " + disk.label() + " holds "
                + (hasPartitions ? Names.count(disk.contents().folders().size(), "partition") : "metadata records") + ". ";
            return disk == disks.get(0) ? Action.of(Type.HOLD, warning + "Repeat the audit with the log directory and "
                + "server.properties of this node and of the controllers that it is meant to join.")
                : format(warning + "Move them to a folder outside the log directories, together with meta.properties. ");
        }
        String directory = node.node().path(disk).filter(path -> path.startsWith("/")).orElse(disk.label());
        return rewrite(new DiskCommands(node, disk).unlessUsed().moveOut(FILE), disk, "The copy of " + directory + " has no "
            + "record and no partition, and the script stops if the directory has any");
    }

    private boolean hasOnlyKnownTopics(Disk disk) {
        List<Optional<DirectoryId>> known = analysis.entitiesAtEnd(Kind.TOPIC).map(Entity::id).toList();
        return disk.hasFolders() && disk.contents().folders().stream()
            .allMatch(folder -> folder.topicId().isPresent() && known.contains(folder.topicId()));
    }

    /** Once the log has the cluster id, KIP-1262 lets a node that is only a broker start without meta.properties. */
    private boolean formatsItself() {
        return analysis.cluster().recordsClusterId() && node.node().settings()
            .filter(settings -> settings.has("process.roles") && !settings.isController()).isPresent();
    }

    private void empty(Disk disk) {
        boolean isOfMetadata = node.node().settings().flatMap(settings -> settings.value("metadata.log.dir"))
            .filter(path -> node.node().path(disk).equals(Optional.of(path))).isPresent();
        String what = disk.label() + (isOfMetadata ? " is metadata.log.dir" : " is in log.dirs")
            + ", but is empty and not formatted";
        if (analysis.recovery().isPresent() && disks.size() == 1) {
            // The script of the recovery formats it.
            return;
        }
        boolean inImage = node.node().settings().filter(settings -> settings.form() == ServerSettings.Form.VARIABLES).isPresent();
        // Apache's and Confluent's scripts give up formatting as soon as they meet a directory that is formatted.
        boolean skipsFormatted = node.node().settings().flatMap(ServerSettings::launch)
            .filter(launch -> launch.image() == Launch.Image.BITNAMI).isPresent();
        boolean allAreNew = disks.stream().allMatch(one -> one.meta().isEmpty());
        if (inImage && (allAreNew || skipsFormatted) || formatsItself()) {
            found.add(Problem.of(RuleId.N01, Effect.AT_RISK, node, disk.label() + " is empty, and "
                + (inImage ? "the container image" : "a broker with KIP-1262") + " will format it at the next start",
                Action.of(Type.CHECK, "The log directory is empty, so its volume may not be mounted. Check the mount before you "
                    + "start the " + (inImage ? "container." : "broker."))));
        } else if (Members.of(analysis).concerned(Concern.Type.EMPTY_VOTER).contains(node.id())) {
            found.add(Problem.of(RuleId.N01, Effect.REFUSES, node, what, MemberAdvice.REFERRAL).ofMembers());
        } else {
            refuses(what, format(""));
        }
    }

    /** A controller of a dynamic quorum has to say how it joins, even to format one more directory. */
    private Action format(String first) {
        boolean isController = node.node().settings().map(ServerSettings::isController)
            .orElse(QuorumSigns.atEnd(analysis).voters().contains(node.id()));
        if (isController && disks.stream().noneMatch(Disk::hasMetadataLog)) {
            return MemberAdvice.EMPTY_CONTROLLER.on(List.of(node.id()));
        }
        boolean joins = isController && !QuorumChecks.voters(analysis).isEmpty();
        KafkaCommand format = KafkaTools.format(clusterId());
        return Action.of(Type.REPAIR_FILES, first + "If a log directory's disk is not mounted, mount it. If it is a new disk, "
            + "format it with this command, which leaves the other directories as they are."
            + (joins ? " Do not add --standalone, which would begin a second quorum." : ""))
            .run(joins ? format.then("--no-initial-controllers") : format);
    }

    /** Kafka does not create the directory, and treats it like one that is not formatted. */
    private void missing(String path) {
        Problem problem = Problem.of(RuleId.N01, Effect.REFUSES, node, "its log directory " + path
                + " did not exist when collect ran",
            format("Check that Kafka does not see " + path + " either: collect may have run without that volume. "));
        found.add(SettingsChecks.atItsNextStart(analysis, node, problem));
    }

    /** If the settings also leave out a directory that was copied, formatting would start the node without that data. */
    private void unformatted(String path) {
        List<String> leftOut = disks.stream().flatMap(disk -> disk.notes().stream()).map(CopyNotes::folder)
            .filter(folder -> !node.node().configured().contains(folder)).toList();
        String what = "its log directory " + path + " had no meta.properties when collect ran";
        Action fix = format("Move the contents of " + path + " away, unless they are Kafka's. ");
        if (!leftOut.isEmpty()) {
            what += ", and its settings do not name " + English.and(leftOut) + ", where its data is";
            fix = Action.of(Type.CHANGE_SETTING, "Name " + English.and(leftOut) + " in its settings in place of " + path
                + ", unless Kafka sees that disk at another path than collect did. Do not format " + path + ".");
        }
        Problem problem = Problem.of(RuleId.N01, Effect.REFUSES, node, what, fix);
        found.add(SettingsChecks.atItsNextStart(analysis, node, problem));
    }

    private boolean isTwin(Disk disk) {
        return disk.id().isPresent() && disks.subList(0, disks.indexOf(disk)).stream().map(Disk::id).anyMatch(disk.id()::equals);
    }

    /** The id that the cluster knows a directory by. */
    private Optional<String> directoryId(Disk disk) {
        Optional<String> own = disk.id().filter(id -> !isTwin(disk)).map(DirectoryId::toString);
        List<String> unclaimed = new ArrayList<>(registered());
        disks.forEach(other -> other.id().map(DirectoryId::toString).ifPresent(unclaimed::remove));
        Optional<String> ofVoter = QuorumChecks.voters(analysis).stream()
            .filter(voter -> disk.hasMetadataLog() && voter.id() == node.id() && !voter.directoryId().isZero())
            .map(voter -> voter.directoryId().toString()).findFirst();
        boolean only = disks.stream().allMatch(other -> other == disk || isRegistered(other));
        return own.filter(id -> isRegistered(disk) || !disk.hadPartitions()).or(() -> ofVoter)
            .or(() -> unclaimed.stream().filter(id -> only && unclaimed.size() == 1).findFirst()).or(() -> own);
    }

    private Action rewrite(Disk disk, boolean exists, String first) {
        DiskCommands commands = new DiskCommands(node, disk);
        return rewrite(exists ? commands.moveOut(FILE) : commands, disk, first);
    }

    private Action rewrite(DiskCommands commands, Disk disk, String first) {
        if (node.id() < 0) {
            return Action.of(Type.HOLD, first + ". Audit it together with its server.properties and a copy of another node, "
                + "which have the values for the file.");
        } else if (clusterId().isEmpty()) {
            return Action.of(Type.HOLD, first + ". The file needs the cluster id, which nothing here has. Add a copy of another "
                + "node and repeat the audit. Without one, look for clusterId in server.log or for \"Cluster ID\" in the log of "
                + "a client, and write meta.properties with " + English.and(lines(disk, "ID")) + ".");
        }
        List<String> lines = lines(disk, clusterId().get());
        return commands.write(FILE, lines)
            .becoming(clusterId().get(), directoryId(disk).orElse(""))
            .repair(first + ". The script writes a new meta.properties with " + English.and(lines));
    }

    private List<String> lines(Disk disk, String clusterId) {
        List<String> lines = new ArrayList<>(List.of("version=1", "cluster.id=" + Quote.property(clusterId),
            "node.id=" + node.id()));
        directoryId(disk).ifPresent(id -> lines.add("directory.id=" + id));
        return lines;
    }

    private void settings(ServerSettings settings) {
        if (settings.nodeId().isPresent() && settings.nodeId().getAsInt() != node.id()) {
            String what = "its settings have the node id " + settings.nodeId().getAsInt() + ", but meta.properties has "
                + node.id();
            if (settings.isController()) {
                found.add(Problem.of(RuleId.N01, Effect.REFUSES, node, what, MemberAdvice.REFERRAL).ofMembers());
            } else {
                refuses(what, Action.of(Type.CHANGE_SETTING, "Set node.id=" + node.id() + " in its settings, unless another "
                    + "machine has that id. If you meant to change the id, give the node empty disks instead. Do not change "
                    + "meta.properties, because the broker would then abandon its partition folders."));
            }
        }
        ignoredClusterId(settings);
        settings.launch().ifPresent(this::idOfImage);
        BorrowedDirectory.of(analysis).stream().filter(directory -> directory.borrower() == node.id()).findFirst()
            .ifPresentOrElse(this::borrowed, this::misplacedLog);
    }

    private void borrowed(BorrowedDirectory directory) {
        refuses("it was given " + directory.path() + ", which has the node id " + directory.owner() + " instead of " + node.id(),
            Action.of(Type.HOLD, List.of(node.id(), directory.owner()), "Give that directory back to node " + directory.owner()
                + ", and restore the earlier settings of node " + node.id() + ". Do not edit meta.properties. Then repeat the "
                + "audit, which says how to start both."));
    }

    private void misplacedLog() {
        List<String> configured = node.node().configured();
        node.node().path(disks.get(0)).filter(path -> disks.get(0).hasMetadataLog() && configured.indexOf(path) > 0)
            .ifPresent(path -> refuses("its metadata log is in " + path + ", but its settings expect it in " + configured.get(0),
                Action.of(Type.CHANGE_SETTING, "Set metadata.log.dir=" + Quote.property(path) + " in its settings.")));
    }

    /** Apache's image runs the format at every start, which fails on a directory with another id. */
    private void idOfImage(Launch launch) {
        Optional<String> wanted = clusterId().map(id -> id.replaceFirst("==$", ""));
        if (launch.clusterId().isPresent() && wanted.isPresent() && !launch.clusterId().equals(wanted)) {
            String id = Names.clusterId(wanted.get());
            String what = "its container is set up for another cluster id than " + id;
            Action fix = Action.of(Type.CHANGE_SETTING, "Set the cluster id in the container's environment to " + id
                + ". In Apache's and Confluent's images, that is CLUSTER_ID.");
            boolean formats = launch.whole() && launch.image() == Launch.Image.APACHE;
            if (formats) {
                found.add(SettingsChecks.atItsNextStart(analysis, node, Problem.of(RuleId.N01, Effect.REFUSES, node, what, fix)));
            }
            if (analysis.upgrade().isPresent()) {
                found.add(Problem.of(UpgradeChecks.RULE, Effect.AT_RISK, node, what + ", so a new image can fail when it runs "
                    + "the format at its start", fix));
            } else if (!formats) {
                found.add(Problem.of(RuleId.N01, Effect.AT_RISK, node, what, fix));
            }
        }
    }

    /** Container images format with such a variable, but Kafka itself has no such setting. */
    private void ignoredClusterId(ServerSettings settings) {
        Optional<String> stored = disks.get(0).clusterId();
        Optional<String> set = settings.wholeValue("cluster.id").filter(id -> id.matches("[\\w-]{1,64}"));
        if (settings.launch().isEmpty() && set.isPresent() && stored.isPresent() && !set.equals(stored)) {
            found.add(Problem.of(RuleId.N01, Effect.AT_RISK, node, "Kafka ignores cluster.id=" + set.get()
                + " in its settings, and uses " + stored.get() + " from meta.properties", Action.of(Type.FOLLOW_UP,
                "Keep the id of the disk, and use that for "
                + "every new node. Take the line out of the settings, so that nobody goes by it.")));
        }
    }

    /** Kafka does not look into a directory that log.dirs leaves out, and creates its partitions again, empty. */
    private void unlisted() {
        List<Disk> listed = disks.stream().filter(disk -> !node.node().isOutsideLogDirs(disk)).toList();
        if (listed.size() == disks.size()) {
            return;
        }
        Set<String> seen = listed.stream().flatMap(IdentityChecks::partitions).collect(Collectors.toSet());
        for (Disk disk : disks) {
            List<String> unseen = partitions(disk).filter(name -> !seen.contains(name)).toList();
            if (!unseen.isEmpty()) {
                found.add(Problem.of(RuleId.N01, Effect.ENDANGERS, node, "the directory " + disk.label()
                    + " is missing from log.dirs, so Kafka would not find " + Names.some(unseen.stream()),
                    Action.of(Type.CHANGE_SETTING,
                    "Put the original path of " + disk.label() + " back into log.dirs. Skip this step if the directory was "
                        + "removed on purpose and other brokers have its partitions.")));
            }
        }
    }

    private static Stream<String> partitions(Disk disk) {
        return disk.contents().folders().stream().map(PartitionFolder::name).filter(name -> name.mark() == FolderName.Mark.NONE)
            .map(FolderName::partition);
    }
}
