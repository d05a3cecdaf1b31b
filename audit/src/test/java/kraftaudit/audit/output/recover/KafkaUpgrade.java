package kraftaudit.audit.output.recover;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.controller.FeatureControlManager;
import org.apache.kafka.controller.QuorumFeatures;
import org.apache.kafka.metadata.VersionRange;
import org.apache.kafka.server.common.MetadataVersion;

/** Kafka's own answer to {@code kafka-features upgrade}. The class that gives it is open only to its own package. */
final class KafkaUpgrade {
    private static final String LEVEL = "metadata.version";

    private KafkaUpgrade() {
    }

    /** What this release supports of {@code metadata.version}. */
    static VersionRange ofThisRelease() {
        return QuorumFeatures.defaultSupportedFeatureMap(false).get(LEVEL);
    }

    /**
     * Asks for the newest level of this release.
     *
     * @param from        the level in force
     * @param controllers what the registered controllers support
     * @return Kafka's error, such as {@code NONE} or {@code INVALID_UPDATE_VERSION}, with its message
     */
    static String toTheNewestLevel(short from, Map<Integer, VersionRange> controllers) throws ReflectiveOperationException {
        Map<Integer, Map<String, VersionRange>> features = new TreeMap<>();
        controllers.forEach((id, range) -> features.put(id, Map.of(LEVEL, range)));
        Class<?> describer = Class.forName("org.apache.kafka.controller.ClusterFeatureSupportDescriber");
        Object registered = Proxy.newProxyInstance(describer.getClassLoader(), new Class<?>[] {describer},
            (proxy, method, arguments) -> method.getName().equals("controllerSupported") ? features.entrySet().iterator()
                : Map.of().entrySet().iterator());
        FeatureControlManager.Builder builder = new FeatureControlManager.Builder();
        call(builder, "setQuorumFeatures", new QuorumFeatures(1, QuorumFeatures.defaultSupportedFeatureMap(false), List.of(1)));
        call(builder, "setClusterFeatureSupportDescriber", registered);
        FeatureControlManager manager = builder.build();
        manager.replay(new FeatureLevelRecord().setName(LEVEL).setFeatureLevel(from));
        Object result = call(manager, "updateFeatures", Map.of(LEVEL, MetadataVersion.latestProduction().featureLevel()),
            Map.of(LEVEL, FeatureUpdate.UpgradeType.UPGRADE), false, 0);
        return call(result, "response").toString();
    }

    private static Object call(Object on, String name, Object... arguments) throws ReflectiveOperationException {
        Method method = Stream.of(on.getClass().getDeclaredMethods()).filter(m -> m.getName().equals(name)).findFirst()
            .orElseThrow();
        method.setAccessible(true);
        return method.invoke(on, arguments);
    }
}
