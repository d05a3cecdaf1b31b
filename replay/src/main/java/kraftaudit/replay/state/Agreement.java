package kraftaudit.replay.state;

import java.util.Set;

/**
 * Finds out whether a checkpoint holds exactly a state, without building a second one. Every record has to change nothing, and
 * the records have to name every value once, which a sum of hashes shows. Fast path only: if it says no, the two states are
 * compared.
 */
final class Agreement implements Edit.Sink {
    private final ClusterState state;
    private final Set<String> ignored;
    private boolean agrees = true;
    private long sum;

    /** @param ignored attributes of the cluster as a whole that do not count */
    Agreement(ClusterState state, Set<String> ignored) {
        this.state = state;
        this.ignored = ignored;
    }

    @Override
    public void edit(PartitionEdit edit, Source source) {
        NamedEntity topic = state.findTopic(edit.topic());
        PartitionEntity partition = topic == null ? null : topic.partitions().get(edit.partition());
        if (partition != null && edit.gives(partition.partitionState())) {
            sum += mix(topic, edit.partition());
        } else {
            agrees = false;
        }
    }

    @Override
    public void edit(Edit edit, Source source) {
        Kind kind = edit.target().kind();
        if (kind == Kind.FEATURE || kind == Kind.CLUSTER && ignored.containsAll(edit.patch().names())) {
            return;
        }
        NamedEntity entity = state.find(edit.target());
        if (entity == null || edit.effect() == RecordTypes.Effect.CLEARS_ELR || !entity.target().name()
            .equals(edit.target().name()) || !edit.patch().on(entity.values()).differences().isEmpty()) {
            agrees = false;
        } else {
            // A record of a setting, a quota or a credential has one attribute.
            sum += mix(entity, kind.hasLooseAttributes() ? entity.values().indexOf(edit.patch().firstName()) : -1);
        }
    }

    @Override
    public void unreadable(String type, boolean known, Source source) {
        agrees = false;
    }

    /** Call it once, after the last record. */
    boolean holds() {
        for (Kind kind : Kind.values()) {
            if (kind != Kind.FEATURE) {
                state.all(kind).forEach(this::subtract);
            }
        }
        return agrees && sum == 0;
    }

    private void subtract(NamedEntity entity) {
        boolean loose = entity.kind().hasLooseAttributes();
        for (int i = loose ? 0 : -1; i < (loose ? entity.size() : entity.partitionCount()); i++) {
            sum -= entity.kind() == Kind.CLUSTER && ignored.contains(entity.attribute(i)) ? 0 : mix(entity, i);
        }
    }

    private static long mix(NamedEntity entity, int part) {
        long x = ((long) entity.serial() << 32 | part & 0xffff_ffffL) * 0x9e3779b97f4a7c15L;
        x = (x ^ x >>> 32) * 0xd6e8feb86659fd93L;
        return x ^ x >>> 32;
    }
}
