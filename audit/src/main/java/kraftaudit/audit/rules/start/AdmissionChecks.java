package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.settings.ClusterSettings;
import kraftaudit.audit.facts.settings.NodeSettings;
import kraftaudit.audit.facts.settings.Releases;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.settings.Behaviour;
import kraftaudit.reader.settings.MetadataVersions;
import kraftaudit.reader.settings.Release;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.ConfigResource;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;

/** N14: what the metadata demands of a node before it can register and load its partitions. */
final class AdmissionChecks {
    static final RuleId RULE = RuleId.N14;
    /** 3.7-IV2, from which the metadata knows the directory of each replica. */
    private static final int FIRST_WITH_DIRECTORIES = 17;
    private static final String TIERING = "remote.log.storage.system.enable";

    private final Analysis analysis;
    private final ClusterState end;
    private final BrokerCopy node;
    private final Map<String, Integer> levels;
    private final List<Problem> found = new ArrayList<>();

    private AdmissionChecks(Analysis analysis, ClusterState end, BrokerCopy node) {
        this.analysis = analysis;
        this.end = end;
        this.node = node;
        levels = Releases.levels(analysis);
    }

    static List<Problem> of(Analysis analysis, BrokerCopy node) {
        if (analysis.end().isEmpty() || analysis.last().offset() < 0 || node.id() < 0) {
            return List.of();
        }
        AdmissionChecks checks = new AdmissionChecks(analysis, analysis.end().get(), node);
        checks.features();
        BootstrapCheck.of(analysis, node).ifPresent(checks.found::add);
        DowngradeCheck.of(analysis, node).ifPresent(checks.found::add);
        node.node().disks().forEach(checks::directoryOfAnother);
        NodeSettings settings = ClusterSettings.of(analysis).byId().get(node.id());
        if (settings != null && settings.given().isBroker()) {
            checks.severalDirectories(settings);
            checks.tieredTopics(settings);
        }
        return checks.found;
    }

    private void refuses(String what, Action fix) {
        Problem problem = Problem.of(RULE, Effect.REFUSES, node, what, fix);
        found.add(SettingsChecks.atItsNextStart(analysis, node, problem));
    }

    /** Only a text log can show such a release: the controller raises no level beyond what the registrations support. */
    private void features() {
        boolean inLog = analysis.textLogs().ofNode(node.id()).stream().anyMatch(log -> log.release().isPresent());
        boolean levelsAreKnown = inLog && Releases.unsupported(Release.NEWEST, levels).isEmpty();
        if (!levelsAreKnown || SettingsChecks.seemsToRun(analysis, node)) {
            return;
        }
        Releases releases = Releases.of(analysis, node.id());
        List<List<String>> unsupported = releases.possible().stream().map(release -> Releases.unsupported(release, levels))
            .toList();
        if (unsupported.stream().noneMatch(List::isEmpty)) {
            refuses("it last ran " + releases + ", which does not support " + levelWords(unsupported.get(0), levels),
                Action.of(Type.CHANGE_SETTING, "Install the release that the other nodes run."));
        }
    }

    /** Such as {@code group.version 1 and metadata.version 25 (4.0-IV3)}. */
    static String levelWords(List<String> features, Map<String, Integer> levels) {
        return English.and(features.stream().map(name -> name + " " + (name.equals(LogState.METADATA_VERSION)
            ? MetadataVersions.shown(levels.get(name)) : levels.get(name).toString())).toList());
    }

    /** The controller refuses a directory that another broker has registered, as after a disk image was cloned. */
    private void directoryOfAnother(Disk disk) {
        Optional<String> id = disk.id().map(DirectoryId::toString);
        if (id.isEmpty() || disk.nodeId().orElse(-1) != node.id()) {
            return;
        }
        end.entities(Kind.BROKER).filter(other -> other.nodeId() != node.id())
            .filter(other -> Broker.of(end, other).directories().contains(id.get())).findFirst()
            .ifPresent(other -> refuses(disk.label() + " has the directory id that broker " + other.nodeId() + " has registered",
                Action.of(Type.REPAIR_FILES, "If the disk is a clone, remove the line directory.id from its meta.properties, so "
                    + "that Kafka gives it a new one. If it is broker " + other.nodeId() + "'s own disk, give it back.")));
    }

    private void severalDirectories(NodeSettings settings) {
        int level = levels.getOrDefault(LogState.METADATA_VERSION, FIRST_WITH_DIRECTORIES);
        if (settings.given().list("log.dirs").stream().distinct().count() > 1 && level < FIRST_WITH_DIRECTORIES
            && settings.releases().certainly(Behaviour.CHECKS_LEVEL_FOR_JBOD)) {
            found.add(Problem.of(RULE, Effect.NOTE, node, Clause.it("has several log directories, which metadata.version "
                + MetadataVersions.shown(level) + " does not support: it starts, but logs a metadata fault"),
                Action.of(Type.ADMINISTER, "Raise metadata.version to 3.7 or above with kafka-features.sh.")));
        }
    }

    private void tieredTopics(NodeSettings settings) {
        if (!settings.flag(TIERING).equals(Optional.of(false))) {
            return;
        }
        List<Entity> tiered = end.entities(Kind.CONFIG).flatMap(config -> config.resource().stream())
            .filter(ConfigResource::isTopic).filter(topic -> end.isTiered(topic.name()))
            .flatMap(topic -> end.topic(topic.name()).stream()).filter(topic -> end.partitions(topic).stream()
                .anyMatch(partition -> partition.partitionState().replicas().has(node.id()))).toList();
        if (!tiered.isEmpty()) {
            String topics = Names.some(tiered.stream().map(Entity::name));
            found.add(Problem.of(RULE, Effect.AT_RISK, node, Clause.it("has replicas of " + topics
                + " with remote.storage.enable, but " + TIERING + " is off, so it cannot serve what is in remote storage, and "
                + "can refuse to start"), Action.of(Type.CHANGE_SETTING, "Give it the settings for tiered storage that "
                + "the topics were created with, including " + TIERING + "=true.")));
        }
    }
}
