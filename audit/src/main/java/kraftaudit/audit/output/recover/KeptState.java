package kraftaudit.audit.output.recover;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.remedy.repair.KeptLog;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Replay;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Partitions;
import kraftaudit.replay.state.StateFold;
import kraftaudit.replay.state.Unreplayable;
import kraftaudit.replay.state.Value;

/** The cluster as the new quorum will know it: from the files of the source only, up to the end of the kept log. */
record KeptState(ClusterState state) {
    private static final Set<Value> MIGRATING = Set.of(new Value.Text("PRE_MIGRATION"), new Value.Text("MIGRATION"));

    /** @throws RecoveryRefused if Kafka would have to replay a record that it cannot apply */
    static KeptState of(CaptureInput whole, CopyHistory source, KeptLog kept) throws IOException, RecoveryRefused {
        CaptureHistory alone = Replay.replay(List.of(source.scan()), whole.profile(), ReplayOptions.NONE).get(0);
        try (StateFold fold = whole.analysis(alone).replay(alone.main().orElseThrow(), true)) {
            fold.advance(kept.endOffset(), Change.Listener.NONE);
            for (Unreplayable fault : fold.unreplayable()) {
                long offset = fault.at().offset();
                if (offset >= kept.replayFrom(source)) {
                    throw RecoveryRefused.input("Kafka cannot start from " + source.id().name() + ": the record at offset "
                        + offset + " " + fault.words() + "; --before " + offset + " keeps the log before it and lists what "
                        + "that loses, or choose another copy with --from");
                }
            }
            return new KeptState(fold.state());
        }
    }

    /** Whether a migration from ZooKeeper has begun and is not finalised. */
    boolean migrating() {
        return state.entities(Kind.CLUSTER).anyMatch(cluster -> MIGRATING.contains(cluster.value("zkMigrationState")));
    }

    /** Names of the partitions that have a replica on a broker. */
    Stream<String> partitionsOn(int broker) {
        return state.entities(Kind.PARTITION)
            .filter(partition -> partition.value(Partitions.REPLICAS) instanceof Value.Ids ids && ids.has(broker))
            .map(Entity::name);
    }

    List<String> topicIds() {
        return state.entities(Kind.TOPIC).map(topic -> topic.value("topicId")).filter(Value::isGiven).map(Value::toString)
            .toList();
    }
}
