package kraftaudit.audit.drill;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.message.BrokerRegistrationResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * The brokers of one crash, which share a partition and nothing else. They only send registrations and heartbeats, so the real
 * controller makes every election.
 */
final class StandIns {
    private static final long CAUGHT_UP = Long.MAX_VALUE / 2;

    final String topic;
    final List<Integer> brokers;
    /** The broker epoch in the clean-shutdown file of each broker that has one. */
    final Map<Integer, Long> markers = new TreeMap<>();
    private final Installation kafka;
    private final Random random;
    private final Map<Integer, Long> epochs = new TreeMap<>();
    private final Map<Integer, Long> epochsAtCrash = new TreeMap<>();
    /** Those that the controller takes for running. A dead one sends heartbeats until it is its turn to be fenced. */
    private final Set<Integer> unfenced = new TreeSet<>();
    private final Set<Integer> unfencedAtCrash = new TreeSet<>();
    private Wire wire;

    StandIns(int number, Installation kafka) {
        this.kafka = kafka;
        random = new Random(new SplittableRandom(number).nextLong());
        topic = "crash" + number;
        brokers = IntStream.range(0, 2 + random.nextInt(3)).mapToObj(place -> 100 + number % 1000 * 10 + place).toList();
    }

    Random random() {
        return random;
    }

    static Uuid directory(int broker) {
        return new Uuid(1, broker);
    }

    /** Creates the topic, lets some brokers fail and return, and ends with those that stop before the controller does. */
    void live(Wire connection) throws Exception {
        wire = connection;
        for (int broker : brokers) {
            register(broker, -1);
            unfence(broker);
        }
        createTopic();
        for (int broker : some(random.nextInt(3))) {
            fence(broker, random.nextBoolean());
            if (random.nextBoolean()) {
                register(broker, markers.getOrDefault(broker, -1L));
                markers.remove(broker);
                unfence(broker);
            }
        }
        for (int broker : some(random.nextInt(3) == 0 ? 0 : 1 + random.nextInt(brokers.size()))) {
            if (unfenced.contains(broker)) {
                fence(broker, random.nextInt(3) == 0);
            }
        }
        // Some were started once more, and stopped again before they could register.
        markers.replaceAll((broker, epoch) -> !kafka.isBefore39() && random.nextInt(5) == 0 ? -1 : epoch);
        epochsAtCrash.putAll(epochs);
        unfencedAtCrash.addAll(unfenced);
    }

    private List<Integer> some(int count) {
        List<Integer> order = new ArrayList<>(brokers);
        Collections.shuffle(order, random);
        return order.subList(0, Math.min(count, order.size()));
    }

    /** Brings all brokers back in an order of the seed's choice. Each call begins at the crash. */
    void comeBack(Wire connection) throws Exception {
        wire = connection;
        epochs.putAll(epochsAtCrash);
        unfenced.retainAll(unfencedAtCrash);
        Set<Integer> registered = new HashSet<>();
        for (List<Integer> open = new ArrayList<>(brokers); !open.isEmpty();) {
            Integer broker = open.get(random.nextInt(open.size()));
            if (registered.contains(broker)) {
                unfence(broker);
                open.remove(broker);
            } else if (unfenced.contains(broker)) {
                fence(broker, false);
            } else {
                register(broker, markers.getOrDefault(broker, -1L));
                registered.add(broker);
            }
        }
    }

    private void createTopic() throws IOException {
        CreateTopicsRequestData.CreatableTopic wanted = new CreateTopicsRequestData.CreatableTopic().setName(topic)
            .setNumPartitions(-1).setReplicationFactor((short) -1);
        wanted.assignments().add(new CreateTopicsRequestData.CreatableReplicaAssignment().setBrokerIds(some(brokers.size())));
        wanted.configs().add(new CreateTopicsRequestData.CreatableTopicConfig().setName("min.insync.replicas")
            .setValue(Integer.toString(1 + random.nextInt(3))));
        if (random.nextInt(3) == 0) {
            wanted.configs().add(new CreateTopicsRequestData.CreatableTopicConfig().setName("unclean.leader.election.enable")
                .setValue(Boolean.toString(random.nextBoolean())));
        }
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(60_000);
        request.topics().add(wanted);
        Errors.forCode(wire.ask(request, 7, new CreateTopicsResponseData()).topics().find(topic).errorCode()).maybeThrow();
    }

    /** Waits until the session of the broker's last process has ended. It supports what the controller does. */
    private void register(int broker, long previousEpoch) throws Exception {
        BrokerRegistrationRequestData request = new BrokerRegistrationRequestData().setBrokerId(broker)
            .setClusterId(Machines.CLUSTER_ID).setIncarnationId(Uuid.randomUuid()).setPreviousBrokerEpoch(previousEpoch)
            .setLogDirs(List.of(directory(broker)));
        request.listeners().add(new BrokerRegistrationRequestData.Listener().setName("PLAINTEXT").setHost("127.0.0.1")
            .setPort(broker));
        ApiVersionsRequestData versions = new ApiVersionsRequestData().setClientSoftwareName("stand-in")
            .setClientSoftwareVersion("1");
        wire.ask(versions, kafka.isBefore39() ? 3 : 4, new ApiVersionsResponseData()).supportedFeatures()
            .forEach(feature -> request.features().add(new BrokerRegistrationRequestData.Feature().setName(feature.name())
                .setMinSupportedVersion(feature.minVersion()).setMaxSupportedVersion(feature.maxVersion())));
        Clients.await("broker " + broker + " has registered", () -> {
            keepAlive();
            BrokerRegistrationResponseData answer = wire.ask(request, kafka.isBefore39() ? 1 : 4,
                new BrokerRegistrationResponseData());
            Errors.forCode(answer.errorCode()).maybeThrow();
            epochs.put(broker, answer.brokerEpoch());
            return true;
        });
    }

    void keepAlive() throws IOException {
        for (int broker : unfenced) {
            heartbeat(broker, false, false);
        }
    }

    private void unfence(int broker) throws IOException {
        heartbeat(broker, false, false);
        unfenced.add(broker);
    }

    private void fence(int broker, boolean cleanly) throws Exception {
        unfenced.remove(broker);
        Clients.await("broker " + broker + " is fenced", () -> {
            keepAlive();
            return heartbeat(broker, !cleanly, cleanly).isFenced();
        });
        if (cleanly) {
            markers.put(broker, epochs.get(broker));
        }
    }

    /** A busy controller lets a heartbeat expire in its queue, and a broker then sends it again. */
    private BrokerHeartbeatResponseData heartbeat(int broker, boolean fence, boolean shutDown) throws IOException {
        BrokerHeartbeatRequestData request = new BrokerHeartbeatRequestData().setBrokerId(broker)
            .setBrokerEpoch(epochs.get(broker)).setCurrentMetadataOffset(CAUGHT_UP).setWantFence(fence).setWantShutDown(shutDown);
        BrokerHeartbeatResponseData answer = wire.ask(request, 0, new BrokerHeartbeatResponseData());
        for (int again = 0; again < 30 && answer.errorCode() == Errors.REQUEST_TIMED_OUT.code(); again++) {
            answer = wire.ask(request, 0, new BrokerHeartbeatResponseData());
        }
        Errors.forCode(answer.errorCode()).maybeThrow();
        return answer;
    }
}
