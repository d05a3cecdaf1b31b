package kraftaudit.audit.rules.nodefacts;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.state.ConfigResource;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Value;

/**
 * A dynamic setting that sets a broker apart.
 *
 * @param value       empty for a secret
 * @param isAlone     whether there are other brokers, and none of them has the setting
 * @param isInherited whether it was set before a broker with this id was unregistered. Kafka keeps it for the next one
 */
public record BrokerOverride(int broker, String key, Optional<String> value, boolean isAlone, boolean isInherited) {
    private static final String CORDON = "cordoned.log.dirs";
    private static final Pattern LIMIT_FOR_CLIENTS =
        Pattern.compile("message\\.max\\.bytes|min\\.insync\\.replicas|log\\.message\\.timestamp.*|.*max\\.connection.*");

    /** Those that only one broker has, that a broker has inherited, or that cordon it. Worked out once for each analysis. */
    public static List<BrokerOverride> of(Analysis analysis) {
        record All(List<BrokerOverride> overrides) {
        }
        return analysis.derived(All.class, self -> new All(find(self))).overrides();
    }

    private static List<BrokerOverride> find(Analysis analysis) {
        Map<ConfigResource, Integer> brokers = Nodes.of(analysis).brokers().stream()
            .collect(Collectors.toMap(ConfigResource::broker, id -> id));
        List<Entity> configs = analysis.end().stream()
            .flatMap(end -> end.entities(Kind.CONFIG, config -> config.resource().filter(brokers::containsKey).isPresent()))
            .toList();
        List<BrokerOverride> overrides = new ArrayList<>();
        for (Entity config : configs) {
            int broker = brokers.get(config.resource().orElseThrow());
            long unregistered = lastUnregistration(analysis, broker);
            for (int i = 0; i < config.size(); i++) {
                String key = config.attribute(i);
                // A reassignment sets throttles on the brokers that it involves.
                boolean isAlone = brokers.size() > 1 && !key.endsWith(".throttled.rate")
                    && configs.stream().filter(other -> other.value(key).isGiven()).count() == 1;
                Optional<String> value = config.value(i) instanceof Value.Text text ? Optional.of(text.text()) : Optional.empty();
                BrokerOverride override = new BrokerOverride(broker, key, value, isAlone,
                    config.origin(i).offset() < unregistered);
                if (config.value(i).isGiven() && (isAlone || override.isWorthALook())) {
                    overrides.add(override);
                }
            }
        }
        return List.copyOf(overrides);
    }

    /** Its offset; -1 if there is none, or no broker has registered with that id since. */
    private static long lastUnregistration(Analysis analysis, int broker) {
        if (analysis.entitiesAtEnd(Kind.BROKER).noneMatch(one -> one.nodeId() == broker)) {
            return -1;
        }
        return analysis.cluster().events(Event.UnregisterBroker.class)
            .filter(event -> event.brokerId() == broker).mapToLong(event -> event.at().offset()).max().orElse(-1);
    }

    public boolean isCordon() {
        return key.equals(CORDON) && value.filter(directories -> !directories.isBlank()).isPresent();
    }

    /** A limit can make this broker refuse what the others accept. Healthy clusters often tune other settings. */
    public boolean isWorthALook() {
        return isInherited || isCordon() || isAlone && LIMIT_FOR_CLIENTS.matcher(key).matches();
    }

    public String clause() {
        return key + " is set dynamically" + value.map(" to "::concat).orElse("") + " on broker " + broker
            + (isAlone ? " alone" : "");
    }
}
