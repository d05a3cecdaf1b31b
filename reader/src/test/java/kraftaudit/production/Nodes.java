package kraftaudit.production;

import static kraftaudit.production.Agenda.MINUTE;
import static kraftaudit.production.Agenda.SECOND;
import static kraftaudit.production.SharedLog.VERSION;
import static kraftaudit.production.SharedLog.record;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.BrokerRegistrationChangeRecord;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.RegisterControllerRecord;
import org.apache.kafka.controller.QuorumFeatures;
import org.apache.kafka.metadata.Replicas;
import org.apache.kafka.metadata.VersionRange;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.Feature;
import org.apache.kafka.server.common.MetadataVersion;

/** Starts and stops brokers and controllers. */
public final class Nodes {
    static final int USUALLY_JOINING = 25;
    public static final int FIRST_BROKER = 101;

    public final List<Integer> brokers = new ArrayList<>();
    private final Agenda agenda;
    private final SharedLog log;
    private final Replication replication;
    private final int joining;
    private final Set<Integer> down = new HashSet<>();
    private final Map<Integer, Long> started = new HashMap<>();
    private final Map<Integer, Uuid> secondDisks = new HashMap<>();

    public Nodes(Agenda agenda, SharedLog log, Replication replication) {
        this(agenda, log, replication, USUALLY_JOINING);
    }

    /** @param joining how many replicas of a restarted broker return to their ISRs in one batch */
    Nodes(Agenda agenda, SharedLog log, Replication replication, int joining) {
        this.joining = joining;
        this.agenda = agenda;
        this.log = log;
        this.replication = replication;
    }

    /** Writes the features, a default min ISR of 2, and the first registrations. */
    public void found(int brokerCount) {
        activate();
        for (int id : SharedLog.CONTROLLERS) {
            format(id);
            registerController(id);
        }
        for (int i = 0; i < brokerCount; i++) {
            addBroker();
        }
    }

    /** Writes the features and a default min ISR of 2. */
    public void activate() {
        log.append(record(new FeatureLevelRecord().setName(MetadataVersion.FEATURE_NAME).setFeatureLevel(VERSION.featureLevel()),
            0));
        for (Feature feature : Feature.PRODUCTION_FEATURES) {
            if (feature != Feature.KRAFT_VERSION && feature.defaultLevel(VERSION) > 0 && (replication.hasElr()
                || feature != Feature.ELIGIBLE_LEADER_REPLICAS_VERSION)) {
                log.append(record(new FeatureLevelRecord().setName(feature.featureName())
                    .setFeatureLevel(feature.defaultLevel(VERSION)), 0));
            }
        }
        log.append(Administration.config(Administration.BROKER, "", "min.insync.replicas", 2));
    }

    /** Gives a node its log directory, and returns the id of that. */
    public Uuid format(int id) {
        replication.directories.put(id, agenda.uuid());
        return replication.directories.get(id);
    }

    public void addBroker() {
        int id = FIRST_BROKER + brokers.size();
        brokers.add(id);
        format(id);
        register(id, true);
        unfence(id);
    }

    public boolean isDown(int id) {
        return down.contains(id);
    }

    /** When a node was last started; 0 if it has run all the time. */
    long started(int id) {
        return started.getOrDefault(id, 0L);
    }

    public void restartController(int id) {
        down.add(id);
        if (id == log.leader()) {
            log.elect();
        }
        agenda.after(30 * SECOND, () -> {
            up(id);
            registerController(id);
        });
    }

    private void up(int id) {
        down.remove(id);
        started.put(id, agenda.now());
    }

    public void registerController(int id) {
        RegisterControllerRecord record = new RegisterControllerRecord().setControllerId(id).setIncarnationId(agenda.uuid());
        record.endPoints().add(new RegisterControllerRecord.ControllerEndpoint().setName("CONTROLLER").setHost(host(id))
            .setPort(9093));
        supported().forEach((name, range) -> record.features().add(new RegisterControllerRecord.ControllerFeature().setName(name)
            .setMinSupportedVersion(range.min()).setMaxSupportedVersion(range.max())));
        log.append(record(record, 0));
    }

    public void register(int id, boolean clean) {
        RegisterBrokerRecord record = new RegisterBrokerRecord().setBrokerId(id).setIncarnationId(agenda.uuid())
            .setBrokerEpoch(log.offset()).setFenced(true)
            .setRack("zone-" + id % 3).setLogDirs(Stream.of(replication.directories.get(id), secondDisks.get(id))
            .filter(Objects::nonNull).toList());
        record.endPoints().add(new RegisterBrokerRecord.BrokerEndpoint().setName("INTERNAL").setHost(host(id)).setPort(9092));
        supported().forEach((name, range) -> record.features().add(new RegisterBrokerRecord.BrokerFeature().setName(name)
            .setMinSupportedVersion(range.min()).setMaxSupportedVersion(range.max())));
        List<ApiMessageAndVersion> records = replication.change(replication.hosted(id), p -> !clean && Replicas.contains(p.elr,
            id), replication::active,
            (p, builder) -> builder.setUncleanShutdownReplicas(List.of(id)));
        records.add(record(record, VERSION.registerBrokerRecordVersion()));
        log.append(records);
    }

    public void shutDown(int id) {
        beginShutdown(id);
        agenda.after(2 * SECOND, () -> fence(id));
    }

    public void beginShutdown(int id) {
        List<ApiMessageAndVersion> records = replication.leaveIsr(id, replication.hosted(id));
        records.add(0, record(registrationChange(id).setInControlledShutdown((byte) 1), 1));
        log.append(records);
    }

    public void fence(int id) {
        down.add(id);
        List<ApiMessageAndVersion> records = replication.leaveIsr(id, replication.hosted(id));
        records.add(record(registrationChange(id).setFenced((byte) 1), 0));
        log.append(records);
    }

    public void unfence(int id) {
        List<ApiMessageAndVersion> records = replication.change(replication.hosted(id), p -> !p.hasLeader(), b -> b == id
            || replication.active(b), (p, builder) -> { });
        records.add(0, record(registrationChange(id).setFenced((byte) -1), 0));
        log.append(records);
    }

    /** It is unfenced after 8 seconds, catches up within 80, and leads its partitions again after 4 minutes. */
    public void start(int id, boolean clean) {
        up(id);
        register(id, clean);
        agenda.after(8 * SECOND, () -> unfence(id));
        List<Replication.Partition> all = List.copyOf(replication.hosted(id));
        for (int from = 0; from < all.size(); from += joining) {
            List<Replication.Partition> some = all.subList(from, Math.min(all.size(), from + joining));
            agenda.after((clean ? 10 : 30) * SECOND + agenda.random.nextLong(50 * SECOND), () -> replication.joinIsr(id, some));
        }
        agenda.after(4 * MINUTE, () -> replication.electPreferred(id, all));
    }

    /** The broker has it from its next start on. */
    void addDisk(int id) {
        secondDisks.put(id, agenda.uuid());
    }

    /** The first disk fails, which holds all its replicas. */
    void failDisk(int id) {
        List<ApiMessageAndVersion> records = replication.leaveIsr(id, replication.hosted(id));
        records.add(record(registrationChange(id).setLogDirs(List.of(secondDisks.get(id))), 2));
        log.append(records);
    }

    private BrokerRegistrationChangeRecord registrationChange(int id) {
        return new BrokerRegistrationChangeRecord().setBrokerId(id).setBrokerEpoch(log.image().cluster().broker(id).epoch());
    }

    private static Map<String, VersionRange> supported() {
        return new TreeMap<>(QuorumFeatures.defaultSupportedFeatureMap(false));
    }

    static String host(int id) {
        return name(id) + ".kafka.invalid";
    }

    public static String name(int id) {
        return (id < FIRST_BROKER ? "controller-" : "broker-") + id;
    }
}
