package kraftaudit.production;

import static kraftaudit.production.Agenda.DAY;
import static kraftaudit.production.Agenda.HOUR;
import static kraftaudit.production.Agenda.MINUTE;
import static kraftaudit.production.Agenda.SECOND;
import static kraftaudit.production.SharedLog.MIB;
import static kraftaudit.production.SharedLog.record;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.metadata.ProducerIdsRecord;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.metadata.PartitionRegistration;

/** The routine of a production cluster, with two rolling restarts, and an outage for those who ask for it. */
public final class Week {
    /** The brokers that hold both replicas of the clickstream topics. */
    static final List<Integer> VICTIMS = List.of(104, 108);
    private static final List<String> TEAMS = List.of("orders", "payments", "search", "stock", "billing", "shipping", "risk",
        "mail");

    public final Agenda agenda;
    public final SharedLog log;
    public final Replication replication;
    public final Nodes nodes;
    public final Administration admin;
    private final Map<String, Integer> settings;
    private final int users;
    private final List<String> topics = new ArrayList<>();
    private final List<Map<String, Object>> routine = new ArrayList<>();
    private final List<Map<String, Object>> incident = new ArrayList<>();
    private long producerId = 26_000_000;

    Week(Agenda agenda, SharedLog log, Replication replication, Map<String, Integer> settings) {
        this.agenda = agenda;
        this.log = log;
        this.replication = replication;
        // Kafka's image copies a whole topic for each batch that changes it, so a wide topic needs larger batches.
        this.nodes = new Nodes(agenda, log, replication, Nodes.USUALLY_JOINING + settings.get("wideTopic") / 50);
        this.admin = new Administration(agenda, log, replication);
        this.settings = settings;
        this.users = settings.get("users");
    }

    Map<String, Object> truth() {
        return new TreeMap<>(Map.of("settings", settings, "incident", incident, "routine", routine));
    }

    /** The months of which no log is left. */
    void buildPast() {
        nodes.found(settings.get("brokers"));
        admin.createTopic("__consumer_offsets", 50, p -> place(3));
        for (int i = 0; i < 5; i++) {
            admin.createTopic("clickstream-" + i, 60, p -> List.of(VICTIMS.get(p % 2), VICTIMS.get(1 - p % 2)));
            set("clickstream-" + i, "max.message.bytes", MIB);
        }
        for (int i = 0; i < 3; i++) {
            admin.createTopic("scratch-" + i, nodes.brokers.size(), p -> List.of(nodes.brokers.get(p)));
        }
        if (settings.get("wideTopic") > 0) {
            admin.createTopic("wide", settings.get("wideTopic"), p -> place(3));
        }
        while (log.image().topics().topicsById().size() < settings.get("topics")) {
            createOrdinaryTopic();
        }
        for (int i = 0; i < users; i++) {
            log.append(admin.password(i), admin.quota(i));
        }
        for (int i = 0; i < settings.get("acls"); i++) {
            log.append(admin.acl(agenda.pick(topics), users));
        }
        allocateProducerIds();
    }

    void planRoutine() {
        agenda.about(10 * MINUTE, this::allocateProducerIds);
        agenda.about(3 * HOUR, () -> {
            String name = createOrdinaryTopic();
            agenda.after(2 * SECOND, () -> log.append(admin.acl(name, users), admin.acl(name, users)));
        });
        agenda.about(12 * HOUR, () -> {
            String name = topics.remove(agenda.random.nextInt(topics.size()));
            admin.deleteTopic(name);
            note(routine, "topic " + name + " is deleted");
        });
        agenda.about(2 * HOUR, () -> set(agenda.pick(topics), "retention.ms", (15 + agenda.random.nextInt(60)) * DAY));
        agenda.about(8 * HOUR, () -> log.append(admin.password(agenda.random.nextInt(users))));
        agenda.about(DAY, () -> log.append(admin.quota(agenda.random.nextInt(users))));
        agenda.about(24 * HOUR / nodes.brokers.size(), this::flap);
        agenda.at(Agenda.START + 21 * HOUR, this::rollingRestart);
        agenda.at(Agenda.START + 2 * DAY + 21 * HOUR, this::rollingRestart);
    }

    void rollingRestart() {
        note(routine, "rolling restart begins");
        long delay = 0;
        for (int id : SharedLog.CONTROLLERS) {
            agenda.after(delay, () -> nodes.restartController(id));
            delay += 3 * MINUTE;
        }
        for (int id : nodes.brokers) {
            agenda.after(delay, () -> nodes.shutDown(id));
            agenda.after(delay + 45 * SECOND + agenda.random.nextLong(30 * SECOND), () -> nodes.start(id, true));
            delay += 6 * MINUTE;
        }
        agenda.after(delay, () -> note(routine, "rolling restart is over"));
    }

    /** On the fifth night a setting changes, and four minutes later two brokers die for eleven minutes. */
    public void planOutage() {
        agenda.at(Agenda.START + 4 * DAY + 14 * HOUR + 9 * MINUTE, this::outage);
    }

    private void outage() {
        set("clickstream-0", "max.message.bytes", 200 * MIB);
        note(incident, "max.message.bytes of clickstream-0 goes from " + MIB + " to " + 200 * MIB);
        long delay = 4 * MINUTE;
        for (int id : VICTIMS) {
            agenda.after(delay, () -> {
                nodes.fence(id);
                note(incident, "broker " + id + " has died and is fenced");
            });
            agenda.after(delay + 11 * MINUTE - 8 * SECOND, () -> nodes.start(id, false));
            agenda.after(delay + 11 * MINUTE + 1, () -> note(incident, "broker " + id + " is unfenced"));
            delay += 20 * SECOND;
        }
        agenda.after(25 * MINUTE, () -> {
            set("clickstream-0", "max.message.bytes", MIB);
            note(incident, "the setting is taken back");
        });
    }

    /** Notes the truth, from Kafka's own image. */
    private void note(List<Map<String, Object>> list, String what) {
        List<String> offline = new ArrayList<>();
        int all = 0;
        int belowMinimum = 0;
        for (TopicImage topic : log.image().topics().topicsById().values()) {
            for (Map.Entry<Integer, PartitionRegistration> entry : topic.partitions().entrySet()) {
                all++;
                if (!entry.getValue().hasLeader()) {
                    offline.add(topic.name() + "-" + entry.getKey());
                } else if (entry.getValue().replicas.length >= 3 && entry.getValue().isr.length < 2) {
                    belowMinimum++;
                }
            }
        }
        Collections.sort(offline);
        list.add(new TreeMap<>(Map.of("time", Instant.ofEpochMilli(agenda.now()).toString(), "endOffset", log.offset(), "what",
            what,
            "partitions", all, "offline", offline.size(), "offlineNames", offline, "ledButBelowMinIsr", belowMinimum)));
    }

    /** A follower falls behind on a few partitions, and catches up. */
    private void flap() {
        int id = agenda.pick(nodes.brokers);
        List<Replication.Partition> hosted = replication.hosted(id);
        List<Replication.Partition> some = agenda.random.ints(1 + agenda.random.nextInt(40), 0, hosted.size()).distinct()
            .mapToObj(hosted::get)
            .filter(p -> replication.state(p) != null && replication.state(p).leader != id
            && replication.state(p).isr.length == 3).toList();
        replication.fallBehind(id, some);
        agenda.after(2 * SECOND + agenda.random.nextLong(20 * SECOND), () -> replication.joinIsr(id, some));
    }

    private void set(String topic, String name, long value) {
        log.append(Administration.config(Administration.TOPIC, topic, name, value));
    }

    private String createOrdinaryTopic() {
        String name = agenda.pick(TEAMS) + ".events." + Long.toString(log.offset(), 36);
        admin.createTopic(name, 1 + agenda.random.nextInt(2 * settings.get("partitions") / settings.get("topics") - 1), p ->
            place(3));
        topics.add(name);
        return name;
    }

    /** Active brokers, each in another rack. */
    private List<Integer> place(int count) {
        List<Integer> replicas = new ArrayList<>();
        while (replicas.size() < count) {
            int id = agenda.pick(nodes.brokers);
            if (replication.active(id) && replicas.stream().noneMatch(other -> other % 3 == id % 3)) {
                replicas.add(id);
            }
        }
        return replicas;
    }

    private void allocateProducerIds() {
        int id = place(1).get(0);
        producerId += 1000;
        log.append(record(new ProducerIdsRecord().setBrokerId(id).setBrokerEpoch(log.image().cluster().broker(id).epoch())
            .setNextProducerId(producerId), 0));
    }
}
