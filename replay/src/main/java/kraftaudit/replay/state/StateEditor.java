package kraftaudit.replay.state;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Applies edits to a state, and passes on what they change. */
final class StateEditor implements Edit.Sink {
    private final ClusterState state;
    private final Change.Listener listener;
    private final Consumer<Unreplayable> faults;
    private final Patch removal = new Patch(true);

    StateEditor(ClusterState state, Change.Listener listener, Consumer<Unreplayable> faults) {
        this.state = state;
        this.listener = listener;
        this.faults = faults;
    }

    @Override
    public void decided() {
        listener.decided();
    }

    @Override
    public void unexamined(Unexamined record, Source source) {
        if (record.reason() == Unexamined.Reason.DAMAGED) {
            faults.accept(new Unreplayable(source.origin(), Unreplayable.Reason.UNDECODABLE, record.type()));
        } else {
            state.addUnexamined(record.type());
        }
        listener.changed(new Change(new NamedEntity(Target.named(Kind.UNKNOWN, record.type()), Values.NONE, 0), Action.CHANGED,
            Stream.concat(Stream.of(record.reason().asDifference()), record.fields().stream()).toList(),
            source.origin(), source.baseOffset()));
    }

    private void missing(Unreplayable.Reason reason, Object subject, Source source) {
        // A record that was not examined may have created it.
        if (!state.isPartial() && state.unexamined().isEmpty()) {
            faults.accept(new Unreplayable(source.origin(), reason, subject.toString()));
        }
    }

    // ---- partitions ----

    @Override
    public void expect(int[] hashes, int from, int to) {
        state.expect(hashes, from, to);
    }

    @Override
    public void edit(PlainChanges changes, int index, Source source) {
        PartitionEntity partition = state.findPartition(changes, index);
        long isr = changes.isr(index);
        long leader = changes.leader(index);
        if (partition == null || partition.hasLargeIsr() || state.doubtedBelow() > 0) {
            edit(changes.edit(index), source);
        } else {
            PartitionState before = partition.partitionState();
            move(partition, before, PlainChanges.on(before, isr, leader), source);
        }
    }

    @Override
    public void edit(PartitionEdit edit, Source source) {
        PartitionEntity partition = state.findPartition(edit.key());
        if (partition == null) {
            add(state.findTopic(edit.key().topic()), edit, source);
            return;
        }
        PartitionState before = state.certain(partition);
        if (state.doubtedBelow() > 0) {
            // The epochs are counted record by record, and nobody knows how many records are missing.
            partition.reset(partition.partitionState()
                .with(1 << PartitionState.PARTITION_EPOCH | 1 << PartitionState.LEADER_EPOCH, before, 0, 0));
        }
        move(partition, before, edit.on(before), source);
    }

    private void add(NamedEntity known, PartitionEdit edit, Source source) {
        if (known == null) {
            missing(Unreplayable.Reason.UNKNOWN_TOPIC, edit.key().topic(), source);
        } else if (!edit.creates()) {
            missing(Unreplayable.Reason.UNKNOWN_PARTITION, known.name() + "-" + edit.key().partition(), source);
        }
        NamedEntity topic = known != null ? known : state.add(Target.byId(Kind.TOPIC, edit.key().topic()), Values.UNKNOWN);
        PartitionState before = edit.creates() ? PartitionState.ABSENT : PartitionState.UNKNOWN;
        Origin origin = source.origin();
        PartitionState after = edit.on(before);
        PartitionEntity partition = state.addPartition(topic, edit.key().partition(), after, origin);
        if (listener != Change.Listener.NONE) {
            listener.partitionChanged(new PartitionChange(partition, before, after, origin, source.baseOffset()));
        }
    }

    private void move(PartitionEntity partition, PartitionState before, PartitionState after, Source source) {
        Origin origin = source.origin();
        moveSilently(partition, before, after, origin);
        if (listener != Change.Listener.NONE) {
            listener.partitionChanged(new PartitionChange(partition, before, after, origin, source.baseOffset()));
        }
    }

    /** Values that are doubted after a gap are unknown in both states, but the partition keeps them. */
    private void moveSilently(PartitionEntity partition, PartitionState before, PartitionState after, Origin origin) {
        int changed = before.slotsUnlike(after);
        boolean doubted = state.doubtedBelow() > 0 && after.exists();
        partition.reset(doubted ? partition.partitionState().with(changed, after, 0, 0).withOthers(after.others()) : after);
        partition.setBy(changed, origin);
        state.edited(partition);
    }

    private void clearElr(String name, Source source) {
        boolean unknown = !name.isEmpty() && state.topic(name).isEmpty();
        for (NamedEntity topic : state.topics()) {
            if (name.isEmpty() || topic.name().equals(name)) {
                topic.partitions().all().forEach(partition -> clearElr(partition, source));
            } else if (unknown && !topic.isNamed()) {
                state.edited(topic);
                topic.partitions().all().forEach(partition -> partition.reset(partition.partitionState()
                    .with(PartitionState.ELR, Value.UNKNOWN).with(PartitionState.LAST_KNOWN_ELR, Value.UNKNOWN)
                    .with(PartitionState.PARTITION_EPOCH, Value.UNKNOWN)));
            }
        }
    }

    private void clearElr(PartitionEntity partition, Source source) {
        PartitionState before = state.certain(partition);
        if (before.eligible().count() + before.lastKnownEligible().count() > 0) {
            move(partition, before, Partitions.clearElr(before), source);
        } else {
            moveSilently(partition, before, Partitions.clearElr(before), source.origin());
        }
    }

    // ---- all else ----

    @Override
    public void edit(Edit edit, Source source) {
        if (edit.effect() == RecordTypes.Effect.CLEARS_ELR) {
            clearElr(edit.target().name(), source);
            return;
        }
        NamedEntity entity = state.find(edit.target());
        // If a checkpoint names a topic again, Kafka forgets the partitions that it has loaded.
        if (entity == null || source.isCheckpoint() && entity.kind() == Kind.TOPIC && edit.effect() == RecordTypes.Effect.SETS) {
            entity = state.add(edit.target(), source.isCheckpoint() ? Values.NONE : before(edit, source));
        }
        if (edit.effect() == RecordTypes.Effect.REMOVES) {
            remove(entity, source);
        } else {
            apply(entity, edit.patch(), source);
        }
    }

    /** What is known of an entity that the state does not have. */
    private Values before(Edit edit, Source source) {
        Target target = edit.target();
        if (!target.isNamed()) {
            missing(target.kind() == Kind.ACL ? Unreplayable.Reason.UNKNOWN_ACL : Unreplayable.Reason.UNKNOWN_TOPIC, target.key(),
                source);
            return Values.UNKNOWN;
        }
        if (target.kind() == Kind.TOPIC && state.doubtedBelow() > 0) {
            // Names are unique: another topic of this name was deleted in the gap.
            state.topic(target.name()).ifPresent(namesake -> remove((NamedEntity) namesake, source));
        }
        if (target.kind() == Kind.BROKER && edit.effect() == RecordTypes.Effect.PATCHES) {
            missing(Unreplayable.Reason.UNKNOWN_BROKER, target.name(), source);
        }
        boolean fresh = target.kind() == Kind.TOPIC || target.kind() == Kind.ACL;
        return state.isPartial() && !fresh || state.lacksTopicNames() && isOrphan(target) ? Values.UNKNOWN : Values.NONE;
    }

    /** Whether these are the settings of a topic whose name is unknown. */
    private boolean isOrphan(Target target) {
        return target.facts() instanceof ConfigResource resource && resource.isTopic() && state.topic(resource.name()).isEmpty();
    }

    private void apply(NamedEntity entity, Patch patch, Source source) {
        Origin origin = source.origin();
        if (state.doubtedBelow() > 0) {
            // Nobody knows what the values were just before this record.
            patch.names().stream().filter(name -> (entity.value(name).isGiven() || entity.kind().hasLooseAttributes())
                && state.certain(entity, name) == Value.UNKNOWN).forEach(name -> entity.set(name, Value.UNKNOWN, origin));
        }
        Patch.Step step = entity.apply(patch, origin);
        state.edited(entity);
        if (step.after().isEmpty()) {
            state.forget(entity.target());
        }
        if (listener == Change.Listener.NONE) {
            return;
        }
        List<Difference> differences = step.differences();
        if (differences.isEmpty() && patch == removal && !step.before().isEmpty() && !entity.kind().hasLooseAttributes()) {
            // The removal of something unknown is still a change.
            differences = List.of(new Difference(entity.kind() == Kind.TOPIC ? "topicId" : "id",
                new Value.Text(entity.target().key().toString()), Value.NONE));
        }
        if (!differences.isEmpty()) {
            listener.changed(new Change(entity.frozen(), action(entity.kind(), step), differences, origin, source.baseOffset()));
        }
    }

    private static Action action(Kind kind, Patch.Step step) {
        if (!kind.hasLooseAttributes()) {
            return step.before().isEmpty() ? Action.CREATED : step.after().isEmpty() ? Action.DELETED : Action.CHANGED;
        }
        boolean before = false;
        boolean after = false;
        for (Difference difference : step.differences()) {
            before |= difference.before() != Value.NONE;
            after |= difference.after().isGiven();
        }
        return !after ? Action.DELETED : before ? Action.CHANGED : Action.CREATED;
    }

    private void remove(NamedEntity entity, Source source) {
        apply(entity, removal, source);
        if (entity.kind() != Kind.TOPIC) {
            return;
        }
        for (PartitionEntity partition : entity.partitions().all()) {
            state.forgetPartition(entity, partition.partition());
            move(partition, partition.partitionState(), PartitionState.ABSENT, source);
        }
        if (entity.isNamed()) {
            state.config(ConfigResource.topic(entity.name()).toString()).ifPresent(config -> remove((NamedEntity) config,
                source));
        } else {
            // Any of them may have been the settings of this topic.
            state.incompleteConfigs().map(Entity::target).filter(this::isOrphan).toList().forEach(state::forget);
        }
    }
}
