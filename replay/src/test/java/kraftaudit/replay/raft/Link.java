package kraftaudit.replay.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.UnalignedFileRecords;
import org.apache.kafka.common.record.internal.UnalignedMemoryRecords;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.RaftUtil;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.Snapshots;

/** The connection of one controller to the others. */
final class Link implements NetworkChannel {
    static final ListenerName LISTENER = new ListenerName("CONTROLLER");
    private static final String HOST = "controller-";
    private static final int PORT = 9093;
    private static final int REQUEST_TIMEOUT_MS = 2000;

    private final Controller owner;
    private final RaftHistory history;
    private final List<Call> unsent = new ArrayList<>();
    private int correlationId;
    private int latency = 1;
    private boolean isCutOff;
    /** An answer with at least so many bytes of records is lost. */
    private int losesFrom = Integer.MAX_VALUE;
    /** Of the answers that it gets; 0 if there is no limit. */
    private int bytesPerMilli;

    private record Call(RaftRequest.Outbound request, int process, CompletableFuture<RaftResponse.Inbound> answer) {
    }

    Link(Controller owner, RaftHistory history) {
        this.owner = owner;
        this.history = history;
    }

    static InetSocketAddress addressOf(int node) {
        return InetSocketAddress.createUnresolved(HOST + node, PORT);
    }

    static String hostAndPortOf(int node) {
        return HOST + node + ":" + PORT;
    }

    /** The nodes that are cut off still reach each other. */
    void cut() {
        isCutOff = true;
    }

    void slowDown(int millis) {
        latency = millis;
    }

    void narrow(int bytesPerSecond) {
        bytesPerMilli = bytesPerSecond / 1000;
    }

    void loseAnswers(int fromBytes) {
        losesFrom = fromBytes;
    }

    void repair() {
        losesFrom = Integer.MAX_VALUE;
        bytesPerMilli = 0;
        isCutOff = false;
        latency = 1;
    }

    boolean isHealthy() {
        return !isCutOff && losesFrom == Integer.MAX_VALUE && latency == 1 && bytesPerMilli == 0;
    }

    @Override
    public int newCorrelationId() {
        return correlationId++;
    }

    @Override
    public ListenerName listenerName() {
        return LISTENER;
    }

    @Override
    public void close() {
    }

    /** Kafka sends to a set of voters in an order that differs between two runs. A seed must always give the same history. */
    @Override
    public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
        if (unsent.isEmpty()) {
            history.events().after(0, () -> {
                unsent.stream().sorted(Comparator.comparing(call -> call.request().destination().host())).forEach(this::deliver);
                unsent.clear();
            });
        }
        Call call = new Call(request, owner.process(), new CompletableFuture<>());
        unsent.add(call);
        return call.answer();
    }

    /** The first answer completes the request, so the timeout only counts if none came before it. */
    private void deliver(Call call) {
        RaftRequest.Outbound request = call.request();
        CompletableFuture<RaftResponse.Inbound> answer = call.answer();
        int process = call.process();
        Controller target = history.controller(Integer.parseInt(request.destination().host().substring(HOST.length())));
        ApiKeys key = ApiKeys.forId(request.data().apiKey());
        BiConsumer<Integer, ApiMessage> reply = (millis, message) -> owner.later(process, millis,
            () -> answer.complete(new RaftResponse.Inbound(request.correlationId(), message, request.destination())));
        reply.accept(REQUEST_TIMEOUT_MS, unreachable(key));

        int delay = latency + target.link().latency + history.random().nextInt(3);
        history.events().after(delay, () -> {
            boolean diedWithSender = owner.process() != process && owner.isPoweredOff();
            if (!reaches(target) || target.isPoweredOff() || diedWithSender) {
                return;
            }
            if (!target.isUp()) {
                reply.accept(delay, unreachable(key));
            } else if (key != ApiKeys.API_VERSIONS) {
                target.handle(request.data(), response -> {
                    if (reaches(target) && recordBytes(response) < losesFrom) {
                        reply.accept(delay + transferTime(response), inMemory(response, target.disk()));
                    }
                });
            } else if (!target.isFrozen()) {
                reply.accept(delay, versions());
            }
        });
    }

    private int transferTime(ApiMessage response) {
        return bytesPerMilli > 0 ? recordBytes(response) / bytesPerMilli : 0;
    }

    private static int recordBytes(ApiMessage response) {
        return response instanceof FetchResponseData fetched && !fetched.responses().isEmpty()
            ? FetchResponse.recordsSize(fetched.responses().get(0).partitions().get(0)) : 0;
    }

    private boolean reaches(Controller target) {
        return isCutOff == target.link().isCutOff;
    }

    private static ApiMessage unreachable(ApiKeys key) {
        return key == ApiKeys.API_VERSIONS ? new ApiVersionsResponseData().setErrorCode(Errors.BROKER_NOT_AVAILABLE.code())
            : RaftUtil.errorResponse(key, Errors.BROKER_NOT_AVAILABLE);
    }

    /** The server answers this request, and not its Raft client. */
    private static ApiMessage versions() {
        ApiVersionsResponseData versions = new ApiVersionsResponseData();
        versions.supportedFeatures().add(new ApiVersionsResponseData.SupportedFeatureKey().setName("kraft.version")
            .setMinVersion((short) 0).setMaxVersion((short) 1));
        return versions;
    }

    /** A response refers to the leader's files, which the network would have read. */
    private static ApiMessage inMemory(ApiMessage response, Disk leader) {
        try {
            if (response instanceof FetchResponseData fetched && !fetched.responses().isEmpty()) {
                FetchResponseData.PartitionData partition = fetched.responses().get(0).partitions().get(0);
                if (partition.records() instanceof FileRecords file) {
                    ByteBuffer bytes = ByteBuffer.allocate(file.sizeInBytes());
                    file.readInto(bytes, 0);
                    partition.setRecords(MemoryRecords.readableRecords(bytes));
                }
            } else if (response instanceof FetchSnapshotResponseData fetched && !fetched.topics().isEmpty()) {
                FetchSnapshotResponseData.PartitionSnapshot partition = fetched.topics().get(0).partitions().get(0);
                if (partition.unalignedRecords() instanceof UnalignedFileRecords file) {
                    int from = (int) partition.position();
                    byte[] all = Files.readAllBytes(Snapshots.snapshotPath(leader.metadataLog(),
                        new OffsetAndEpoch(partition.snapshotId().endOffset(), partition.snapshotId().epoch())));
                    partition.setUnalignedRecords(new UnalignedMemoryRecords(ByteBuffer.wrap(all, from, file.sizeInBytes())));
                }
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return response;
    }
}
