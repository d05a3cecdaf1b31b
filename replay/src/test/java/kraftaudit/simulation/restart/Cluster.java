package kraftaudit.simulation.restart;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.simulation.restart.Disk.Message;

/** Brokers, controllers and partitions, and what Kafka does with them. */
final class Cluster {
    final Random random;
    final List<Integer> brokers;
    final List<Integer> voters;
    final List<Topic> topics = new ArrayList<>();
    final Set<Integer> running = new TreeSet<>();
    final Set<Integer> unfenced = new TreeSet<>();
    final Set<Integer> stoppedCleanly = new TreeSet<>();
    private final Set<Integer> cameBackFromCrash = new TreeSet<>();
    private int messages;

    /** A topic with one partition. */
    static final class Topic {
        final String name;
        final Map<Integer, Disk> disks = new TreeMap<>();
        /** Folders that wait for deletion, on brokers that once had a replica. */
        final Map<Integer, Disk> deleted = new TreeMap<>();
        final Set<Message> acknowledged = new HashSet<>();
        Assignment assignment;
        /** Retention has asked for everything below this offset to go. */
        long expired;
        /** The messages whose keys have later values, so that compaction may remove them. */
        final Set<Message> superseded = new HashSet<>();
        /** Whether cleanup.policy is compact now. */
        boolean onlyCompacted;
        private int servedEpoch = -1;

        Topic(String name, Assignment assignment) {
            this.name = name;
            this.assignment = assignment;
            assignment.replicas.forEach(broker -> disks.put(broker, new Disk()));
        }
    }

    Cluster(Random random) {
        this.random = random;
        brokers = IntStream.rangeClosed(1, 3 + random.nextInt(3)).boxed().toList();
        voters = List.of(List.of(1, 2, 3), List.of(11), List.of(11, 12, 13), List.of(11, 12, 13, 14, 15)).get(random.nextInt(4));
        running.addAll(nodes());
        unfenced.addAll(brokers);
        boolean elr = random.nextBoolean();
        for (int i = random.nextInt(3); i >= 0; i--) {
            List<Integer> replicas = shuffled(brokers).subList(0, Math.min(brokers.size(), any(List.of(1, 2, 2, 3, 3, 3, 3, 4))));
            topics.add(new Topic("t" + i, new Assignment(replicas, elr, 1 + random.nextInt(2), random.nextInt(5) == 0)));
        }
        boolean old = random.nextInt(3) == 0;
        topics.forEach(topic -> topic.assignment.notesAnyLeader = old);
    }

    List<Integer> nodes() {
        return Stream.concat(brokers.stream(), voters.stream()).distinct().toList();
    }

    <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    <T> List<T> shuffled(Collection<T> values) {
        List<T> list = new ArrayList<>(values);
        Collections.shuffle(list, random);
        return list;
    }

    boolean isMajority(Collection<Integer> ids) {
        return 2 * voters.stream().filter(ids::contains).count() > voters.size();
    }

    boolean serves(int broker) {
        return running.contains(broker) && unfenced.contains(broker);
    }

    boolean isLed(Topic topic) {
        return serves(topic.assignment.leader);
    }

    /** With acks=all. */
    void produce(Topic topic) {
        if (isLed(topic) && topic.assignment.isr.size() >= topic.assignment.minIsr) {
            Disk leader = topic.disks.get(topic.assignment.leader);
            leader.append(new Message(++messages, leader.end, topic.assignment.leaderEpoch));
            commit(topic);
        }
    }

    /** A follower whose last batch has a later epoch than its leader cannot fetch. */
    void fetch(Topic topic, int broker, int most) {
        Assignment assignment = topic.assignment;
        Disk disk = topic.disks.get(broker);
        if (isLed(topic) && serves(broker) && broker != assignment.leader && disk.lastEpoch() <= assignment.leaderEpoch) {
            Disk leader = topic.disks.get(assignment.leader);
            disk.fetch(leader, most);
            if (!assignment.isr.contains(broker) && leader.log.tailMap(disk.end).isEmpty() && isMajority(running)) {
                assignment.alterIsr(Stream.concat(assignment.isr.stream(), Stream.of(broker)).toList(), unfenced);
            }
            commit(topic);
        }
    }

    private void commit(Topic topic) {
        Assignment assignment = topic.assignment;
        Disk leader = topic.disks.get(assignment.leader);
        // Only a fetch tells the leader how far a follower is, and a dead one may hold another branch.
        boolean known = assignment.isr.stream().allMatch(this::serves);
        if (known && assignment.isr.size() >= assignment.minIsr) {
            long reached = assignment.isr.stream().mapToLong(id -> topic.disks.get(id).end).min().orElseThrow();
            leader.highWatermark = Math.max(leader.highWatermark, reached);
            topic.acknowledged.addAll(leader.log.headMap(leader.highWatermark).values());
        }
    }

    void fence(int broker) {
        unfenced.remove(broker);
        topics.forEach(topic -> topic.assignment.fence(broker, unfenced));
        followNewLeaders();
    }

    void register(int broker) {
        boolean clean = stoppedCleanly.remove(broker);
        unfenced.remove(broker);
        running.add(broker);
        if (!clean) {
            cameBackFromCrash.add(broker);
        }
        for (Topic topic : topics) {
            topic.assignment.register(broker, clean, unfenced);
            topic.deleted.remove(broker);
            if (topic.disks.containsKey(broker)) {
                topic.disks.get(broker).behindHole.clear();
                topic.disks.get(broker).exists = true;
            }
        }
        followNewLeaders();
    }

    void unfence(int broker) {
        unfenced.add(broker);
        topics.forEach(topic -> topic.assignment.electIfOffline(unfenced, false));
        followNewLeaders();
        cameBackFromCrash.remove(broker);
    }

    /** Followers that run truncate within a second. */
    void followNewLeaders() {
        for (Topic topic : topics.stream().filter(this::isLed).toList()) {
            Assignment assignment = topic.assignment;
            Disk leader = topic.disks.get(assignment.leader);
            if (topic.servedEpoch != assignment.leaderEpoch) {
                topic.servedEpoch = assignment.leaderEpoch;
                leader.notedEpoch = assignment.leaderEpoch;
                leader.checkpoint = Math.min(leader.checkpoint, leader.end);
                boolean doubtful = assignment.electedUncleanly || cameBackFromCrash.contains(assignment.leader);
                topic.disks.values().forEach(disk -> disk.missedUncleanLeader = disk != leader
                    && (disk.missedUncleanLeader || doubtful));
            }
            topic.disks.keySet().stream().filter(id -> id != assignment.leader && serves(id)).map(topic.disks::get)
                .filter(disk -> disk.lastEpoch() <= assignment.leaderEpoch).forEach(disk -> disk.matchEnd(leader));
        }
    }

    void stopCleanly(int broker) {
        running.remove(broker);
        stoppedCleanly.add(broker);
        topics.stream().map(topic -> topic.disks.get(broker)).filter(Objects::nonNull)
            .forEach(disk -> disk.checkpoint = disk.highWatermark);
    }
}
