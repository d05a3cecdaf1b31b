package kraftaudit.audit.rules.start;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.settings.ClusterSettings;
import kraftaudit.audit.facts.settings.NodeSettings;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.members.ControllerPorts;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.capture.FileNames;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.Disk;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.state.Kind;

/** N02 and N03: a node has to find its quorum, and to replay its metadata log. */
final class QuorumChecks {
    static final String VOTERS = "controller.quorum.voters";
    static final String SERVERS = "controller.quorum.bootstrap.servers";

    private QuorumChecks() {
    }

    /** The last voters of a dynamic quorum; none for a static one. */
    static List<Voter> voters(Analysis analysis) {
        return analysis.cluster().main().flatMap(main -> main.state().voters().at(Long.MAX_VALUE).value()).map(VoterSet::voters)
            .orElse(List.of());
    }

    /** The last voters of a static quorum; none for a dynamic one. */
    private static List<Integer> staticVoters(Analysis analysis) {
        return QuorumSigns.wasEverDynamic(analysis.cluster()) ? List.of() : analysis.cluster().events(Event.LeaderChange.class)
                .reduce((first, last) -> last).stream()
            .flatMap(change -> change.voters().stream()).map(VoterKey::id).sorted().toList();
    }

    /** Controllers that were all formatted without initial voters wait for a quorum to join. */
    static Optional<Problem> withoutVoters(Analysis analysis) {
        List<NodeSettings> controllers = ClusterSettings.of(analysis).controllers();
        boolean allHere = !controllers.isEmpty() && controllers.stream().allMatch(node -> {
            int named = node.given().list(SERVERS).size();
            boolean dynamic = node.text(VOTERS).filter(String::isEmpty).isPresent();
            return dynamic && named > 0 && named <= controllers.size() && isFormattedOnly(analysis, node.id());
        });
        // A lone controller that names another address is about to join a quorum elsewhere.
        boolean asksOnlyThese = controllers.size() > 1 || controllers.stream().allMatch(QuorumChecks::asksItself);
        boolean hasRun = analysis.textLogs().nodes().stream().flatMap(log -> log.events().stream())
            .anyMatch(event -> event.is("FOUND_LEADER"));
        if (!allHere || !asksOnlyThese || hasRun
            || analysis.last().offset() >= 0 || !QuorumSigns.atEnd(analysis).voters().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Problem.ofNodes(RuleId.N02, Effect.BROKEN, WorkChecks.ids(controllers),
                "no leader can be elected, because "
            + "no copied controller was formatted with voters, and " + VOTERS + " is not set", MemberAdvice.REFERRAL));
    }

    /** Whether all voters are here, and have never run since they were formatted. */
    static boolean isNewCluster(Analysis analysis) {
        List<Integer> voters = QuorumSigns.atEnd(analysis).voters();
        return analysis.last().offset() < 0 && !voters.isEmpty() && voters.stream().allMatch(id -> isFormattedOnly(analysis, id))
            && analysis.nodes().stream().flatMap(node -> node.disks().stream()).noneMatch(Disk::servedBroker);
    }

    private static boolean isFormattedOnly(Analysis analysis, int node) {
        return analysis.replicas().node(node).map(BrokerCopy::node).filter(copy -> !copy.hasFolders())
            .flatMap(copy -> copy.disks().get(0).scan()).filter(scan -> !scan.bootstraps().isEmpty()).isPresent();
    }

    private static boolean asksItself(NodeSettings node) {
        String asked = "://" + node.given().list(SERVERS).stream().findFirst().orElse("");
        return Stream.of("listeners", "advertised.listeners").flatMap(key -> node.given().list(key).stream())
            .anyMatch(listener -> listener.endsWith(asked));
    }

    static Optional<Problem> settings(Analysis analysis, BrokerCopy node, ServerSettings settings) {
        boolean refused = Optional.ofNullable(ClusterSettings.of(analysis).byId().get(node.id()))
            .filter(own -> !own.acceptance().refusals().isEmpty()).isPresent();
        // A recovery gives every node the setting that names the new quorum.
        if (refused || analysis.recovery().isPresent() || Members.of(analysis).isRetired(node.id())) {
            return Optional.empty();
        }
        if (!settings.isBroker() && !settings.isController() || !settings.has(VOTERS) && !settings.has(SERVERS)) {
            return Optional.empty();
        }
        List<Integer> configured = settings.voterIds();
        List<Integer> known = staticVoters(analysis);
        Action fix = MemberAdvice.REFERRAL;
        if (settings.isController() && !known.isEmpty() && !settings.has(VOTERS) && QuorumSigns.isStatic(analysis.cluster())) {
            return Optional.of(Problem.of(RuleId.N02, Effect.BROKEN, node,
                    Clause.it("does not vote, because the quorum is static and "
                + VOTERS + " is not set"), fix));
        } else if (!configured.isEmpty() && !known.isEmpty() && !configured.equals(known)) {
            return Optional.of(Problem.of(RuleId.N02, settings.isController() ? Effect.ENDANGERS : Effect.AT_RISK, node, VOTERS
                + " lists " + Names.nodes("node", configured)
                + (known.size() == 1 ? ", but the only voter is " : ", but the voters are ") + Names.nodes("node", known)
                + (settings.isController() ? ". A node without the metadata could become the leader" : ""), fix));
        }
        return ControllerPorts.missedBy(analysis, settings).map(wrong -> Problem.of(RuleId.N09,
            settings.isController() ? Effect.BROKEN : Effect.REFUSES, node, Clause.it(wrong.words()), fix).ofMembers());
    }

    private static Map<Integer, List<String>> addresses(Analysis analysis) {
        Map<Integer, List<String>> byId = new TreeMap<>();
        analysis.end().ifPresent(end -> end.entities(Kind.CONTROLLER).forEach(controller -> byId.put(controller.nodeId(),
            AddressChecks.listeners(controller).stream().map(listener -> listener.replaceFirst(".*://", "")).toList())));
        byId.values().removeIf(List::isEmpty);
        return byId;
    }

    static List<Problem> log(Analysis analysis, BrokerCopy node, CopyHistory copy) {
        List<Problem> found = new ArrayList<>();
        Disk disk = node.node().disks().get(0);
        long loaded = copy.checkpoints().stream().filter(CheckpointFacts::usable).mapToLong(one -> one.id().endOffset()).max()
            .orElse(0);
        analysis.cluster().branches().stream().filter(branch -> branch.copies().contains(copy.id().name()))
            .flatMap(branch -> analysis.unreplayable(branch).stream())
            // The release that wrote a record under the key of a draft can also read it.
            .filter(record -> copy.scan().segments().stream().flatMap(segment -> segment.events().stream())
                .noneMatch(event -> event instanceof Event.Lookalike && event.at().offset() == record.at().offset()))
            .filter(record -> record.at().offset() >= loaded && !record.at().checkpoint()
                && analysis.cluster().status(record.at().offset(), record.at().epoch()) != Status.LOST).findFirst()
            .ifPresent(record -> found.add(Problem.of(RuleId.N03, isOnlyBroker(analysis, node) ? Effect.BROKEN
                    : Effect.REFUSES, node,
                "Kafka cannot replay the record at offset " + record.at().offset() + ". That record " + record.words(),
                Action.of(Type.HOLD, "Do not delete the log or format the node. "
                    + "`kraft-audit recover --plan --before " + record.at().offset()
                    + "` says how to start again without that record, and what that costs."))
                .at(Where.copy(copy.id().name()).atOffset(record.at().offset()))));
        if (copy.scan().quorumState().filter(file -> file.value().isEmpty() && !file.notRead()).isPresent()) {
            found.add(Problem.of(RuleId.I02, Effect.REFUSES, node, "Kafka cannot read its quorum-state",
                new DiskCommands(node, disk).moveOut(FileNames.METADATA_FOLDER + "/quorum-state").repair("Move the file away. It "
                    + "holds a voter's last vote").about(Purpose.Simple.QUORUM_STATE)));
        }
        if (copy.scan().leaderEpochs().filter(file -> file.value().isEmpty() && !file.notRead()).isPresent()) {
            found.add(Problem.of(RuleId.I03, Effect.REFUSES, node,
                    "Kafka cannot read the leader-epoch-checkpoint of its metadata log",
                new DiskCommands(node, disk).moveOut(FileNames.METADATA_FOLDER + "/leader-epoch-checkpoint")
                    .repair("Move the file away. Kafka rebuilds it from the log")));
        }
        List<CapturedFile> stuck = copy.scan().directory().all(FileKind.CHECKPOINT_DELETED).stream()
            .filter(file -> isOnWindows(node) && isReadOnly(file.path())).toList();
        if (!stuck.isEmpty()) {
            found.add(Problem.of(RuleId.N04, Effect.AT_RISK, node, stuck.get(0).ownName()
                    + " is read-only, which can stop Kafka's "
                + "start on Windows", Action.of(Type.REPAIR_FILES,
                "In its __cluster_metadata-0, run: attrib -R *.checkpoint.deleted")));
        }
        return found;
    }

    /** Such a node logs a record that it cannot replay, and goes on. */
    private static boolean isOnlyBroker(Analysis analysis, BrokerCopy node) {
        return node.node().settings().map(settings -> !settings.isController()).orElseGet(() ->
            !addresses(analysis).isEmpty() && !addresses(analysis).containsKey(node.id()));
    }

    /** Java ends the lines of meta.properties as its system does. */
    private static boolean isOnWindows(BrokerCopy node) {
        try {
            Optional<CapturedFile> meta = node.node().disks().get(0).scan().flatMap(DirectoryScan::metaProperties)
                .filter(file -> file.value().isPresent()).map(FileReading::file);
            return node.node().configured().stream().anyMatch(path -> path.matches("[A-Za-z]:.*"))
                || meta.isPresent() && Files.readString(meta.get().path(), StandardCharsets.ISO_8859_1).contains("\r\n");
        } catch (IOException gone) {
            return false;
        }
    }

    private static boolean isReadOnly(Path file) {
        try {
            return !Files.getPosixFilePermissions(file).contains(PosixFilePermission.OWNER_WRITE);
        } catch (IOException | UnsupportedOperationException notPosix) {
            return !file.toFile().canWrite();
        }
    }
}
