package kraftaudit.audit.aged;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AddRaftVoterRequest;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.RemoveRaftVoterRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Utils;

/**
 * Sends Kafka's own requests to the running controllers. The admin client is not used, because it repeats a request by itself.
 *
 * @param nodes a live view of the controllers that belong to the quorum
 */
record LiveQuorum(String clusterId, Collection<Controller> nodes) {
    private static final long PATIENCE_MS = 240_000;

    /** A leader's answer to DescribeQuorum. Its voters are the appended ones. */
    record State(Controller leader, DescribeQuorumResponseData.PartitionData answer) {
        List<Integer> voters() {
            return answer.currentVoters().stream().map(ReplicaState::replicaId).sorted().toList();
        }

        boolean dynamic() {
            return !answer.currentVoters().get(0).replicaDirectoryId().equals(Uuid.ZERO_UUID);
        }

        Stream<ReplicaState> replicas() {
            return Stream.concat(answer.currentVoters().stream(), answer.observers().stream());
        }

        boolean isBeyond(Controller node, long offset) {
            return replicas().anyMatch(replica -> replica.replicaId() == node.id && replica.logEndOffset() > offset);
        }
    }

    Optional<State> state() {
        return nodes.stream().filter(Controller::runs).flatMap(node -> describe(node).stream()).findFirst();
    }

    /** Waits until a further record is committed, and every running node has it. */
    State settle() throws Exception {
        long end = await(this::state).replicas().mapToLong(ReplicaState::logEndOffset).max().orElseThrow();
        return await(() -> state().filter(now -> now.answer.highWatermark() > end && now.voters().contains(now.leader.id)
            && nodes.stream().filter(Controller::runs).allMatch(node -> now.isBeyond(node, end))));
    }

    /** Adds or removes a voter, and repeats the request until the change is committed. */
    void setVoter(Controller node, boolean votes) throws Exception {
        await(() -> {
            ask(settle().leader, votes ? addition(node) : removal(node));
            return Optional.of(settle()).filter(now -> now.voters().contains(node.id) == votes);
        });
    }

    AbstractRequest removal(Controller node) {
        return new RemoveRaftVoterRequest.Builder(new RemoveRaftVoterRequestData().setClusterId(clusterId).setVoterId(node.id)
            .setVoterDirectoryId(node.disk)).build((short) 0);
    }

    private AbstractRequest addition(Controller node) {
        AddRaftVoterRequestData add = new AddRaftVoterRequestData().setClusterId(clusterId).setTimeoutMs(20_000)
            .setVoterId(node.id).setVoterDirectoryId(node.disk);
        add.listeners().add(new AddRaftVoterRequestData.Listener().setName("CONTROLLER").setHost(Controller.HOST)
            .setPort(node.port));
        return new AddRaftVoterRequest.Builder(add).build((short) 0);
    }

    static <T> T await(Callable<Optional<T>> attempt) throws Exception {
        for (long until = System.currentTimeMillis() + PATIENCE_MS; System.currentTimeMillis() < until; Thread.sleep(700)) {
            Optional<T> result = attempt.call();
            if (result.isPresent()) {
                return result.get();
            }
        }
        throw new IllegalStateException("the quorum did not reach the expected state in time");
    }

    private static Optional<State> describe(Controller node) {
        AbstractRequest request = new DescribeQuorumRequest.Builder(
            DescribeQuorumRequest.singletonRequest(new TopicPartition("__cluster_metadata", 0)))
            .build((short) (node.release.startsWith("3.6") ? 1 : 2));
        return ask(node, request).map(DescribeQuorumResponseData.class::cast).filter(answer -> answer.errorCode() == 0)
            .map(answer -> answer.topics().get(0).partitions().get(0)).filter(partition -> partition.errorCode() == 0)
            .map(partition -> new State(node, partition));
    }

    /** Empty if the node does not answer. */
    static Optional<ApiMessage> ask(Controller node, AbstractRequest request) {
        try (Socket socket = send(node, request)) {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            byte[] answer = new byte[in.readInt()];
            in.readFully(answer);
            return Optional.of(AbstractResponse.parseResponse(ByteBuffer.wrap(answer), header(request)).data());
        } catch (IOException down) {
            return Optional.empty();
        }
    }

    static Socket send(Controller node, AbstractRequest request) throws IOException {
        byte[] bytes = Utils.toArray(request.serializeWithHeader(header(request)));
        Socket socket = new Socket(Controller.HOST, node.port);
        socket.setSoTimeout(25_000);
        new DataOutputStream(socket.getOutputStream()).writeInt(bytes.length);
        socket.getOutputStream().write(bytes);
        return socket;
    }

    private static RequestHeader header(AbstractRequest request) {
        return new RequestHeader(request.apiKey(), request.version(), "driver", 1);
    }
}
