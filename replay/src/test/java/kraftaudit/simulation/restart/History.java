package kraftaudit.simulation.restart;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kraftaudit.simulation.restart.Cluster.Topic;

/** What a seed does to a cluster: work and trouble that it lives through, and then a disaster with several faults at once. */
final class History {
    final Cluster cluster;
    /** Nodes of which the audit has no copy, or only the lengths of files. */
    final Set<Integer> unseen = new TreeSet<>();
    /** Voters whose metadata log is damaged, new or from an older disk. */
    final Set<Integer> unfitVoters = new TreeSet<>();
    /** Nodes that something else keeps from ever starting. */
    final Set<Integer> held = new TreeSet<>();
    /** Nodes that have a metadata checkpoint beyond the controllers' logs. */
    final Set<Integer> ahead = new TreeSet<>();
    /** Nodes that came back by themselves, and wait for a quorum. */
    final Set<Integer> waiting = new TreeSet<>();
    /** The partitions and the unfenced brokers as a majority of the voters has them, if a minority has logged more. */
    final Map<Topic, Assignment> committed = new HashMap<>();
    final Set<Integer> committedUnfenced = new TreeSet<>();
    final Set<Integer> newDisks = new TreeSet<>();
    final Set<Integer> restored = new TreeSet<>();
    /** Nodes that were down before the disaster. */
    final Set<Integer> downBefore = new TreeSet<>();
    /** Brokers whose controlled shutdown is in the metadata, whatever became of their disks afterwards. */
    final Set<Integer> shutDown = new TreeSet<>();
    /** Brokers with a clean-shutdown file that the controller does not accept. */
    final Set<Integer> staleMarkers = new TreeSet<>();
    /** Nodes whose copies do not say whether Kafka was running. */
    final Set<Integer> withoutNotes = new TreeSet<>();
    /** Whether the copies lack the settings of a controller. */
    boolean hidesSettings;
    /** Whether the operator says which nodes are stopped, and adds the text logs. */
    boolean namesStopped;
    private final Random random;
    private final boolean cleansUp;
    private final Map<Topic, Map<Integer, Disk>> snapshots = new HashMap<>();
    private final Map<Topic, Assignment> oldMetadata = new HashMap<>();

    /** A negative seed adds {@link Housekeeping}. */
    History(long seed) {
        cleansUp = seed < 0;
        random = new Random(new SplittableRandom(seed).nextLong());
        cluster = new Cluster(random);
        work(random.nextInt(8));
        for (Topic topic : cluster.topics) {
            snapshots.put(topic, topic.disks.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().copy())));
            oldMetadata.put(topic, topic.assignment.copy());
        }
        for (int i = random.nextInt(7); i > 0; i--) {
            trouble();
            work(random.nextInt(5));
        }
        if (oneIn(10)) {
            restartInTurn(1 + random.nextInt(4));
        }
        work(random.nextInt(6));
        cluster.nodes().stream().filter(id -> !cluster.running.contains(id)).forEach(downBefore::add);
        disaster();
        hidesSettings = oneIn(3);
        namesStopped = oneIn(3);
        int hiding = random.nextInt(3);
        cluster.nodes().stream().filter(id -> random.nextInt(2) < hiding).forEach(withoutNotes::add);
        // No file tells a broker that a working quorum is about to fence from one that dies just after it was copied.
        namesStopped |= cluster.isMajority(cluster.running) && !cluster.running.containsAll(cluster.unfenced);
    }

    private boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    private void work(int rounds) {
        for (int i = 0; i < rounds; i++) {
            for (Topic topic : cluster.topics) {
                cluster.produce(topic);
                cluster.produce(topic);
                topic.disks.keySet().stream().filter(any -> !oneIn(5))
                    .forEach(id -> cluster.fetch(topic, id, 1 + random.nextInt(9)));
                topic.disks.forEach((id, disk) -> disk.checkpoint = cluster.serves(id) && oneIn(3) ? disk.highWatermark
                    : disk.checkpoint);
            }
        }
        if (cleansUp) {
            cluster.topics.forEach(new Housekeeping(cluster)::run);
        }
    }

    private void trouble() {
        int broker = cluster.any(cluster.brokers);
        Topic topic = cluster.any(cluster.topics);
        Set<Integer> others = new TreeSet<>(cluster.running);
        others.remove(broker);
        if (!cluster.running.contains(broker)) {
            cluster.register(broker);
            cluster.unfence(broker);
        } else if (oneIn(5)) {
            topic.assignment.electIfOffline(cluster.unfenced, true);
            cluster.followNewLeaders();
        } else if (oneIn(5)) {
            expire(topic);
        } else if (oneIn(4) && cluster.isLed(topic) && broker != topic.assignment.leader) {
            topic.assignment.alterIsr(topic.assignment.isr.stream().filter(id -> id != broker).toList(), cluster.unfenced);
        } else if (cluster.isMajority(others)) {
            takeDown(broker);
            cluster.fence(broker);
        }
    }

    /** Rolling restarts lose nothing, but leave the leader epochs far above those of an older metadata log. */
    private void restartInTurn(int rounds) {
        for (int i = 0; i < rounds * cluster.brokers.size(); i++) {
            int broker = cluster.brokers.get(i % cluster.brokers.size());
            if (cluster.serves(broker) && cluster.isMajority(cluster.running.stream().filter(id -> id != broker).toList())) {
                cluster.stopCleanly(broker);
                cluster.fence(broker);
                cluster.register(broker);
                cluster.unfence(broker);
                cluster.topics.stream().filter(topic -> topic.disks.containsKey(broker))
                    .forEach(topic -> cluster.fetch(topic, broker, Integer.MAX_VALUE));
            }
        }
    }

    private void takeDown(int broker) {
        if (oneIn(3)) {
            cluster.stopCleanly(broker);
            return;
        }
        cluster.running.remove(broker);
        cluster.topics.stream().map(topic -> topic.disks.get(broker)).filter(disk -> disk != null && oneIn(3))
            .forEach(disk -> disk.loseFrom(disk.end - random.nextInt(5)));
    }

    /** Retention deletes only committed messages, and can empty a log. */
    private void expire(Topic topic) {
        if (cluster.isLed(topic)) {
            long committed = topic.disks.get(topic.assignment.leader).highWatermark;
            long offset = oneIn(2) ? committed : committed / 2;
            topic.expired = Math.max(topic.expired, offset);
            topic.assignment.isr.stream().filter(cluster::serves).forEach(id -> topic.disks.get(id).deleteBelow(offset));
        }
    }

    private void disaster() {
        List<Integer> victims = switch (random.nextInt(5)) {
            case 0 -> cluster.brokers;
            case 1 -> cluster.shuffled(cluster.nodes()).subList(0, 1 + random.nextInt(cluster.nodes().size()));
            default -> cluster.nodes();
        };
        boolean orderly = oneIn(12);
        for (int node : victims.stream().filter(cluster.running::contains).toList()) {
            if (orderly && cluster.brokers.contains(node)) {
                cluster.stopCleanly(node);
                cluster.fence(node);
            } else {
                cluster.running.remove(node);
            }
        }
        List<Integer> down = cluster.nodes().stream().filter(id -> !cluster.running.contains(id)).toList();
        shutDown.addAll(cluster.stoppedCleanly);
        for (int node : down) {
            damage(node);
            if (cluster.isMajority(cluster.running) && cluster.unfenced.contains(node) && !oneIn(3)) {
                cluster.fence(node);
            }
        }
        if (down.containsAll(cluster.nodes()) && oneIn(25)) {
            goBack();
        } else if (down.containsAll(cluster.nodes()) && cluster.voters.size() > 1 && oneIn(8)) {
            fenceWithoutCommit();
        }
        down.stream().filter(id -> oneIn(25)).forEach(unseen::add);
        Set<Integer> others = new TreeSet<>(cluster.nodes());
        cluster.shuffled(down).stream().limit(oneIn(6) ? 1 : 0).filter(id -> others.remove(id) && cluster.isMajority(others))
            .forEach(held::add);
        down.stream().filter(id -> !cluster.isMajority(cluster.running) && !cluster.stoppedCleanly.contains(id) && oneIn(30))
            .forEach(waiting::add);
    }

    private void damage(int node) {
        boolean newDisk = oneIn(14);
        boolean restored = !newDisk && oneIn(14);
        if (cluster.voters.contains(node) && (newDisk || restored || oneIn(20))) {
            unfitVoters.add(node);
        }
        if (newDisk || restored) {
            cluster.stoppedCleanly.remove(node);
            (newDisk ? newDisks : this.restored).add(node);
        } else if (cluster.brokers.contains(node) && oneIn(15)) {
            // It was started once more, and stopped before it could register.
            cluster.stoppedCleanly.remove(node);
            staleMarkers.add(node);
        }
        for (Topic topic : cluster.topics) {
            Disk disk = topic.disks.get(node);
            if (disk == null && cluster.brokers.contains(node) && oneIn(20)) {
                topic.deleted.put(node, topic.disks.get(cluster.any(topic.assignment.replicas)).copy());
            } else if (disk != null && (newDisk || oneIn(30))) {
                topic.disks.put(node, new Disk());
                topic.disks.get(node).exists = false;
            } else if (disk != null && restored) {
                topic.disks.put(node, snapshots.get(topic).get(node));
                topic.disks.get(node).missedUncleanLeader = true;
            } else if (disk != null && !shutDown.contains(node)) {
                losePages(disk);
            }
        }
    }

    private void losePages(Disk disk) {
        if (oneIn(2)) {
            disk.loseFrom(disk.end - random.nextInt(8));
        }
        long from = disk.end - 2 - random.nextInt(8);
        if (from >= disk.start && oneIn(8)) {
            // An earlier segment ends short.
            disk.log.subMap(from, Math.min(disk.end - 1, from + 1 + random.nextInt(3))).clear();
            // The cleaner syncs what it writes, so no finished pass had reached that segment.
            disk.cleanerCheckpoint = Math.min(disk.cleanerCheckpoint, from);
            disk.synced = oneIn(4) ? disk.end : 0;
        }
        long hole = disk.end - 2 - random.nextInt(8);
        if (hole >= disk.start && disk.log.containsKey(hole) && oneIn(6)) {
            disk.behindHole.putAll(disk.log.tailMap(hole + 1));
            disk.loseFrom(hole);
        }
    }

    /** The active controller outlived the others for a moment, and only its log has what it decided then. */
    private void fenceWithoutCommit() {
        cluster.topics.forEach(topic -> committed.put(topic, topic.assignment.copy()));
        committedUnfenced.addAll(cluster.unfenced);
        cluster.shuffled(cluster.unfenced).stream().limit(1 + random.nextInt(2)).forEach(cluster::fence);
    }

    /** All controllers have lost the end of the metadata log, and nothing on them shows it. */
    private void goBack() {
        cluster.topics.forEach(topic -> topic.assignment = oldMetadata.get(topic));
        cluster.unfenced.addAll(cluster.brokers);
        cluster.stoppedCleanly.clear();
        if (oneIn(2)) {
            ahead.add(cluster.any(cluster.brokers));
        }
    }
}
