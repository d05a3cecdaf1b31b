package kraftaudit.replay.state;

import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.reader.identity.DirectoryId;

/** The metadata of a cluster at one offset. Partitions are kept in their topics, everything else by kind and key. */
public final class ClusterState {
    /** Whether records are missing, so that things can exist that no record here has named. */
    private boolean partial;
    /** The log has a gap that ends here, in which older values may have changed; 0 if it has none. */
    private long doubtedBelow;
    private final Map<Kind, Map<Object, NamedEntity>> byKey = new EnumMap<>(Kind.class);
    private final Map<String, NamedEntity> topicsByName = new HashMap<>();
    /** The partitions that records have changed. */
    private final PartitionIndex<PartitionEntity> recent = new PartitionIndex<>();
    private int added;
    /** All topics in the order of reports; empty if that has to be found out. */
    private List<NamedEntity> topics = List.of();

    ClusterState(boolean partial) {
        this.partial = partial;
        for (Kind kind : Kind.values()) {
            byKey.put(kind, new HashMap<>());
        }
    }

    // ---- what it holds ----

    /** All entities of a kind in the order of reports: by name, partitions and nodes by number. */
    public Stream<Entity> entities(Kind kind) {
        if (kind == Kind.PARTITION) {
            return topics().stream().flatMap(topic -> topic.partitions().all().stream());
        }
        return (kind == Kind.TOPIC ? topics().stream() : all(kind).stream().sorted(ClusterState::order)).map(Entity.class::cast);
    }

    /** Kept, since reports need it several times. */
    List<NamedEntity> topics() {
        if (topics.isEmpty()) {
            topics = all(Kind.TOPIC).stream().sorted(ClusterState::order).toList();
        }
        return topics;
    }

    /** The order of reports. */
    static int order(Entity one, Entity other) {
        int order = one.kind().compareTo(other.kind());
        order = order != 0 ? order : Integer.compare(one.nodeId(), other.nodeId());
        order = order != 0 ? order : one.topic().name().compareTo(other.topic().name());
        order = order != 0 ? order : Integer.compare(one.partition(), other.partition());
        return order != 0 ? order : first(one).compareTo(first(other));
    }

    private static String first(Entity entity) {
        return entity.size() == 0 ? "" : entity.attribute(0) + " " + entity.value(0);
    }

    /** Everything, kind by kind. */
    public Stream<Entity> entities() {
        return Stream.of(Kind.values()).flatMap(this::entities);
    }

    /** The settings of a topic, a broker and so on, by their name in reports. */
    public Optional<Entity> config(String resource) {
        return Optional.ofNullable(byKey.get(Kind.CONFIG).get(resource));
    }

    /** One dynamic setting: {@link Value#NONE} if it is not set, {@link Value#UNKNOWN} if the capture does not show it. */
    public Value setting(ConfigResource resource, String name) {
        Entity config = byKey.get(Kind.CONFIG).get(resource.toString());
        Entity topic = partial && resource.isTopic() ? topicsByName.get(resource.name()) : null;
        if (topic != null && topic.size() > 0 && topic.origin(0).offset() >= doubtedBelow) {
            // The log holds the whole life of this topic.
            return config == null || !config.value(name).isGiven() ? Value.NONE : certain(config, name);
        }
        return config != null ? certain(config, name) : partial ? Value.UNKNOWN : Value.NONE;
    }

    /** The topic with a name. */
    public Optional<Entity> topic(String name) {
        return Optional.ofNullable(topicsByName.get(name));
    }

    /** The topic with an id. */
    public Optional<Entity> topicWithId(DirectoryId id) {
        return Optional.ofNullable(byKey.get(Kind.TOPIC).get(id));
    }

    /** The partitions of a topic, by number. */
    public List<Entity> partitions(Entity topic) {
        NamedEntity here = find(topic.target());
        return here == null || here.partitionCount() == 0 ? List.of() : List.copyOf(here.partitions().all());
    }

    /** How many entities of a kind there are. */
    public int count(Kind kind) {
        return kind == Kind.PARTITION ? all(Kind.TOPIC).stream().mapToInt(Entity::partitionCount).sum() : all(kind).size();
    }

    /** How many topics or ACLs are known only by their id. Lists by name lack them. */
    public int unnamed(Kind kind) {
        return (int) all(kind).stream().filter(entity -> !entity.isNamed()).count();
    }

    /** Whether more can exist than it holds, because records are missing and no checkpoint makes up for them. */
    public boolean isPartial() {
        return partial;
    }

    // ---- gaps ----

    /** Goes on after a gap in the log. All values are kept, but count as doubted until a record sets them again. */
    void passGap(long end) {
        partial = true;
        doubtedBelow = end;
    }

    /** Values that were set below this offset may have changed since, in a gap of the log; 0 if all are certain. */
    public long doubtedBelow() {
        return doubtedBelow;
    }

    /** The value of an attribute, or {@link Value#UNKNOWN} if it may have changed in a gap of the log. */
    public Value certain(Entity entity, String attribute) {
        return doubtedBelow == 0 || entity.origin(attribute).filter(at -> at.offset() >= doubtedBelow).isPresent()
            ? entity.value(attribute) : Value.UNKNOWN;
    }

    /** The values of a partition, with those unknown that may have changed in a gap of the log. */
    public PartitionState certain(Entity partition) {
        return doubtedBelow > 0 && partition instanceof PartitionEntity doubted && doubted.partitionState().exists()
            ? doubted.since(doubtedBelow) : partition.partitionState();
    }

    // ---- for those who change it ----

    /** In no particular order. */
    Collection<NamedEntity> all(Kind kind) {
        return byKey.get(kind).values();
    }

    /** The entity, or null. */
    NamedEntity find(Target target) {
        return byKey.get(target.kind()).get(target.key());
    }

    /** The topic, or null. */
    NamedEntity findTopic(DirectoryId id) {
        return byKey.get(Kind.TOPIC).get(id);
    }

    /** The partition of a record, or null. */
    PartitionEntity findPartition(PartitionEdit edit) {
        PartitionEntity partition = recent.get(edit);
        if (partition == null) {
            NamedEntity topic = findTopic(edit.topic());
            partition = topic == null ? null : topic.partitions().get(edit.partition());
            if (partition != null) {
                recent.put(partition);
            }
        }
        return partition;
    }

    /** The partition of a record if an earlier record has changed it; otherwise null. */
    PartitionEntity recentPartition(PartitionEdit edit) {
        return recent.get(edit);
    }

    void forgetPartition(NamedEntity topic, int number) {
        PartitionEntity partition = topic.partitions().get(number);
        if (partition != null) {
            recent.remove(partition);
            topic.partitions().remove(number);
        }
    }

    /** Whether some topic is known only by its id. */
    boolean lacksTopicNames() {
        return topicsByName.size() < all(Kind.TOPIC).size();
    }

    /** Adds an entity without attributes, in place of any that has its key. */
    NamedEntity add(Target target, Values unset) {
        NamedEntity entity = new NamedEntity(target, unset, ++added);
        NamedEntity replaced = byKey.get(target.kind()).put(target.key(), entity);
        if (target.kind() == Kind.TOPIC) {
            if (replaced != null) {
                replaced.partitions().all().forEach(recent::remove);
            }
            topics = List.of();
            if (target.isNamed()) {
                topicsByName.put(target.name(), entity);
            }
        }
        return entity;
    }

    NamedEntity findOrAdd(Target target, Values unset) {
        NamedEntity known = find(target);
        return known != null ? known : add(target, unset);
    }

    void forget(Target target) {
        NamedEntity entity = byKey.get(target.kind()).remove(target.key());
        if (entity != null && target.kind() == Kind.TOPIC) {
            topicsByName.remove(entity.name(), entity);
            entity.partitions().all().forEach(recent::remove);
            topics = List.of();
        }
    }

    // ---- two states ----

    /**
     * Lists the changes that lead from this state to another, entity by entity in the order of reports.
     *
     * @param at       the origin that the changes get
     * @param listener gets entities as they are in the other state, or as they are here if the other state does not have them
     */
    public void differences(ClusterState other, Origin at, Change.Listener listener) {
        StateDifferences.between(this, other, at).forEach(listener::changed);
    }

    /** The entity of this state that corresponds to one of another state, or null. */
    Entity same(Entity entity) {
        NamedEntity known = find(entity.target());
        return known == null || entity.kind() != Kind.PARTITION ? known : known.partitions().get(entity.partition());
    }

    /** Takes over from an earlier state what a checkpoint does not say: which record set a value, and who leads the quorum. */
    void keepOrigins(ClusterState earlier) {
        earlier.entities().forEach(known -> {
            Entity entity = same(known);
            if (entity instanceof PartitionEntity partition) {
                partition.keepOrigins((PartitionEntity) known);
            } else if (entity instanceof NamedEntity named) {
                named.keepOrigins(known);
            }
        });
        Entity cluster = earlier.find(Target.CLUSTER);
        if (cluster != null) {
            cluster.origin(RecordTypes.QUORUM_LEADER).ifPresent(origin -> findOrAdd(Target.CLUSTER, Values.NONE)
                .set(RecordTypes.QUORUM_LEADER, earlier.certain(cluster, RecordTypes.QUORUM_LEADER), origin));
        }
    }
}
