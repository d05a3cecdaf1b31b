package kraftaudit.simulation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * What really happened: which records the high watermark of some leader has passed, and with which logs leaders were elected.
 * It also checks the simulated protocol itself.
 */
final class Truth {
    /** The committed log: everything that was exposed and then reached the disks of a quorum. */
    private Lineage committed = new Lineage();
    /** The voters that elected the leader of each epoch. */
    final Map<Integer, Voters> electorates = new HashMap<>();
    /** By offset and epoch: the voters in the log or settings of the leader, once it had written that record. */
    private final Map<List<Long>, Voters> written = new HashMap<>();
    /** By epoch: the log of its leader, up to its highest high watermark. Unlike the committed log, this survives a split. */
    private final Map<Integer, Lineage> reached = new HashMap<>();
    private final Map<Long, Map<Integer, Integer>> exposedAt = new HashMap<>();
    private final Map<Integer, Integer> leaders = new HashMap<>();
    private final List<Elected> elections = new ArrayList<>();
    private final TreeMap<Long, Voters> voters = new TreeMap<>();
    private final List<long[]> committedEnds = new ArrayList<>();
    private final Map<List<Long>, TreeSet<Integer>> givers = new HashMap<>();
    private final TreeSet<Integer> levelWriters = new TreeSet<>();
    private boolean apart;
    private boolean misread;
    private boolean miswritten;
    private boolean forgotten;
    private boolean exposedLost;
    private final TreeMap<Integer, Addable> addable = new TreeMap<>();
    private final TreeMap<Integer, Addable> addableNext = new TreeMap<>();
    private final TreeSet<Integer> voted = new TreeSet<>();
    private String broken = "";

    /**
     * The last record of an epoch, where its leader could have added a voter instead.
     *
     * @param log the log up to and including this record
     * @param set the set to which the voter would have been added
     */
    record Addable(Lineage log, Voters set) {
    }

    /** A leader at its election, with the log that it had. */
    record Elected(int step, int epoch, int leader, Lineage log) {
    }

    Lineage committed() {
        return committed;
    }

    /** Exclusive end of the committed log after a step. */
    long committedEnd(int step) {
        return committedEnds.stream().filter(end -> end[0] <= step).mapToLong(end -> end[1]).reduce((a, b) -> b).orElse(0);
    }

    /**
     * The committed voters at a high watermark: those of the last committed voters record below it, or of the zero checkpoint
     * if there is none.
     */
    Optional<Voters> votersBelow(long highWatermark) {
        return Optional.ofNullable(voters.lowerEntry(highWatermark)).map(Map.Entry::getValue);
    }

    IntStream commitSteps() {
        return committedEnds.stream().mapToInt(end -> (int) end[0]);
    }

    List<Elected> elections() {
        return elections;
    }

    /** What the protocol itself did wrong; empty as long as it is safe. */
    String broken() {
        return broken;
    }

    void elected(int step, Node leader) {
        Integer other = leaders.putIfAbsent(leader.epoch, leader.id);
        if (other != null) {
            breaks(step + ": leaders " + other + " and " + leader.id + " in epoch " + leader.epoch);
        }
        elections.add(new Elected(step, leader.epoch, leader.id, leader.log.lineage().copy()));
        if (leader.log.lineage().commonEnd(committed) < committed.end()) {
            breaks(step + ": leader " + leader.id + " of epoch " + leader.epoch + " has " + leader.log.lineage()
                + " without all of committed "
                    + committed);
        }
    }

    /** A leader's high watermark reaches {@code highWatermark}. */
    void exposed(int step, Node leader, long highWatermark) {
        Lineage log = leader.log.lineage();
        reached.put(leader.epoch, log.upTo(highWatermark));
        if (log.commonEnd(committed) < Math.min(committed.end(), highWatermark)) {
            breaks(step + ": leader " + leader.id + " exposes " + highWatermark + " of " + log + " against committed "
                + committed);
        }
        for (long offset = Math.min(committed.end(), highWatermark); offset < highWatermark; offset++) {
            exposedAt.computeIfAbsent(offset, o -> new HashMap<>()).putIfAbsent(log.epochAt(offset), step);
        }
        if (highWatermark > committed.end()) {
            voters.putAll(leader.log.voters().subMap(committed.end(), highWatermark));
            committedEnds.add(new long[] {step, highWatermark});
            committed = log.upTo(highWatermark);
        }
    }

    void wrote(long offset, int epoch, Voters inForce) {
        written.putIfAbsent(List.of(offset, (long) epoch), inForce);
    }

    Optional<Voters> votersOf(long offset, int epoch) {
        return Optional.ofNullable(written.get(List.of(offset, (long) epoch)));
    }

    /** Whether the high watermark of any leader ever passed a record. */
    boolean wasReached(long offset, int epoch) {
        return reached.values().stream().anyMatch(log -> log.has(offset, epoch));
    }

    /** A single voter loses records that it had exposed before they reached its disk. */
    void unsyncedTailLost(int step, long end) {
        exposedLost = true;
        committed.truncate(end);
        voters.tailMap(end).clear();
        committedEnds.add(new long[] {step, end});
    }

    /** Whether records were lost that a high watermark had passed. Then the quorum has two histories, both committed. */
    boolean isExposedLost() {
        return exposedLost;
    }

    /** A leader has appended to its log. It could have added a voter instead. */
    void couldAdd(Node leader, Voters set) {
        addable.put(leader.epoch, new Addable(leader.log.lineage().copy(), set));
    }

    /** A leader could append one more record that adds a voter, and only that voter would fetch it. */
    void couldAddNext(Node leader, Voters set) {
        Lineage log = leader.log.lineage().copy();
        log.append(leader.epoch, 1);
        addableNext.put(leader.epoch, new Addable(log, set));
    }

    /** A node votes or becomes a candidate. With one more record in its log it might have acted differently. */
    void votes(Node node) {
        if (Integer.valueOf(node.id).equals(leaders.get(node.log.lineage().lastEpoch()))) {
            voted.add(node.log.lineage().lastEpoch());
        }
    }

    /**
     * Records that leaders could have appended last and then lost, without changing anything else, because their votes made
     * no difference.
     */
    List<Addable> addableNext(List<Permanence.CopyId> now) {
        return addableNext.entrySet().stream().filter(e -> !voted.contains(e.getKey())).map(Map.Entry::getValue)
                .filter(next -> now.stream().anyMatch(r -> r.id() == leaders.get(next.log().lastEpoch())
                        && (r.log().lineage().lastEpoch() != next.log().lastEpoch() || r.log().end() < next.log().end() - 1)))
                        .toList();
    }

    Collection<Addable> addable() {
        return addable.values();
    }

    /**
     * A leader appended a voter set whose majorities need not overlap with those of the committed set. The quorum itself is
     * no longer safe.
     */
    void apart() {
        apart = true;
    }

    /** Whether a Kafka bug, or queued voter changes, left majorities that have nobody in common. */
    boolean isApart() {
        return apart;
    }

    /** A node asks for votes, counts fetches or changes the voters with an older set than its log holds. */
    void misread() {
        misread = true;
    }

    /** A controller loses its epoch and its vote. It can then vote twice, or follow a leader that it helped to replace. */
    void forgets() {
        forgotten = true;
    }

    boolean isForgotten() {
        return forgotten;
    }

    boolean isMisread() {
        return misread;
    }

    /** A node writes an older set into a checkpoint than its log holds. */
    void miswrites() {
        miswritten = true;
    }

    boolean isMiswritten() {
        return miswritten;
    }

    /** The leader of an epoch assigns a broker epoch. */
    void gives(int leaderEpoch, int broker, long number) {
        givers.computeIfAbsent(List.of((long) broker, number), key -> new TreeSet<>()).add(leaderEpoch);
    }

    /** How many leaders assigned the same number to a broker. */
    int givers(int broker, long number) {
        return givers.getOrDefault(List.of((long) broker, number), new TreeSet<>()).size();
    }

    /** The leader of an epoch raises metadata.version to a level at which controllers register. */
    void raisesLevel(int leaderEpoch) {
        levelWriters.add(leaderEpoch);
    }

    int levelWriters() {
        return levelWriters.size();
    }

    /** Whether a leader was elected in a later epoch. */
    boolean isReplaced(int epoch) {
        return leaders.keySet().stream().anyMatch(later -> later > epoch);
    }

    void breaks(String what) {
        if (broken.isEmpty()) {
            broken = what;
        }
    }

    /** Whether a leader's high watermark had passed the record by the end of {@code step}. */
    boolean exposed(long offset, int epoch, int step) {
        Integer at = exposedAt.getOrDefault(offset, Map.of()).get(epoch);
        return at != null && at <= step;
    }

    /** Whether the record is part of the committed log at this moment. */
    boolean isCommitted(long offset, int epoch) {
        return committed.has(offset, epoch);
    }
}
