package kraftaudit.replay.state;

/** Anything but a partition. */
final class NamedEntity extends Entity {
    private static final Origin[] NO_ORIGINS = {};

    private final Target target;
    private Values values;
    /** The record that set each value. Replaced and never changed, so that frozen copies share it. */
    private Origin[] origins = NO_ORIGINS;
    private PartitionTable<PartitionEntity> partitions;
    /** Frozen copies have no table, only its size. */
    private int frozenCount;
    private NamedEntity frozen;

    /** @param serial differs from that of all other entities of its state */
    NamedEntity(Target target, Values values, int serial) {
        super(31 * target.key().hashCode() - 1, serial, target.isNamed());
        this.target = target;
        this.values = values;
    }

    @Override
    public Kind kind() {
        return target.kind();
    }

    @Override
    public String name() {
        return isNamed() ? target.name() : target.key().toString();
    }

    @Override
    public int partitionCount() {
        return partitions == null ? frozenCount : partitions.count();
    }

    @Override
    Target target() {
        return target;
    }

    @Override
    Values values() {
        return values;
    }

    @Override
    Origin originAt(int index) {
        return origins[index];
    }

    @Override
    NamedEntity frozen() {
        if (frozen == null || frozen.origins != origins || frozen.frozenCount != partitionCount()) {
            frozen = new NamedEntity(target, values, serial());
            frozen.origins = origins;
            frozen.frozenCount = partitionCount();
            frozen.frozen = frozen;
        }
        return frozen;
    }

    /** The partitions of a topic. */
    PartitionTable<PartitionEntity> partitions() {
        if (partitions == null) {
            partitions = new PartitionTable<>();
        }
        return partitions;
    }

    /** Applies a patch. Values that it does not change keep the record that set them. */
    Patch.Step apply(Patch patch, Origin origin) {
        Patch.Step step = patch.on(values);
        if (step.after() != values) {
            int[] from = step.from();
            Origin[] moved = new Origin[from.length];
            for (int i = 0; i < from.length; i++) {
                moved[i] = from[i] < 0 ? origin : origins[from[i]];
            }
            origins = moved;
            values = step.after();
        }
        return step;
    }

    void set(String attribute, Value value, Origin origin) {
        apply(new Patch(false).set(attribute, value), origin);
    }

    /** Takes over the origins of values that were the same in an earlier state of this entity. */
    void keepOrigins(Entity earlier) {
        Origin[] kept = new Origin[size()];
        for (int i = 0; i < kept.length; i++) {
            int there = earlier.values().indexOf(attribute(i));
            kept[i] = there >= 0 && earlier.value(there).equals(value(i)) ? earlier.origin(there) : origin(i);
        }
        origins = kept;
    }
}
