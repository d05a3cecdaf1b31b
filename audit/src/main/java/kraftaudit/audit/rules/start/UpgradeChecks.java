package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.replicas.Migration;
import kraftaudit.audit.facts.settings.Acceptance;
import kraftaudit.audit.facts.settings.ClusterSettings;
import kraftaudit.audit.facts.settings.NodeSettings;
import kraftaudit.audit.facts.settings.Releases;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.facts.words.MigrationWords;
import kraftaudit.audit.facts.words.RegistrationWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.AclWords;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.remedy.tools.KafkaTools;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.reader.event.VersionRange;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.Behaviour;
import kraftaudit.reader.settings.MetadataVersions;
import kraftaudit.reader.settings.Release;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.access.Acl;
import kraftaudit.replay.access.Hosts;
import kraftaudit.replay.access.NetworkSupport;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.plan.members.Quorum;
import kraftaudit.replay.quorum.evidence.Registrations;
import kraftaudit.replay.state.Brokers;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.Value;

/** N10 and N11: what keeps a cluster from moving on. Unless a release is asked about, only what fails without warning counts. */
public final class UpgradeChecks {
    /** The id of the rule about upgrades. */
    public static final RuleId RULE = RuleId.N11;
    private static final long LONG_GONE_MS = 3_600_000;
    private static final long RESTART_MS = 120_000;

    private final Analysis analysis;
    private final ClusterState end;
    private final Release release;
    private final boolean asked;
    private final List<Problem> found = new ArrayList<>();

    private UpgradeChecks(Analysis analysis, ClusterState end) {
        this.analysis = analysis;
        this.end = end;
        release = analysis.upgrade().orElse(Release.NEWEST);
        asked = analysis.upgrade().isPresent();
    }

    static List<Problem> of(Analysis analysis, ClusterState end) {
        UpgradeChecks checks = new UpgradeChecks(analysis, end);
        if (checks.asked) {
            checks.level();
            checks.features();
            checks.refusedSettings();
            checks.addressRanges();
        }
        checks.formerControllers();
        analysis.migration().ifPresent(checks::migration);
        checks.settings();
        end.entities(Kind.BROKER).filter(broker -> Brokers.TRUE.equals(end.certain(broker, Brokers.FENCED)))
            .forEach(checks::formerBroker);
        return checks.found;
    }

    /** The highest metadata.version of a release; empty if the release is unknown. */
    public static OptionalInt levelOf(Release release) {
        return IntStream.rangeClosed(1, MetadataVersions.highestKnown())
            .filter(level -> MetadataVersions.name(level).startsWith(release + "-")).max();
    }

    /** What keeps a cluster from recording its id as KIP-1262 wants, apart from the releases of its nodes. */
    public static List<String> ofClusterId(CaptureHistory history) {
        List<String> obstacles = new ArrayList<>();
        if (history.clusterIds().size() > 1) {
            obstacles.add("meta.properties name " + history.clusterIds().size() + " cluster ids");
        }
        List<String> without = history.copies().stream().filter(copy -> copy.id().clusterId().isEmpty())
            .map(copy -> copy.id().name()).toList();
        if (!without.isEmpty() && without.size() < history.copies().size()) {
            obstacles.add("no cluster.id is known for " + English.and(without));
        }
        return obstacles;
    }

    private void blocks(String what, Action... fix) {
        found.add(Problem.ofCluster(RULE, Effect.AT_RISK, what, fix));
    }

    private int target() {
        return levelOf(release).orElseThrow();
    }

    private Stream<Registrations.Registration> registrations() {
        // Confluent Server registers levels of its own, whose meaning is not published.
        return Releases.isConfluentServer(analysis) ? Stream.empty() : Registrations.of(analysis.quorum()).current().stream();
    }

    private static int supported(Registrations.Registration node) {
        return Optional.ofNullable(node.features().get(LogState.METADATA_VERSION)).map(VersionRange::max).orElse(1);
    }

    private void level() {
        // Before 3.3 the log did not record it.
        long level = end.entities(Kind.FEATURE).filter(feature -> feature.name().equals(LogState.METADATA_VERSION))
            .mapToLong(feature -> feature.value("level") instanceof Value.Number number ? number.number() : 0).findFirst()
            .orElse(end.isPartial() || Releases.isConfluentServer(analysis) ? 0L : 1L);
        String now = "Kafka " + release + " cannot read metadata.version " + MetadataVersions.shown((int) level);
        if (level > target()) {
            blocks(now, Action.of(Type.FOLLOW_UP,
                "Choose a release that knows this level. Kafka cannot lower it across a change of its "
                + "records."));
        } else if (level > 0 && level < MetadataVersions.LEAST_READ && Behaviour.DROPS_OLD_LEVELS.isIn(release)) {
            blocks(now, Action.of(Type.FOLLOW_UP,
                "Move to Kafka 3.9 first, and raise it there.")
                .run(new KafkaTools(analysis).viaBroker("kafka-features.sh").then("upgrade --metadata 3.9")));
        }
        if (target() >= analysis.profile().firstLevel()) {
            ofClusterId(analysis.cluster()).forEach(obstacle -> blocks("KIP-1262 needs one cluster id, but " + obstacle,
                Action.of(Type.FOLLOW_UP, "Give every log directory a meta.properties with the cluster's id.")));
        }
    }

    /** An older release stops at the first feature that it does not know. */
    private void features() {
        Map<String, Integer> levels = Releases.levels(analysis);
        List<String> unsupported = Releases.unsupported(release, levels).stream()
            .filter(name -> !name.equals(LogState.METADATA_VERSION)).toList();
        if (Releases.any().possible().contains(release) && !unsupported.isEmpty()) {
            blocks("Kafka " + release + " does not support " + AdmissionChecks.levelWords(unsupported, levels),
                Action.of(Type.FOLLOW_UP, "Stay on a release that has these features. Lowering them with kafka-features.sh may "
                    + "not be enough, because the older release still replays the records that raised them."));
        }
    }

    /** What the node's own release refuses too is reported as a refusal. */
    private void refusedSettings() {
        if (!Releases.any().possible().contains(release)) {
            return;
        }
        for (NodeSettings node : ClusterSettings.of(analysis).byId().values()) {
            Acceptance.of(node.given(), List.of(release)).refusals().stream()
                .filter(refusal -> !node.acceptance().refusals().contains(refusal))
                .filter(refusal -> !isTooSmall(refusal.key(), node.given().value(refusal.key()).orElse("")))
                .forEach(refusal -> blocks("Kafka " + release + " does not start with the settings of node " + node.id() + ": "
                    + refusal.what(), Action.of(Type.FOLLOW_UP, "Change " + refusal.key() + " on node " + node.id()
                        + " together with the release.")));
        }
    }

    /** Releases before 4.4 store an ACL for an address range, but it matches nobody. */
    private void addressRanges() {
        if (!Behaviour.APPLIES_ADDRESS_RANGES.isIn(release) || NetworkSupport.of(end) == NetworkSupport.ALL_NODES) {
            return;
        }
        List<Acl> dormant = analysis.acls().at(Long.MAX_VALUE).stream().filter(acl -> Hosts.isNetwork(acl.binding().host()))
            .toList();
        if (!dormant.isEmpty()) {
            blocks("Kafka " + release + " activates " + English.count(dormant.size(), "ACL") + " for an address range, which "
                + "earlier releases ignore: " + Names.some(dormant.stream().map(AclWords::of)), Action.of(Type.FOLLOW_UP,
                "Before the upgrade, review the ACLs for address ranges, which kraft-audit access lists. Each ALLOW will begin "
                    + "to grant access, and each DENY to refuse clients that work today."));
        }
    }

    private void migration(Migration migration) {
        if (migration.phase() == Migration.Phase.FINALISED) {
            return;
        }
        Action step = Action.of(Type.FOLLOW_UP, switch (migration.phase()) {
            case NOT_ENABLED -> "To begin the migration again, stop the controllers and move their log directories away. Then "
                + "format them with the cluster id that ZooKeeper has, and start them with "
                + "zookeeper.metadata.migration.enable=true and zookeeper.connect.";
            case WAITING -> "Set zookeeper.metadata.migration.enable=true and the controller settings on each broker that has "
                + "not registered yet, and restart it. The controller also waits for brokers that are gone but still have "
                + "replicas.";
            case DUAL_WRITE, MOVING_BROKERS -> "Restart the remaining brokers one by one with process.roles=broker and without "
                + "their ZooKeeper settings. Keep those settings on the controllers until then.";
            default -> "Restart the controllers one by one without their migration and ZooKeeper settings. After that there is "
                + "no way back to ZooKeeper.";
        });
        boolean notEnabled = migration.phase() == Migration.Phase.NOT_ENABLED;
        boolean ofControllers = notEnabled || migration.phase() == Migration.Phase.NOT_FINALISED;
        Action restart = step.on(ofControllers ? Nodes.of(analysis).quorum().voters() : migration.awaited())
            .about(Purpose.Simple.MIGRATION);
        Action[] next = notEnabled ? new Action[] {noBrokerInKraftMode(), restart} : new Action[] {restart};
        if (asked && !Behaviour.HAS_ZOOKEEPER_MODE.isIn(release)) {
            blocks("Kafka " + release + " cannot start before the migration from ZooKeeper is finalised", next);
        }
        String state = "the migration from ZooKeeper is " + (migration.phase() == Migration.Phase.DUAL_WRITE ? "in " : "")
            + MigrationWords.phase(migration);
        String progress = MigrationWords.progress(migration);
        found.add(Problem.ofCluster(RuleId.N10, migration.isBeforeImport() ? Effect.AT_RISK
                : Effect.NOTE, state + ": " + progress,
            next).pressing(next).assessed(one -> one.saying(MigrationWords.headline(migration))
                .because(IncidentWords.sentence(progress))));
    }

    /** A hold that names no node would also hold the controllers. */
    private Action noBrokerInKraftMode() {
        Nodes nodes = Nodes.of(analysis);
        List<Integer> brokers = nodes.all().stream().filter(id -> !nodes.quorum().voters().contains(id)).toList();
        return Action.of(brokers.isEmpty() ? Type.CHECK : Type.HOLD, brokers,
            "Do not start any broker in KRaft mode, because it would abandon its partition folders.");
    }

    /** Whether it is a size of segments that earlier releases accepted, and this one refuses. */
    private boolean isTooSmall(String key, String value) {
        boolean isChecked = key.equals("segment.bytes") && Behaviour.CHECKS_SMALL_TOPIC_SEGMENTS.isIn(release)
            || key.equals("log.segment.bytes") && Behaviour.CHECKS_SMALL_SEGMENTS.isIn(release);
        return isChecked && value.trim().matches("\\+?[0-9]{1,9}") && Integer.parseInt(value.trim()) < Release.LEAST_SEGMENT;
    }

    private boolean isTooSmall(Entity config, int index) {
        return config.value(index) instanceof Value.Text text && isTooSmall(config.attribute(index), text.text());
    }

    private boolean isDropped(Entity config, int index) {
        return config.value(index).isGiven() && release.drops(config.attribute(index));
    }

    private boolean hasUnsupported(Entity config) {
        for (int i = 0; i < config.size(); i++) {
            if (isTooSmall(config, i) || isDropped(config, i)) {
                return true;
            }
        }
        return false;
    }

    private void settings() {
        List<Entity> small = new ArrayList<>();
        List<String> refused = new ArrayList<>();
        Map<String, List<String>> dropped = new TreeMap<>();
        end.entities(Kind.CONFIG, this::hasUnsupported).forEach(config -> {
            for (int i = 0; i < config.size(); i++) {
                boolean bad = isTooSmall(config, i);
                if (bad && config.resource().orElseThrow().isTopic()) {
                    end.topic(config.resource().get().name()).ifPresent(small::add);
                    refused.add(config.attribute(i) + "=" + config.value(i) + " of " + config.name());
                } else if (bad || isDropped(config, i)) {
                    dropped.computeIfAbsent(config.attribute(i), key -> new ArrayList<>()).add(config.name());
                }
            }
        });
        if (!small.isEmpty()) {
            blocks("Kafka " + release + " does not start with " + Names.some(refused.stream()), Action.of(Type.ADMINISTER,
                "Before an upgrade, raise segment.bytes to " + Release.LEAST_SEGMENT
                    + " with kafka-configs.sh, while the brokers still run the old release.")
                    .with(ClusterCommands.set(small, "segment.bytes=" + Release.LEAST_SEGMENT)));
        }
        analysis.settings().forEach((id, file) -> file.values().forEach((key, value) -> {
            if (isTooSmall(key, value)) {
                blocks("Kafka " + release + " does not start with " + key + "=" + value + " in the settings of node " + id,
                    Action.of(Type.FOLLOW_UP, "Set " + key + "=" + Release.LEAST_SEGMENT + " in its settings."));
            } else if (asked && release.drops(key) && file.form() != ServerSettings.Form.TEXT_LOG) {
                dropped.computeIfAbsent(key, name -> new ArrayList<>()).add("the settings of node " + id);
            }
        }));
        if (!dropped.isEmpty() && registrations().anyMatch(node -> supported(node) < levelOf(Release.FOUR).orElseThrow())) {
            Action check = Action.of(Type.FOLLOW_UP, "Before the upgrade, check that nothing relies on the dropped settings. "
                + "message.timestamp.before.max.ms and message.timestamp.after.max.ms replace "
                + "message.timestamp.difference.max.ms.");
            Problem note = Problem.ofCluster(RULE, Effect.NOTE, "Kafka " + release + " drops " + English.and(dropped.entrySet()
                .stream().map(key -> key.getKey() + " (" + Names.some(key.getValue().stream()) + ")").toList()), check);
            found.add(asked ? note.pressing(check) : note);
        }
    }

    /** Kafka raises metadata.version only if every registration supports it, fenced or not. */
    private void formerBroker(Entity broker) {
        int id = broker.nodeId();
        Origin fenced = broker.origin(Brokers.FENCED).orElseThrow();
        long outlived = end.entities(Kind.BROKER).filter(other -> other != broker).mapToLong(other ->
            Brokers.TRUE.equals(other.value(Brokers.FENCED)) ? other.origin(Brokers.FENCED).orElseThrow().timestamp()
                : analysis.last().timestamp()).max().orElse(fenced.timestamp()) - fenced.timestamp();
        boolean othersRun = end.entities(Kind.BROKER).anyMatch(other ->
            Brokers.FALSE.equals(other.value(Brokers.FENCED)));
        if (outlived <= 0 && !fenced.checkpoint() && !othersRun) {
            return;
        }
        int own = registrations().filter(one -> !one.controller() && one.node() == id).mapToInt(UpgradeChecks::supported).max()
            .orElse(Integer.MAX_VALUE);
        int others = registrations().filter(one -> !one.controller()).mapToInt(UpgradeChecks::supported).max().orElse(0);
        if (own >= (asked ? target() : others)) {
            return;
        }
        boolean needed = end.unsortedPartitions().anyMatch(partition -> partition.partitionState().replicas().has(id));
        if (outlived >= (needed ? LONG_GONE_MS : RESTART_MS) || othersRun && (asked || fenced.checkpoint() && !needed)) {
            blocks("broker " + id + " blocks the upgrade: it has been gone since " + (fenced.checkpoint() ? "before " : "")
                + Times.second(fenced.timestamp()) + ", and its registration allows no metadata.version above "
                + MetadataVersions.shown(own), needed ? bringBack(id) : unregister(id));
        }
    }

    /** Replicas on a broker that is unregistered stay offline. */
    private static Action bringBack(int broker) {
        return Action.of(Type.START, List.of(broker), "Broker " + broker + " still has replicas, so run it on the new release. "
            + "To retire it, move its partitions to other brokers while it is running.");
    }

    private Action unregister(int broker) {
        return Action.of(Type.ADMINISTER, "Broker " + broker + " has no replicas. If it is gone for good, unregister it. "
            + "Otherwise it has to register on the new release first.")
            .with(ClusterCommands.unregister(analysis.cluster().clusterIds().stream().findFirst().orElse(""), broker));
    }

    /** Unless a release is asked about, a registration only counts once all voters run a newer release. */
    private void formerControllers() {
        List<Integer> voters = Members.of(analysis).quorum().map(Quorum::voters).orElse(List.of());
        List<Registrations.Registration> controllers = registrations().filter(Registrations.Registration::controller).toList();
        int level = asked ? target() : controllers.stream().filter(node -> voters.contains(node.node()))
            .mapToInt(UpgradeChecks::supported).min().orElse(0);
        for (Registrations.Registration node : controllers) {
            if (!voters.isEmpty() && !voters.contains(node.node()) && supported(node) < level) {
                blocks(RegistrationWords.subject(node) + " is not a voter, and its registration allows no metadata.version above "
                    + MetadataVersions.shown(supported(node)), registerAgain(node.node()));
            }
        }
    }

    /** In a static quorum, a controller only registers if it is in its own list. The voters ignore that list. */
    private Action registerAgain(int controller) {
        String text = "Start a controller with that node id once on the new release, as an observer, so that it registers again.";
        if (QuorumChecks.voters(analysis).isEmpty()) {
            text += " Its own " + QuorumChecks.VOTERS + " has to name today's voters and itself. Change that setting on no other "
                + "node, and run only one such controller at a time, while the quorum has a leader.";
        }
        if (Nodes.of(analysis).brokers().contains(controller)) {
            text += " A broker has the same id, so give that node the controller role and listener for this one start.";
        }
        return Action.of(Type.FOLLOW_UP, List.of(controller), text + " Stop the controller once its server.log says \"Our "
            + "registration has been persisted\". From metadata.version 4.4-IV2 on, you can unregister it.")
            .about(Purpose.Simple.NEW_REGISTRATION);
    }
}
