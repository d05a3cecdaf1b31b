package kraftaudit.audit.nodefacts;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.nodes.Nodes;
import kraftaudit.replay.state.ConfigResource;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Value;

/** A dynamic setting that only one of several brokers has. */
public record BrokerOverride(int broker, String key, String value) {
    private static final Pattern LIMIT_FOR_CLIENTS =
        Pattern.compile("message\\.max\\.bytes|min\\.insync\\.replicas|log\\.message\\.timestamp.*|.*max\\.connection.*");

    /** Secrets are left out, and so are the throttles that a reassignment sets. */
    public static List<BrokerOverride> of(Analysis analysis) {
        Map<ConfigResource, Integer> brokers = Nodes.of(analysis).brokers().stream()
            .collect(Collectors.toMap(ConfigResource::broker, id -> id));
        List<Entity> configs = analysis.end().stream().flatMap(end -> end.entities(Kind.CONFIG))
            .filter(config -> brokers.size() > 1 && config.resource().filter(brokers::containsKey).isPresent()).toList();
        List<BrokerOverride> overrides = new ArrayList<>();
        for (Entity config : configs) {
            for (int i = 0; i < config.size(); i++) {
                String key = config.attribute(i);
                boolean isAlone = configs.stream().filter(other -> other.value(key).isGiven()).count() == 1;
                boolean isUsual = key.endsWith(".throttled.rate") || Differences.isOwnToEachNode(key);
                if (isAlone && !isUsual && config.value(i) instanceof Value.Text text) {
                    overrides.add(new BrokerOverride(brokers.get(config.resource().orElseThrow()), key, text.text()));
                }
            }
        }
        return overrides;
    }

    /** Whether it can make this broker refuse what the others accept. Healthy clusters often tune other settings. */
    public boolean limitsClients() {
        return LIMIT_FOR_CLIENTS.matcher(key).matches();
    }

    public String clause() {
        return key + " is set dynamically to " + value + " on broker " + broker + " alone";
    }
}
