package kraftaudit.replay.state;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import kraftaudit.reader.identity.DirectoryId;

/**
 * One thing in the cluster, with the values of its attributes and the record that set each. An entity of a {@link ClusterState}
 * moves on with that state; the entity of a {@link Change} never changes.
 */
public abstract sealed class Entity permits NamedEntity, PartitionEntity {
    /** All three are asked for every record of a partition. */
    private final int hash;
    private final int serial;
    private final boolean named;

    /** @param hash of its key and its partition, which {@link #equals} compares */
    Entity(int hash, int serial, boolean named) {
        this.hash = hash;
        this.serial = serial;
        this.named = named;
    }

    /** What it is. */
    public abstract Kind kind();

    /** What Kafka's own tools call it: {@code orders}, {@code orders-3}, {@code topic orders}, {@code 2}. */
    public abstract String name();

    /** False for a topic, its partitions, or an ACL if no copy has more than the id. {@link #name} then gives the id. */
    public boolean isNamed() {
        return named;
    }

    /** Whether it can have more attributes, or a topic more partitions, than the capture shows. */
    public boolean isIncomplete() {
        return values().unset == Value.UNKNOWN;
    }

    /** The id of a topic, of a partition's topic, or of an ACL. */
    public Optional<DirectoryId> id() {
        return target().key() instanceof DirectoryId id ? Optional.of(id) : Optional.empty();
    }

    /** The id of a broker or a controller; -1 for all else. */
    public int nodeId() {
        return target().facts() instanceof Integer id ? id : -1;
    }

    /** The fields of an ACL, if they are known. */
    public Optional<AclBinding> acl() {
        return target().facts() instanceof AclBinding acl ? Optional.of(acl) : Optional.empty();
    }

    /** What these settings belong to; empty for other kinds. */
    public Optional<ConfigResource> resource() {
        return target().facts() instanceof ConfigResource resource ? Optional.of(resource) : Optional.empty();
    }

    /** Whom a quota is for, by Kafka's type of entity such as {@code user}; a default is {@code <default>}. Otherwise empty. */
    public Map<String, String> quotaNames() {
        return target().facts() instanceof Target.Quota quota ? quota.names().entrySet().stream().collect(
            Collectors.toUnmodifiableMap(Map.Entry::getKey, part -> part.getValue().orElse(Target.Quota.DEFAULT))) : Map.of();
    }

    /** The topic of a partition; any other entity returns itself. */
    public Entity topic() {
        return this;
    }

    /** Its place, from 1, in the order in which its state has met its entities. A partition has the place of its topic. */
    public int serial() {
        return serial;
    }

    /** The number of a partition; -1 for all else. */
    public int partition() {
        return -1;
    }

    /**
     * The values of a partition, to be compared with {@code equals}: each call can give a new object. For other kinds, a state
     * that does not exist.
     */
    public PartitionState partitionState() {
        return PartitionState.ABSENT;
    }

    /** How many partitions a topic has. */
    public int partitionCount() {
        return 0;
    }

    /** The entity as it is now, immutable. */
    public Entity snapshot() {
        return frozen();
    }

    abstract Entity frozen();

    /** For a partition, its topic. */
    abstract Target target();

    /** All values as they are now. */
    abstract Values values();

    abstract Origin originAt(int index);

    /** The number of attributes. */
    public int size() {
        return values().names.length;
    }

    /** The name of the attribute at an index below {@link #size}; names ascend. */
    public String attribute(int index) {
        return values().names[index];
    }

    /** The value of the attribute at an index. */
    public Value value(int index) {
        return values().values[index];
    }

    /** The record that set the value at an index. */
    public Origin origin(int index) {
        return originAt(index);
    }

    /** The value of an attribute: {@link Value#NONE} where it is not there, {@link Value#UNKNOWN} where nobody knows. */
    public Value value(String attribute) {
        return values().get(attribute);
    }

    /** The value of an attribute that is a list of names; none if it is not given. */
    public List<String> names(String attribute) {
        return value(attribute) instanceof Value.Names list ? list.names() : List.of();
    }

    /** The record that set the value of an attribute; empty if it has none. */
    public Optional<Origin> origin(String attribute) {
        int index = values().indexOf(attribute);
        return index < 0 ? Optional.empty() : Optional.of(origin(index));
    }

    /** Whether it is the same thing, perhaps in another state or with other values. */
    @Override
    public boolean equals(Object other) {
        return this == other || other instanceof Entity that && kind() == that.kind() && partition() == that.partition()
            && target().key().equals(that.target().key());
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public String toString() {
        return kind() + " " + name();
    }

    /** Whose settings these are: its name, or "all brokers" for the defaults of the cluster. */
    public String ownerName() {
        return resource().equals(Optional.of(ConfigResource.ALL_BROKERS)) ? "all brokers" : name();
    }
}
