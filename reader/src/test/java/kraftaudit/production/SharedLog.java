package kraftaudit.production;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.LeaderChangeMessage;
import org.apache.kafka.common.metadata.NoOpRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.raft.internals.BatchBuilder;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.MetadataVersion;
import org.apache.kafka.server.common.OffsetAndEpoch;

/** The one log that all nodes share, and Kafka's image of it. */
public final class SharedLog {
    public static final MetadataVersion VERSION = MetadataVersion.LATEST_PRODUCTION;
    public static final List<Integer> CONTROLLERS = List.of(1, 2, 3);
    public static final long MIB = 1 << 20;
    static final int MAX_BATCH_BYTES = 8 << 20;
    private static final int MAX_BATCH_RECORDS = 10_000;

    private final Agenda agenda;
    private final ByteBuffer buffer = ByteBuffer.allocate(1 << 16);
    private final TreeMap<Long, Integer> epochStarts = new TreeMap<>();
    private Consumer<MemoryRecords> store = batch -> { };
    private MetadataImage image = MetadataImage.EMPTY;
    private long offset;
    private int epoch = 57;
    private int leader = 2;

    /** The state after a batch, as a checkpoint would hold it. */
    public record Moment(OffsetAndEpoch id, long time, MetadataImage image) {
    }

    public SharedLog(Agenda agenda, long offset) {
        this.agenda = agenda;
        this.offset = offset;
    }

    /** Goes on at an offset, and from there hands each batch over. Its bytes are valid only during the call. */
    public void keepFrom(long first, Consumer<MemoryRecords> to) {
        offset = first;
        epochStarts.put(offset, epoch);
        store = to;
    }

    public MetadataImage image() {
        return image;
    }

    public long offset() {
        return offset;
    }

    public int leader() {
        return leader;
    }

    public TreeMap<Long, Integer> epochStarts() {
        return epochStarts;
    }

    public Moment moment() {
        return new Moment(new OffsetAndEpoch(offset, epoch), agenda.now(), image);
    }

    public static ApiMessageAndVersion record(ApiMessage message, int version) {
        return new ApiMessageAndVersion(message, (short) version);
    }

    public void append(ApiMessageAndVersion... records) {
        append(List.of(records));
    }

    public void append(List<ApiMessageAndVersion> records) {
        for (int from = 0; from < records.size(); from += MAX_BATCH_RECORDS) {
            List<ApiMessageAndVersion> batch = records.subList(from, Math.min(records.size(), from + MAX_BATCH_RECORDS));
            BatchBuilder<ApiMessageAndVersion> builder = new BatchBuilder<>(buffer.clear(), MetadataRecordSerde.INSTANCE,
                Compression.NONE, offset, agenda.now(), epoch, MAX_BATCH_BYTES);
            batch.forEach(record -> builder.appendRecord(record, new ObjectSerializationCache()));
            if (!(batch.get(0).message() instanceof NoOpRecord)) {
                MetadataDelta delta = new MetadataDelta.Builder().setImage(image).build();
                batch.forEach(record -> delta.replay(record.message()));
                image = delta.apply(new MetadataProvenance(builder.lastOffset(), epoch, agenda.now(), true));
            }
            offset += batch.size();
            store.accept(builder.build());
        }
    }

    /** The next controller takes over, without the vote of the old leader. */
    public void elect() {
        int old = leader;
        elect(old % 3 + 1, CONTROLLERS.stream().filter(voter -> voter != old).toList());
    }

    public void elect(int winner, List<Integer> granting) {
        leader = winner;
        epochStarts.put(offset, ++epoch);
        LeaderChangeMessage change = new LeaderChangeMessage().setLeaderId(leader);
        for (int voter : CONTROLLERS) {
            change.voters().add(new LeaderChangeMessage.Voter().setVoterId(voter));
            if (granting.contains(voter)) {
                change.grantingVoters().add(new LeaderChangeMessage.Voter().setVoterId(voter));
            }
        }
        store.accept(MemoryRecords.withLeaderChangeMessage(offset++, agenda.now(), epoch, ByteBuffer.allocate(256), change));
    }
}
