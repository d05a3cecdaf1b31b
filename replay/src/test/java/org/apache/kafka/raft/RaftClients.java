package org.apache.kafka.raft;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import org.apache.kafka.common.feature.SupportedVersionRange;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/** The two members of {@link KafkaRaftClient} that a simulation needs, and that only this package can see. */
public final class RaftClients {
    private static final int FETCH_MAX_WAIT_MS = 500;

    private RaftClients() {
    }

    /** What a client uses instead of threads, sockets and the system's clock. */
    public record Surroundings(NetworkChannel network, RaftMessageQueue inbox, Time clock, ExpirationService timers,
        Random random) {
    }

    public static KafkaRaftClient<ApiMessageAndVersion> create(ReplicaKey key, Endpoints endpoints, String clusterId,
        List<InetSocketAddress> bootstrapServers, RaftLog log, QuorumConfig config, Surroundings around) {
        return new KafkaRaftClient<>(OptionalInt.of(key.id()), key.directoryId().orElseThrow(), MetadataRecordSerde.INSTANCE,
            around.network(), around.inbox(), log, new SmallBuffers(), around.clock(), around.timers(), FETCH_MAX_WAIT_MS, true,
            clusterId, bootstrapServers, endpoints, new SupportedVersionRange((short) 0, (short) 1),
            new LogContext("[RaftManager id=" + key.id() + "] "), around.random(), config);
    }

    public static boolean leads(KafkaRaftClient<?> client) {
        return client.quorum().isLeader();
    }
}
