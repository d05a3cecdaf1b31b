package kraftaudit.audit.views.changes;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import kraftaudit.audit.facts.replicas.TopicSettings;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.ConfigResource;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;

/** The settings of brokers that a topic inherits unless it has its own. */
final class InheritedSettings {
    private InheritedSettings() {
    }

    /** Whether a filter names a topic that inherits this attribute of these settings. */
    static boolean reaches(Wanted wanted, ClusterState state, Entity settings, String attribute) {
        Optional<ConfigResource> brokers = settings.resource().filter(resource -> resource.type() == ConfigResource.BROKER);
        String topicKey = TopicSettings.BY_BROKER_KEY.get(attribute);
        if (brokers.isEmpty() || wanted.name().isEmpty() || wanted.principal().isPresent() || topicKey == null
            || !wanted.kinds().isEmpty() && !wanted.kinds().contains(Kind.CONFIG)) {
            return false;
        }
        Wanted named = new Wanted(Set.of(), wanted.name(), OptionalInt.empty(), Optional.empty());
        return state.entities(Kind.TOPIC).filter(named::wants)
            .anyMatch(topic -> !state.setting(ConfigResource.topic(topic.name()), topicKey).isGiven());
    }
}
