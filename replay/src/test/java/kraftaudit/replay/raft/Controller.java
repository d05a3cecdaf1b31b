package kraftaudit.replay.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.FileQuorumStateStore;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.MetadataLogConfig;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.RaftClients;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.internals.KafkaRaftLog;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.KRaftVersion;

/** One machine, and the process that runs Kafka's Raft client on it. */
final class Controller {
    private static final String SIGNALS = "org.apache.kafka.common.utils.internals.LoggingSignalHandler";
    private static final String APP_INFO = "org.apache.kafka.common.utils.internals.AppInfoParser";
    private static final String SERVER = "kafka.server.ControllerServer";
    private static final int SHUTDOWN_TIMEOUT_MS = 5000;

    private final int id;
    private final RaftHistory history;
    private final Time clock;
    private final Disk disk;
    private final ServerLog log;
    private final Link link;

    /** Counts the processes, so that nothing which was due in an earlier one runs in this one. */
    private int process;
    private Optional<Running> running = Optional.empty();
    private boolean isPoweredOff;
    private boolean isFrozen;
    /** The last time at which it did not lead. */
    private long elected;
    private boolean diesAfterPoll;
    private long nextPoll = Long.MAX_VALUE;

    private record Running(KafkaRaftClient<ApiMessageAndVersion> client, KafkaRaftLog records, Inbox inbox,
            MetadataWriter writer) {
    }

    Controller(int id, RaftHistory history, Path folder, Time clock) {
        this.id = id;
        this.history = history;
        this.clock = clock;
        disk = new Disk(folder, clock);
        log = new ServerLog(clock, folder, this::logged);
        link = new Link(this, history);
    }

    private void logged(String message) {
        if (message.contains("Completed transition")) {
            disk.noteVote();
        } else if (message.contains("Latest set of voters") && isUp()) {
            history.operator().sawVotersRecord(this);
        }
    }

    // ---- starts and ends ----

    void start() {
        history.say(this + " starts");
        log.info(SIGNALS, "Registered signal handlers for TERM, INT, HUP");
        log.info(SERVER, "[ControllerServer id=" + id + "] Starting controller");
        isPoweredOff = false;
        run(() -> running = initialize());
        if (running.isEmpty()) {
            return;
        }
        log.info(APP_INFO, "Kafka version: 4.4.0");
        log.info(APP_INFO, "Kafka startTimeMs: " + clock.milliseconds());
        log.info("kafka.server.KafkaRaftServer", "[KafkaRaftServer nodeId=" + id + "] Kafka Server started");
        pollIn(0);
    }

    /** Empty if Kafka refuses to start, as it does if quorum-state has a candidate that is no longer a voter. */
    private Optional<Running> initialize() {
        Map<String, String> settings = history.settingsOf(id);
        Timers timers = new Timers(this);
        KafkaRaftLog records;
        try {
            records = KafkaRaftLog.createLog(new TopicPartition("__cluster_metadata", 0), Uuid.METADATA_TOPIC_ID,
                disk.metadataLog().toFile(), clock, timers,
                new MetadataLogConfig(new AbstractConfig(MetadataLogConfig.CONFIG_DEF, settings, false)), id);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        QuorumConfig config = new QuorumConfig(new AbstractConfig(QuorumConfig.CONFIG_DEF, settings, false));
        Inbox inbox = new Inbox(this::pollIn);
        KafkaRaftClient<ApiMessageAndVersion> client = RaftClients.create(key(), endpoints(), history.clusterId(),
            history.bootstrapServers(), records, config,
            new RaftClients.Surroundings(link, inbox, clock, timers, new Random(history.random().nextLong())));
        FileQuorumStateStore state = new FileQuorumStateStore(disk.metadataLog().resolve("quorum-state").toFile());
        try {
            client.initialize(history.staticVoters(), state, new Metrics(clock), ignored -> { });
        } catch (IllegalArgumentException refused) {
            log.add("ERROR", "kafka.Kafka$", "Exiting Kafka due to fatal exception during startup.", refused);
            history.say(this + " fails to start: " + refused);
            records.close();
            return Optional.empty();
        }
        MetadataWriter writer = new MetadataWriter(this, client, history);
        client.register(writer);
        return Optional.of(new Running(client, records, inbox, writer));
    }

    /** Sends SIGTERM. The process ends once its client has handed over. */
    void stop() {
        if (isUp() && !isFrozen && !client().isShuttingDown()) {
            log.info(SIGNALS, "Terminating process due to signal SIGTERM");
            log.info(SERVER, "[ControllerServer id=" + id + "] shutting down");
            run(() -> client().shutdown(SHUTDOWN_TIMEOUT_MS));
        }
    }

    /** @param withMachine whether the machine goes too, so that requests time out instead of being refused */
    void kill(boolean withMachine) {
        if (isUp()) {
            history.say(this + (withMachine ? " loses power" : " is killed"));
            if (RaftClients.leads(client())) {
                history.truth().noteKillOfLeader(history.events().now(), elected);
            }
            discard();
            isPoweredOff = withMachine;
        }
    }

    /** Closes the files of its process. */
    void discard() {
        if (isUp()) {
            KafkaLogging.to(null, () -> disk.withoutTrace(running.orElseThrow().records()::close));
            ended();
        }
    }

    /** The node is in the middle of a poll, and sends nothing after it. */
    void losePowerAfterPoll() {
        diesAfterPoll = true;
    }

    private void ended() {
        running = Optional.empty();
        isFrozen = false;
        diesAfterPoll = false;
        nextPoll = Long.MAX_VALUE;
        process++;
    }

    void freeze() {
        isFrozen = true;
    }

    void thaw() {
        isFrozen = false;
        pollIn(0);
    }

    // ---- running ----

    /** Runs an action whose lines go to this node's log. */
    void run(Runnable action) {
        KafkaLogging.to(log, action);
    }

    /** Runs an action after a time, unless that process has ended by then. */
    void later(int inProcess, long millis, Runnable action) {
        history.events().after(millis, () -> {
            if (process == inProcess && isUp()) {
                action.run();
            }
        });
    }

    private void pollIn(long millis) {
        long due = history.events().now() + millis;
        if (isUp() && due < nextPoll) {
            nextPoll = due;
            later(process, millis, () -> {
                if (nextPoll == due) {
                    poll();
                }
            });
        }
    }

    private void poll() {
        nextPoll = Long.MAX_VALUE;
        if (isFrozen) {
            return;
        }
        Running now = running.orElseThrow();
        long logEnd = now.client().logEndOffset();
        boolean led = RaftClients.leads(now.client());
        try {
            run(now.client()::poll);
        } catch (RuntimeException fault) {
            log.add("ERROR", "org.apache.kafka.server.fault.ProcessTerminatingFaultHandler",
                "Encountered fatal fault: Unexpected error in raft IO thread", fault);
            history.say(this + " halts: " + fault);
            diesAfterPoll = true;
        }
        if (now.client().logEndOffset() != logEnd) {
            disk.noteAppend();
        }
        if (!led) {
            elected = history.events().now();
        } else {
            history.truth().noteWritten(id, history.events().now(), logEnd, now.records());
        }
        if (RaftClients.leads(now.client())) {
            history.truth().advance(history.events().now(), clock.milliseconds(), now.client().highWatermark().orElse(0),
                now.records());
        }
        if (diesAfterPoll) {
            kill(true);
        } else if (now.client().isRunning()) {
            pollIn(now.inbox().isEmpty() ? Inbox.LONGEST_WAIT_MS : 0);
        } else {
            run(now.records()::close);
            log.info(APP_INFO, "App info kafka.server for " + id + " unregistered");
            history.say(this + " has stopped");
            ended();
        }
    }

    void handle(ApiMessage request, Consumer<ApiMessage> answered) {
        client().handle(new RaftRequest.Inbound(Link.LISTENER, 0, request.highestSupportedVersion(), request,
            clock.milliseconds()))
            .thenAccept(response -> answered.accept(response.data()));
    }

    /** Kafka refuses that until every voter has reported its directory id. */
    void upgradeToDynamic() {
        run(() -> client().upgradeKRaftVersion(client().leaderAndEpoch().epoch(), KRaftVersion.KRAFT_VERSION_1, false));
        pollIn(0);
    }

    // ---- its state ----

    private KafkaRaftClient<ApiMessageAndVersion> client() {
        return running.orElseThrow().client();
    }

    MetadataWriter writer() {
        return running.orElseThrow().writer();
    }

    /** The time on its own clock. */
    long now() {
        return clock.milliseconds();
    }

    boolean isUp() {
        return running.isPresent();
    }

    boolean leads() {
        return isUp() && !isFrozen && RaftClients.leads(client());
    }

    boolean isFrozen() {
        return isFrozen;
    }

    boolean isPoweredOff() {
        return isPoweredOff;
    }

    boolean hasRun() {
        return !log.isEmpty();
    }

    int id() {
        return id;
    }

    int process() {
        return process;
    }

    ReplicaKey key() {
        return ReplicaKey.of(id, disk.id());
    }

    Endpoints endpoints() {
        return Endpoints.fromInetSocketAddresses(Map.of(Link.LISTENER, Link.addressOf(id)));
    }

    Disk disk() {
        return disk;
    }

    ServerLog log() {
        return log;
    }

    Link link() {
        return link;
    }

    @Override
    public String toString() {
        return "controller " + id;
    }
}
