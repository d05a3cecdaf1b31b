package kraftaudit.audit.aged;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;

/** Fetches the log from the leader as an observer does, and lists the batches below the high watermark. It reads no file. */
final class CommittedReader {
    private final LiveQuorum quorum;
    private final List<String> batches = new ArrayList<>();
    private long offset;
    private int epoch;

    CommittedReader(LiveQuorum quorum) {
        this.quorum = quorum;
    }

    static String describe(RecordBatch batch) {
        return batch.baseOffset() + " " + batch.lastOffset() + " " + batch.partitionLeaderEpoch() + " " + batch.checksum();
    }

    synchronized List<String> batches() {
        return List.copyOf(batches);
    }

    synchronized void fetch() {
        quorum.state().flatMap(state -> LiveQuorum.ask(state.leader(), request(state.answer().leaderEpoch())))
            .map(FetchResponseData.class::cast).filter(answer -> answer.errorCode() == 0)
            .ifPresent(answer -> accept(answer.responses().get(0).partitions().get(0)));
    }

    private FetchRequest request(int leaderEpoch) {
        FetchRequestData.FetchPartition partition = new FetchRequestData.FetchPartition().setCurrentLeaderEpoch(leaderEpoch)
            .setFetchOffset(offset).setLastFetchedEpoch(epoch);
        return new FetchRequest(new FetchRequestData().setClusterId(quorum.clusterId()).setTopics(List.of(
            new FetchRequestData.FetchTopic().setTopicId(Uuid.METADATA_TOPIC_ID).setPartitions(List.of(partition)))), (short) 15);
    }

    private void accept(FetchResponseData.PartitionData answer) {
        if (answer.snapshotId().endOffset() > offset) {
            offset = answer.snapshotId().endOffset();
            epoch = answer.snapshotId().epoch();
        }
        for (RecordBatch batch : FetchResponse.recordsOrFail(answer).batches()) {
            if (batch.lastOffset() < answer.highWatermark()) {
                batches.add(describe(batch));
                offset = batch.nextOffset();
                epoch = batch.partitionLeaderEpoch();
            }
        }
    }
}
