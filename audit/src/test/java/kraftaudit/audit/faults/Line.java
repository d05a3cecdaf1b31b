package kraftaudit.audit.faults;

import java.util.List;

/**
 * The entries that a simulated node logs. Each is in a real capture, apart from the values in the place of {@code {}}, and with
 * more text in the place of {@code ...}.
 */
enum Line {
    BEGINS("INFO Registered `kafka:type=kafka.Log4jController` MBean",
        "org.apache.kafka.server.logger.Log4jControllerRegistration"),
    CONTROLLER_STARTS("INFO [ControllerServer id={}] Starting controller", "kafka.server.ControllerServer"),
    CONTROLLER_CREATED("INFO [QuorumController id={}] Creating new QuorumController with clusterId {}", Logger.CONTROLLER),
    BROKER_STARTS("INFO [BrokerServer id={}] Transition from SHUTDOWN to STARTING", "kafka.server.BrokerServer"),
    INCARNATION("INFO [BrokerLifecycleManager id={}] Incarnation {} of broker {} in cluster {} is now STARTING.",
        Logger.LIFECYCLE),
    REGISTERED("INFO [BrokerLifecycleManager id={}] Successfully registered broker {} with broker epoch {}", Logger.LIFECYCLE),
    RECOVERS("INFO Recovering {} logs from {} since no clean shutdown file was found", Logger.LOGS),
    RELEASE("INFO Kafka version: 4.4.0", Logger.APP),
    CLOCK("INFO Kafka startTimeMs: {}", Logger.APP),
    READY("INFO [KafkaRaftServer nodeId={}] Kafka Server started", "kafka.server.KafkaRaftServer"),
    SIGNAL("INFO Terminating process due to signal SIGTERM", "org.apache.kafka.common.utils.internals.LoggingSignalHandler"),
    STOPPED("INFO App info kafka.server for {} unregistered", Logger.APP),

    STATISTICS("INFO [QuorumController id={}] In the last 60000 ms period, ...",
        "org.apache.kafka.controller.EventPerformanceMonitor"),
    FOLLOWS("INFO [RaftManager id={}] Completed transition to FollowerState(fetchTimeoutMs=2000, epoch={}, leader={}, ...",
        Logger.QUORUM),
    LEADS("INFO [RaftManager id={}] Completed transition to Leader(localVoterNode=..., epoch={}, ...", Logger.QUORUM),
    ACTIVE("INFO [QuorumController id={}] Becoming the active controller at epoch {}, next write offset {}.", Logger.CONTROLLER),
    NO_FETCHES("INFO [RaftManager id={}] Did not receive fetch request from the majority of the voters within 3000ms. ...",
        "org.apache.kafka.raft.LeaderState"),
    RESIGNS("INFO [RaftManager id={}] Completed transition to ResignedState(localId={}, epoch={}, ...) from Leader("
        + "localVoterNode=..., epoch={}, ...", Logger.QUORUM),
    NO_PRE_VOTES("INFO [RaftManager id={}] Election timed out before receiving sufficient vote responses to become "
        + "candidate. ...", "org.apache.kafka.raft.KafkaRaftClient"),
    FENCES("INFO [QuorumController id={}] Fencing broker {} at epoch {} because its session has timed out.",
        "org.apache.kafka.controller.ReplicationControlManager"),
    UNFENCES("INFO [QuorumController id={}] The request from broker {} to unfence has been granted because it has caught up ...",
        "org.apache.kafka.controller.BrokerHeartbeatManager"),

    RECONNECTS("INFO [NodeToControllerChannelManager id={} name=heartbeat] Client requested disconnect from node {}",
        Logger.NETWORK),
    RAFT_REFUSED("WARN [RaftManager id={}] " + Call.REFUSED, Logger.NETWORK),
    RAFT_TIMED_OUT("INFO [RaftManager id={}] " + Call.TIMED_OUT, Logger.NETWORK),
    FETCH_CANCELLED("INFO [RaftManager id={}] Cancelled in-flight FETCH request with correlation id {} due to node {} being "
        + "disconnected (elapsed time since creation: {}ms, elapsed time since send: {}ms, throttle time: 0ms, request timeout: "
        + "2000ms)", Logger.NETWORK),
    HEARTBEAT_REFUSED("WARN [NodeToControllerChannelManager id={} name=heartbeat] " + Call.REFUSED, Logger.NETWORK),
    HEARTBEAT_TIMED_OUT("INFO [NodeToControllerChannelManager id={} name=heartbeat] " + Call.TIMED_OUT, Logger.NETWORK),
    NO_HEARTBEAT("INFO [BrokerLifecycleManager id={}] Unable to send a heartbeat because the RPC got timed out before it could "
        + "be sent.", Logger.LIFECYCLE),
    REPLICATION_REFUSED("WARN [ReplicaFetcher replicaId={}, leaderId={}, fetcherId=0] " + Call.REFUSED, Logger.NETWORK),

    DISK_FULL("ERROR Error while appending records to {} in dir {}",
        "org.apache.kafka.storage.internals.log.LogDirFailureChannel",
        "java.io.IOException: No space left on device\n\tat java.base/sun.nio.ch.FileDispatcherImpl.write0(Native Method)\n"),
    NO_DIRECTORY_LEFT("ERROR Shutdown broker because all log dirs in {} have failed", Logger.LOGS),
    BAD_SETTING("ERROR Exiting Kafka due to fatal exception", "kafka.Kafka$", "org.apache.kafka.common.config.ConfigException: "
        + "Invalid value 7d for configuration log.retention.hours: Not a number of type INT\n"
        + "\tat org.apache.kafka.common.config.ConfigDef.parseType(ConfigDef.java:789)\n");

    /** The text between its values. */
    final List<String> parts;

    private static final class Logger {
        static final String APP = "org.apache.kafka.common.utils.internals.AppInfoParser";
        static final String CONTROLLER = "org.apache.kafka.controller.QuorumController";
        static final String LIFECYCLE = "org.apache.kafka.server.BrokerLifecycleManager";
        static final String LOGS = "org.apache.kafka.storage.internals.log.LogManager";
        static final String NETWORK = "org.apache.kafka.clients.NetworkClient";
        static final String QUORUM = "org.apache.kafka.raft.QuorumState";
    }

    private static final class Call {
        static final String REFUSED = "Connection to node {} (/127.0.0.1:{}) could not be established. "
            + "Node may not be available.";
        static final String TIMED_OUT = "Disconnecting from node {} due to request timeout.";
    }

    Line(String text, String logger) {
        this(text, logger, "");
    }

    Line(String text, String logger, String trace) {
        parts = List.of((text + " (" + logger + ")\n" + trace).split("\\{}"));
    }

    String with(Object... values) {
        StringBuilder text = new StringBuilder(parts.get(0));
        for (int i = 1; i < parts.size(); i++) {
            text.append(values[i - 1]).append(parts.get(i));
        }
        return text.toString();
    }
}
