package kraftaudit.replay.raft;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.metadata.NoOpRecord;
import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.BatchReader;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.errors.NotLeaderException;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.SnapshotReader;
import org.apache.kafka.snapshot.SnapshotWriter;

/**
 * Imitates the metadata layer of one process. As the active controller, it writes the bootstrap records once, and then a NoOp
 * twice a second or a changed setting now and then. Like every node, it writes checkpoints of what is committed.
 */
final class MetadataWriter implements RaftClient.Listener<ApiMessageAndVersion> {
    private static final int ACTIVATION_MS = 5;
    private static final int IDLE_INTERVAL_MS = 500;
    private static final int LONGEST_SILENCE_MS = 20_000;
    private static final int CHECKPOINT_INTERVAL_MS = 20_000;

    private final Controller node;
    private final KafkaRaftClient<ApiMessageAndVersion> client;
    private final RaftHistory history;
    private final List<ApiMessageAndVersion> bootstrap = new ArrayList<>();
    /** The feature levels, and the setting if it was written. */
    private final Map<String, ApiMessageAndVersion> state = new TreeMap<>();
    private final EventTimer timer;
    private int leaderEpoch = -1;
    private long lastCheckpoint;

    MetadataWriter(Controller node, KafkaRaftClient<ApiMessageAndVersion> client, RaftHistory history) {
        this.node = node;
        this.client = client;
        this.history = history;
        timer = new EventTimer(node, history.events());
        lastCheckpoint = history.events().now();
    }

    @Override
    public void handleLoadBootstrap(SnapshotReader<ApiMessageAndVersion> reader) {
        try (reader) {
            bootstrap.clear();
            reader.forEachRemaining(batch -> bootstrap.addAll(batch.records()));
        }
    }

    @Override
    public void handleLoadSnapshot(SnapshotReader<ApiMessageAndVersion> reader) {
        try (reader) {
            reader.forEachRemaining(this::apply);
        }
    }

    @Override
    public void handleCommit(BatchReader<ApiMessageAndVersion> reader) {
        try (reader) {
            while (reader.hasNext()) {
                Batch<ApiMessageAndVersion> batch = reader.next();
                apply(batch);
                timer.endBelow(batch.lastOffset() + 1);
                boolean isDue = history.events().now() - lastCheckpoint > CHECKPOINT_INTERVAL_MS;
                if (history.scenario().has(Scenario.Feature.RETENTION) && isDue && !reader.hasNext() && !state.isEmpty()) {
                    lastCheckpoint = history.events().now();
                    node.later(node.process(), 1, () -> node.run(() -> checkpoint(batch)));
                }
            }
        }
    }

    private void apply(Batch<ApiMessageAndVersion> batch) {
        for (ApiMessageAndVersion record : batch.records()) {
            if (record.message() instanceof FeatureLevelRecord level) {
                state.put("feature " + level.name(), record);
            } else if (record.message() instanceof ConfigRecord) {
                state.put("setting", record);
            }
        }
    }

    private void checkpoint(Batch<ApiMessageAndVersion> last) {
        OffsetAndEpoch id = new OffsetAndEpoch(last.lastOffset() + 1, last.epoch());
        node.log().info("org.apache.kafka.image.publisher.SnapshotGenerator", String.format("[SnapshotGenerator id=%d] Creating "
            + "new KRaft snapshot file snapshot %020d-%010d because we have waited at least 0 minute(s).", node.id(), id.offset(),
            id.epoch()));
        client.createSnapshot(id, last.appendTimestamp()).ifPresent(this::fill);
    }

    private void fill(SnapshotWriter<ApiMessageAndVersion> writer) {
        try (writer) {
            writer.append(List.copyOf(state.values()));
            writer.freeze();
        }
    }

    @Override
    public void handleLeaderChange(LeaderAndEpoch leader) {
        leaderEpoch = leader.isLeader(node.id()) ? leader.epoch() : -1;
        timer.renounce();
        if (leader.isLeader(node.id())) {
            timer.activate(leader.epoch(), client.logEndOffset());
            node.later(node.process(), ACTIVATION_MS, () -> write(leader.epoch(), state.isEmpty() ? bootstrap : idle()));
        }
    }

    private List<ApiMessageAndVersion> idle() {
        return history.scenario().has(Scenario.Feature.NO_NO_OPS) ? List.of()
            : List.of(new ApiMessageAndVersion(new NoOpRecord(), (short) 0));
    }

    private void write(int epoch, List<ApiMessageAndVersion> records) {
        if (leaderEpoch == epoch) {
            append(records);
        }
        if (leaderEpoch != epoch) {
            return;
        }
        if (idle().isEmpty()) {
            node.later(node.process(), history.random().nextInt(LONGEST_SILENCE_MS), () -> write(epoch, List.of(setting())));
        } else {
            node.later(node.process(), IDLE_INTERVAL_MS, () -> write(epoch, idle()));
        }
    }

    /** Writes one batch of about so many bytes. */
    void writeLarge(int bytes) {
        if (leaderEpoch >= 0) {
            append(Collections.nCopies(bytes / 1000, new ApiMessageAndVersion(new ConfigRecord()
                .setResourceType(ConfigResource.Type.BROKER.id()).setResourceName("").setName("metric.reporters")
                .setValue("x".repeat(1000)), (short) 0)));
        }
    }

    private void append(List<ApiMessageAndVersion> records) {
        try {
            if (!node.isFrozen() && !records.isEmpty()) {
                timer.begin(client.prepareAppend(leaderEpoch, records));
                client.schedulePreparedAppend();
            }
        } catch (NotLeaderException resigned) {
            leaderEpoch = -1;
            timer.renounce();
        }
    }

    private ApiMessageAndVersion setting() {
        return new ApiMessageAndVersion(new ConfigRecord().setResourceType(ConfigResource.Type.BROKER.id()).setResourceName("")
            .setName("log.cleaner.threads").setValue(Integer.toString(1 + history.random().nextInt(9))), (short) 0);
    }
}
