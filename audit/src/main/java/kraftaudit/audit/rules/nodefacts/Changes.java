package kraftaudit.audit.rules.nodefacts;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import kraftaudit.audit.facts.settings.Releases;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.reader.settings.MetadataVersions;
import kraftaudit.reader.settings.SettingValue;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.plan.members.Concern;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.NodeLog;

/** What is different on a node since its last good start. */
record Changes(NodeFiles node, KafkaProcess good) {

    static List<NodeFact> of(NodeFiles node) {
        // The text logs of two machines with one id read as those of one node.
        boolean hasTwin = Members.of(node.analysis()).concerned(Concern.Type.TWIN).contains(node.id());
        return node.lastGoodStart().filter(any -> !hasTwin).map(good -> new Changes(node, good).facts()).orElse(List.of());
    }

    private List<NodeFact> facts() {
        return Stream.of(release().stream(), clusterId().stream(), nodeId().stream(), settings(), directoryId().stream())
            .flatMap(Function.identity()).toList();
    }

    private Optional<NodeFact> release() {
        if (good.release().isEmpty() || node.release().isEmpty() || good.release().equals(node.release())) {
            return Optional.empty();
        }
        String text = "Kafka was " + good.release().get() + ", and is now " + node.release().get();
        Integer level = Releases.levels(node.analysis()).get(LogState.METADATA_VERSION);
        if (level != null) {
            text += "; metadata.version is " + MetadataVersions.shown(level);
        } else if (node.analysis().coverage().isComplete() && !Releases.isConfluentServer(node.analysis())) {
            text += "; the metadata log has no metadata.version";
        }
        return Optional.of(fact("release", text, node.process().orElseThrow().line().toString()));
    }

    private Optional<NodeFact> clusterId() {
        Optional<NodeLog> then = node.parts().filter(part -> part.processes().stream().anyMatch(one -> one == good)).findFirst();
        return then.flatMap(NodeLog::clusterId).flatMap(before -> node.clusterId().filter(now -> !now.equals(before))
            .map(now -> changed("cluster.id", before, now, node.metaProperties())));
    }

    private Optional<NodeFact> nodeId() {
        return node.copy().map(NodeCopy::id).filter(now -> now != node.id())
            .map(now -> changed("node.id", Integer.toString(node.id()), now.toString(), node.metaProperties()));
    }

    private Optional<NodeFact> directoryId() {
        List<String> registered = node.analysis().end().stream().flatMap(end -> end.entities(Kind.BROKER)
            .filter(broker -> broker.nodeId() == node.id()).flatMap(broker -> Broker.of(end, broker).directories().stream()))
            .toList();
        // With several directories, nothing says which id was whose.
        return node.copy().filter(copy -> copy.configured().size() == 1 && registered.size() == 1)
            .flatMap(copy -> copy.disks().get(0).id()).map(DirectoryId::toString).filter(now -> !registered.contains(now))
            .map(now -> changed("directory.id", registered.get(0), now, node.metaProperties()));
    }

    /** A start that fails early prints no settings. Then the file stands for them, if it was edited since the good start. */
    private Stream<NodeFact> settings() {
        Optional<NodeFiles.Source> now = node.process().flatMap(NodeFiles::printedBy)
            .or(() -> node.file().filter(any -> !node.isFileOlderThan(good)));
        if (now.isEmpty() || good.settings().isEmpty()) {
            return Stream.empty();
        }
        return ValueWords.keys(good.settings().get(), now.get().settings()).flatMap(key -> setting(key, now.get()).stream());
    }

    private Optional<NodeFact> setting(String key, NodeFiles.Source source) {
        SettingValue before = good.settings().orElseThrow().compared(key);
        SettingValue now = source.settings().compared(key);
        if (!before.differsFrom(now) || node.isDynamic(key)) {
            return Optional.empty();
        }
        String place = node.file().filter(file -> file.settings().compared(key).equals(now)).orElse(source).place();
        if (ValueWords.isHidden(before) && ValueWords.isHidden(now)) {
            return Optional.of(fact(key, key + " has another value, which is not shown", place));
        }
        return ValueWords.entries(now, before, "gained", "lost").map(words -> fact(key, key + " " + words, place))
            .or(() -> Optional.of(changed(key, ValueWords.of(key, before), ValueWords.of(key, now), place)));
    }

    private NodeFact changed(String key, String before, String now, String place) {
        return fact(key, key + " was " + before + ", and is now " + now, place);
    }

    private NodeFact fact(String subject, String text, String place) {
        return node.fact(NodeFact.Kind.CHANGED, subject, text, 0, List.of(place, good.line().toString()));
    }
}
