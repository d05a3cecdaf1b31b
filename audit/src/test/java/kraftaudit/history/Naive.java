package kraftaudit.history;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.metadata.LeaderRecoveryState;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;

/** The plainest possible answers from one of Kafka's images. They share no code with the product. */
final class Naive {
    private static final String MIN_ISR = "min.insync.replicas";

    private Naive() {
    }

    /** The values of each topic, partition, config, ACL and broker, by a key such as {@code partition ID-3}. */
    static Map<String, Map<String, String>> values(MetadataImage image) {
        Map<String, Map<String, String>> all = new HashMap<>();
        for (TopicImage topic : image.topics().topicsById().values()) {
            all.put("topic " + topic.id(), Map.of("topicId", topic.id().toString()));
            topic.partitions().forEach((index, p) -> all.put("partition " + topic.id() + "-" + index, Map.of(
                "leader", p.hasLeader() ? "" + p.leader : "none", "isr", p.isr.length == 0 ? "none" : ids(p.isr), "replicas",
                ids(p.replicas),
                "addingReplicas", ids(p.addingReplicas), "removingReplicas", ids(p.removingReplicas),
                "eligibleLeaderReplicas", ids(p.elr), "lastKnownElr", ids(p.lastKnownElr),
                "leaderEpoch", "" + p.leaderEpoch, "partitionEpoch", "" + p.partitionEpoch,
                "leaderRecoveryState", p.leaderRecoveryState == LeaderRecoveryState.RECOVERING ? "recovering" : "")));
        }
        image.configs().resourceData().forEach((resource, config) -> all.put(
            ("config " + resource.type().name().toLowerCase(Locale.ROOT) + " " + resource.name()).strip(), config.toMap()));
        image.acls().acls().forEach((id, acl) -> all.put("acl " + id, Map.of(acl.principal(), acl.permissionType() + " "
            + acl.operation() + " from " + acl.host())));
        image.cluster().brokers().forEach((id, broker) -> all.put("broker " + id, Map.of("fenced", "" + broker.fenced(),
            "inControlledShutdown", broker.inControlledShutdown() ? "true" : "", "brokerEpoch", "" + broker.epoch())));
        return all;
    }

    private static String ids(int[] ids) {
        return IntStream.of(ids).mapToObj(Integer::toString).collect(Collectors.joining(", "));
    }

    /** {@code OFFLINE} or {@code BELOW_MIN_ISR}, by the key of the partition. */
    static Map<String, String> trouble(MetadataImage image, Canary canary) {
        Map<String, String> trouble = new TreeMap<>();
        for (TopicImage topic : image.topics().topicsById().values()) {
            topic.partitions().forEach((index, p) -> {
                int least = Stream.of(new ConfigResource(ConfigResource.Type.TOPIC, topic.name()),
                        new ConfigResource(ConfigResource.Type.BROKER, canary == Canary.NO_VALUE_OF_LEADER ? "" : "" + p.leader),
                        new ConfigResource(ConfigResource.Type.BROKER, ""))
                    .map(resource -> image.configs().configMapForResource(resource).get(MIN_ISR)).filter(Objects::nonNull)
                    .mapToInt(Integer::parseInt).findFirst().orElse(1);
                if (!p.hasLeader() || p.isr.length < (canary == Canary.MIN_ISR_NOT_CAPPED ? least
                    : Math.min(least, p.replicas.length))) {
                    trouble.put("partition " + topic.id() + "-" + index, p.hasLeader() ? "BELOW_MIN_ISR" : "OFFLINE");
                }
            });
        }
        return trouble;
    }

    /** The partitions whose new leader was in neither the ISR nor the ELR. */
    static Set<String> uncleanlyElected(MetadataImage before, MetadataImage after) {
        Set<String> found = new TreeSet<>();
        after.topics().topicsById().forEach((id, topic) -> topic.partitions().forEach((index, now) -> {
            PartitionRegistration old = before.topics().getPartition(id, index);
            if (old != null && now.hasLeader() && now.leader != old.leader
                && now.leaderRecoveryState == LeaderRecoveryState.RECOVERING
                && !Replicas.contains(old.isr, now.leader) && !Replicas.contains(old.elr, now.leader)) {
                found.add("partition " + id + "-" + index);
            }
        }));
        return found;
    }
}
