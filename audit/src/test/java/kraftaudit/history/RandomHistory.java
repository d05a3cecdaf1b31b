package kraftaudit.history;

import static kraftaudit.production.Agenda.MINUTE;
import static kraftaudit.production.Agenda.SECOND;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import kraftaudit.production.Administration;
import kraftaudit.production.Agenda;
import kraftaudit.production.DirectoryWriter;
import kraftaudit.production.Nodes;
import kraftaudit.production.Replication;
import kraftaudit.production.SharedLog;
import org.apache.kafka.common.metadata.ClearElrRecord;
import org.apache.kafka.common.metadata.RemoveAccessControlEntryRecord;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/** A seeded history of a small cluster in which anything happens, with Kafka's image after every batch. */
final class RandomHistory {
    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e");

    final List<byte[]> batches = new ArrayList<>();
    final List<SharedLog.Moment> moments = new ArrayList<>();
    final DirectoryWriter writer;
    final Random random;
    private final Agenda agenda;
    private final SharedLog log;
    private final Replication replication;
    private final Nodes nodes;
    private final Administration admin;

    RandomHistory(long seed) {
        agenda = new Agenda(new SplittableRandom(seed).nextLong());
        random = agenda.random;
        log = new SharedLog(agenda, 0);
        replication = new Replication(log, seed % 2 == 0);
        nodes = new Nodes(agenda, log, replication);
        admin = new Administration(agenda, log, replication);
        writer = new DirectoryWriter(agenda.uuid(), log, replication);
        log.keepFrom(0, batch -> {
            byte[] bytes = new byte[batch.sizeInBytes()];
            batch.buffer().get(bytes);
            batches.add(bytes);
            moments.add(log.moment());
        });
        nodes.found(3 + random.nextInt(2));
        NAMES.forEach(this::create);
        agenda.about(20 * SECOND, this::act);
        for (int length = 50 + random.nextInt(70); batches.size() < length;) {
            agenda.step();
        }
    }

    private void act() {
        int broker = agenda.pick(nodes.brokers);
        String name = agenda.pick(NAMES);
        TopicImage topic = log.image().topics().getTopic(name);
        List<Replication.Partition> some = replication.hosted(broker).stream().filter(partition -> random.nextInt(3) == 0)
            .toList();
        switch (random.nextInt(20)) {
            case 0, 1, 2, 3 -> stop(broker);
            case 4, 5 -> replication.fallBehind(broker, some);
            case 6, 7 -> replication.joinIsr(broker, replication.hosted(broker));
            case 8 -> replication.electUncleanly(replication.hosted(broker));
            case 9 -> some.stream().limit(1).forEach(partition -> replication.reassign(partition, broker,
                agenda.pick(nodes.brokers)));
            case 10 -> replication.cancel(some);
            case 11 -> log.append(admin.acl(name, 3), admin.quota(random.nextInt(2)));
            case 12 -> log.image().acls().acls().keySet().stream().sorted().limit(1).forEach(id ->
                log.append(SharedLog.record(new RemoveAccessControlEntryRecord().setId(id), 0)));
            case 13 -> minIsr(Administration.BROKER, replication.hasElr() || random.nextBoolean() ? ""
                : Integer.toString(broker));
            case 14 -> log.elect();
            default -> {
                if (topic == null) {
                    create(name);
                } else {
                    change(topic);
                }
            }
        }
    }

    private void stop(int broker) {
        if (replication.active(broker)) {
            boolean clean = random.nextBoolean();
            if (clean) {
                nodes.shutDown(broker);
            } else {
                nodes.fence(broker);
            }
            agenda.after(5 * SECOND + random.nextLong(3 * MINUTE), () -> nodes.start(broker, clean));
        }
    }

    private void change(TopicImage topic) {
        switch (random.nextInt(5)) {
            case 0 -> admin.deleteTopic(topic.name());
            case 1 -> minIsr(Administration.TOPIC, topic.name());
            case 2 -> {
                if (nodes.brokers.stream().anyMatch(replication::active)) {
                    log.append(admin.partition(topic.id(), topic.partitions().size(), place(2)));
                }
            }
            default -> log.append(Administration.config(Administration.TOPIC, topic.name(), "retention.ms", random.nextInt(3) == 0
                ? null : random.nextInt(100)));
        }
    }

    /** With ELR, the default of all brokers cannot be removed, and each change clears the eligible leaders. */
    private void minIsr(byte type, String name) {
        boolean removed = random.nextInt(4) == 0 && !(replication.hasElr() && name.isEmpty());
        ApiMessageAndVersion setting = Administration.config(type, name, "min.insync.replicas", removed ? null : 1
            + random.nextInt(3));
        log.append(replication.hasElr() ? List.of(setting, SharedLog.record(new ClearElrRecord().setTopicName(name), 0))
            : List.of(setting));
    }

    private void create(String name) {
        int replicas = Math.min(3, 1 + random.nextInt(4));
        if (nodes.brokers.stream().anyMatch(replication::active)) {
            admin.createTopic(name, 1 + random.nextInt(3), index -> place(replicas));
        }
    }

    private List<Integer> place(int replicas) {
        List<Integer> all = new ArrayList<>(nodes.brokers);
        do {
            Collections.shuffle(all, random);
        } while (!replication.active(all.get(0)));
        return List.copyOf(all.subList(0, replicas));
    }
}
