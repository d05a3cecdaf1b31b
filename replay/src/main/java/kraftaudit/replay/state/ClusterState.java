package kraftaudit.replay.state;

import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.reader.identity.DirectoryId;

/** The metadata of a cluster at one offset. Partitions are kept in their topics, everything else by kind and key. */
public final class ClusterState {
    /** Whether records are missing, so that things can exist that no record here has named. */
    private boolean partial;
    private final SortedMap<String, Long> unexamined = new TreeMap<>();
    /** The log has a gap that ends here, in which older values may have changed; 0 if it has none. */
    private long doubtedBelow;
    private final Map<Kind, Map<Object, NamedEntity>> byKey = new EnumMap<>(Kind.class);
    private final Map<String, NamedEntity> topicsByName = new HashMap<>();
    private final PartitionIndex index = new PartitionIndex();
    /** The settings that were incomplete when they were added. */
    private final Map<Object, NamedEntity> onceIncomplete = new HashMap<>();
    private int added;
    /** Null until somebody asks for it. */
    private Edited edited;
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
        return (kind == Kind.TOPIC ? topics() : sorted(all(kind))).stream().map(Entity.class::cast);
    }

    /** The wanted entities of a kind in the order of reports. If they are few, this saves sorting all the others. */
    public Stream<Entity> entities(Kind kind, Predicate<Entity> wanted) {
        if (kind != Kind.PARTITION) {
            return sorted(all(kind).stream().filter(wanted).toList()).stream().map(Entity.class::cast);
        }
        List<NamedEntity> some = all(Kind.TOPIC).stream().filter(topic -> topic.partitions().anyMatch(wanted)).toList();
        return sorted(some).stream().<Entity>flatMap(topic -> topic.partitions().all().stream()).filter(wanted);
    }

    /** All partitions, in no particular order. A search that ends early need not wait for all topics to be sorted. */
    public Stream<Entity> unsortedPartitions() {
        return all(Kind.TOPIC).stream().flatMap(topic -> topic.partitions().all().stream());
    }

    /** All topics, in no particular order. */
    public Collection<Entity> unsortedTopics() {
        return unsorted(Kind.TOPIC);
    }

    /** All entities of a kind other than partitions, in no particular order. */
    public Collection<Entity> unsorted(Kind kind) {
        return Collections.unmodifiableCollection(all(kind));
    }

    /** Kept, since reports need it several times. */
    List<NamedEntity> topics() {
        if (topics.isEmpty()) {
            topics = sorted(all(Kind.TOPIC));
        }
        return topics;
    }

    private static List<NamedEntity> sorted(Collection<NamedEntity> entities) {
        return entities.stream().map(entity -> new Place(entity.nodeId(), entity.name(), entity)).sorted()
            .map(Place::entity).toList();
    }

    /** What mostly decides the {@link #order}, at hand: in a large cluster, reading it from the entity takes most of the time. */
    private record Place(int nodeId, String name, NamedEntity entity) implements Comparable<Place> {
        @Override
        public int compareTo(Place other) {
            int order = nodeId == other.nodeId ? name.compareTo(other.name) : Integer.compare(nodeId, other.nodeId);
            return order != 0 ? order : order(entity, other.entity);
        }
    }

    /** The order of reports. */
    public static int order(Entity one, Entity other) {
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

    /** Whether a topic is known to keep its old segments in remote storage. No setting of a broker can turn that on. */
    public boolean isTiered(String topic) {
        return setting(ConfigResource.topic(topic), "remote.storage.enable") instanceof Value.Text text
            && text.text().trim().equalsIgnoreCase("true");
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

    /** How many sound records of each type lead to this state although their effect is not known. */
    public SortedMap<String, Long> unexamined() {
        return Collections.unmodifiableSortedMap(unexamined);
    }

    void addUnexamined(String type) {
        unexamined.merge(type, 1L, Long::sum);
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

    /** The partition, or null. */
    PartitionEntity findPartition(PartitionKey key) {
        return index.get(key.topicMost(), key.topicLeast(), key.partition());
    }

    /** The partition of a change, or null. */
    PartitionEntity findPartition(PlainChanges changes, int change) {
        return index.get(changes, change);
    }

    /** See {@link Edit.Sink#expect}. */
    void expect(int[] hashes, int from, int to) {
        index.expect(hashes, from, to);
    }

    /** Growing step by step would take twice the memory. */
    void makeRoom(int partitions) {
        index.makeRoom(partitions);
    }

    PartitionEntity addPartition(NamedEntity topic, int number, PartitionState values, Origin origin) {
        PartitionEntity partition = new PartitionEntity(topic, number, values, origin);
        topic.partitions().put(number, partition);
        index.put(partition);
        edited(topic);
        return partition;
    }

    /** Call it for every entity whose values a record has set. */
    void edited(Entity entity) {
        if (edited != null) {
            edited.add(entity);
        }
    }

    /** What is edited from now until the next call. */
    Edited watch() {
        edited = new Edited();
        return edited;
    }

    void forgetPartition(NamedEntity topic, int number) {
        PartitionEntity partition = topic.partitions().get(number);
        if (partition != null) {
            index.remove(partition);
            topic.partitions().remove(number);
        }
    }

    Stream<NamedEntity> incompleteConfigs() {
        return onceIncomplete.values().stream().filter(Entity::isIncomplete);
    }

    /** Whether some topic is known only by its id. */
    boolean lacksTopicNames() {
        return topicsByName.size() < all(Kind.TOPIC).size();
    }

    /** Adds an entity without attributes, in place of any that has its key. */
    NamedEntity add(Target target, Values unset) {
        NamedEntity entity = new NamedEntity(target, unset, ++added);
        NamedEntity replaced = byKey.get(target.kind()).put(target.key(), entity);
        if (replaced != null) {
            release(replaced);
        }
        edited(entity);
        if (target.kind() == Kind.CONFIG && entity.isIncomplete()) {
            onceIncomplete.put(target.key(), entity);
        } else if (target.kind() == Kind.TOPIC) {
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
        if (entity == null) {
            return;
        }
        release(entity);
        if (target.kind() == Kind.TOPIC) {
            topicsByName.remove(entity.name(), entity);
            topics = List.of();
        }
    }

    /** The state no longer has this entity. */
    private void release(NamedEntity entity) {
        edited(entity);
        if (entity.kind() == Kind.CONFIG) {
            onceIncomplete.remove(entity.target().key());
        } else if (entity.kind() == Kind.TOPIC) {
            entity.partitions().all().forEach(index::remove);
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
            switch (same(known)) {
                case PartitionEntity partition -> partition.keepOrigins((PartitionEntity) known);
                case NamedEntity named -> named.keepOrigins(known);
                case null -> { }
            }
        });
        Entity cluster = earlier.find(Target.CLUSTER);
        if (cluster != null) {
            cluster.origin(RecordTypes.QUORUM_LEADER).ifPresent(origin -> findOrAdd(Target.CLUSTER, Values.NONE)
                .set(RecordTypes.QUORUM_LEADER, earlier.certain(cluster, RecordTypes.QUORUM_LEADER), origin));
        }
    }
}
