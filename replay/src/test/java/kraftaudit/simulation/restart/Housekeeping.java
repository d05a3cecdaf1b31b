package kraftaudit.simulation.restart;

import java.util.List;
import java.util.Random;
import kraftaudit.simulation.restart.Cluster.Topic;

/** What Kafka removes on purpose. It only runs on the brokers that are up, so a stale replica has more old messages. */
final class Housekeeping {
    private final Cluster cluster;
    private final Random random;

    Housekeeping(Cluster cluster) {
        this.cluster = cluster;
        random = cluster.random;
    }

    void run(Topic topic) {
        if (!cluster.isLed(topic)) {
            return;
        }
        switch (random.nextInt(6)) {
            case 0 -> topic.onlyCompacted = !topic.onlyCompacted;
            case 1 -> deleteRecords(topic);
            case 2, 3, 4 -> {
                if (topic.onlyCompacted || random.nextBoolean()) {
                    compact(topic);
                } else {
                    expire(topic);
                }
            }
            default -> inSync(topic).forEach(disk -> disk.cleanerCheckpoint = disk.cleanedUpTo());
        }
    }

    private List<Disk> inSync(Topic topic) {
        return topic.assignment.isr.stream().filter(cluster::serves).map(topic.disks::get).toList();
    }

    private long anyCommittedOffset(Topic topic) {
        return random.nextLong(topic.disks.get(topic.assignment.leader).highWatermark + 1);
    }

    private void deleteRecords(Topic topic) {
        long offset = anyCommittedOffset(topic);
        topic.expired = Math.max(topic.expired, offset);
        inSync(topic).forEach(disk -> disk.deleteBelow(offset));
    }

    /** Each broker has its own segments and its own clock. */
    private void expire(Topic topic) {
        long offset = anyCommittedOffset(topic);
        topic.expired = Math.max(topic.expired, offset);
        inSync(topic).forEach(disk -> disk.deleteBelow(offset - random.nextInt(3)));
    }

    /** The cleaner writes its checkpoint only after the pass, and each broker gets to another point. */
    private void compact(Topic topic) {
        Disk leader = topic.disks.get(topic.assignment.leader);
        leader.log.headMap(leader.highWatermark - 1).values().stream().filter(any -> random.nextInt(4) > 0)
            .forEach(topic.superseded::add);
        for (Disk disk : inSync(topic)) {
            disk.log.headMap(disk.highWatermark - 1 - random.nextInt(4)).values().stream().filter(topic.superseded::contains)
                .forEach(disk.compacted::add);
        }
    }
}
