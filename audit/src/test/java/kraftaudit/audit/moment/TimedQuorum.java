package kraftaudit.audit.moment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import kraftaudit.written.WrittenLog;

/**
 * Five controllers in simulated time, with Kafka's timers: idle records, waiting fetches, and a leader that resigns without a
 * majority. The simulation of the proofs has no such timers, because no proof may depend on them.
 */
final class TimedQuorum {
    static final int TICK_MS = 20;
    private static final int IDLE_MS = 500;
    private static final int REQUEST_TIMEOUT_MS = 2000;

    final List<Controller> nodes = IntStream.rangeClosed(1, 5).mapToObj(Controller::new).toList();
    final int fetchTimeout;
    /** The highest high watermark of any leader, from each time at which it moved. */
    final NavigableMap<Long, Integer> highWatermarks = new TreeMap<>();
    /** When a voter fetched that lacked an uncommitted change although a fetch for it was overdue. */
    final List<Long> lateFetches = new ArrayList<>();
    long now = WrittenLog.START;
    private List<Entry> committed = List.of();

    /** @param voters empty unless it is a voters record */
    record Entry(int epoch, long time, int leader, List<Integer> voters) {
    }

    /** A fetch on its way to the leader, waiting there, or on its way back with the leader's log. */
    private record Fetch(Controller leader, int epoch, long sent, long next, Stage stage, List<Entry> log, int highWatermark) {
        enum Stage { REQUEST, WAITING, RESPONSE }
    }

    static final class Controller {
        final int id;
        final ServerLog lines;
        final List<Entry> log = new ArrayList<>();
        boolean isUp = true;
        boolean isCutOff;
        int delay = TICK_MS;
        long clockError;
        int epoch;
        int leader = -1;
        private int highWatermark = -1;
        private boolean knowsHighWatermark;
        private Optional<Fetch> fetch = Optional.empty();
        private long lastHeard;
        private final Map<Integer, Integer> ends = new HashMap<>();
        private final Set<Integer> fetched = new HashSet<>();

        Controller(int id) {
            this.id = id;
            lines = new ServerLog(id);
        }

        boolean leads() {
            return isUp && leader == id;
        }

        int lastVotersOffset() {
            int offset = log.size() - 1;
            while (offset >= 0 && log.get(offset).voters().isEmpty()) {
                offset--;
            }
            return offset;
        }

        List<Integer> voters() {
            return log.isEmpty() ? List.of(1, 2, 3) : log.get(lastVotersOffset()).voters();
        }

        int lastEpoch() {
            return log.isEmpty() ? 0 : log.get(log.size() - 1).epoch();
        }
    }

    TimedQuorum(int fetchTimeout) {
        this.fetchTimeout = fetchTimeout;
    }

    /** KIP-1204: those of the last voters record below the high watermark. */
    List<Integer> votersBelow(int highWatermark) {
        return committed.stream().limit(highWatermark).map(Entry::voters).filter(ids -> !ids.isEmpty())
            .reduce((earlier, later) -> later).orElseThrow();
    }

    Optional<Controller> leader() {
        return nodes.stream().filter(Controller::leads).max(Comparator.comparingInt(node -> node.epoch));
    }

    void tick() {
        now += TICK_MS;
        for (Controller node : nodes) {
            if (node.leads()) {
                lead(node);
            } else if (node.isUp) {
                follow(node);
            }
        }
    }

    // ---- what operators and faults do ----

    /** Kafka accepts a change only after the leader's epoch and the previous change are committed. */
    void change(Controller leader, List<Integer> voters) {
        if (leader.knowsHighWatermark && leader.lastVotersOffset() < leader.highWatermark) {
            append(leader, new Entry(leader.epoch, now, -1, voters));
        }
    }

    void stop(Controller node, boolean isOrderly) {
        if (node.leads() && isOrderly) {
            resign(node);
        }
        node.isUp = false;
        node.leader = -1;
        node.fetch = Optional.empty();
    }

    void start(Controller node) {
        node.isUp = true;
        node.lastHeard = now;
        node.lines.starts(now + node.clockError);
        IntStream.range(0, node.log.size()).forEach(offset -> read(node, offset));
    }

    // ---- the leader ----

    private void lead(Controller leader) {
        if (leader.knowsHighWatermark && now - leader.log.get(leader.log.size() - 1).time() >= IDLE_MS) {
            append(leader, new Entry(leader.epoch, now, -1, List.of()));
        }
        boolean isRemoved = !leader.voters().contains(leader.id) && leader.highWatermark > leader.lastVotersOffset();
        boolean isAlone = leader.voters().equals(List.of(leader.id));
        if (isRemoved || !isAlone && now - leader.lastHeard > fetchTimeout * 3L / 2) {
            resign(leader);
        }
    }

    private void resign(Controller leader) {
        leader.lines.resigns(now, leader.epoch, leader.knowsHighWatermark ? leader.highWatermark : -1);
        leader.leader = -1;
        leader.lastHeard = now;
    }

    private void append(Controller node, Entry entry) {
        node.log.add(entry);
        read(node, node.log.size() - 1);
        if (node.leads()) {
            commit(node);
        }
    }

    private void read(Controller node, int offset) {
        if (!node.log.get(offset).voters().isEmpty()) {
            node.lines.readsVoters(now + node.clockError, node.log.get(offset).voters(), offset);
        }
    }

    private void commit(Controller leader) {
        leader.ends.put(leader.id, leader.log.size());
        int held = leader.voters().stream().map(id -> leader.ends.getOrDefault(id, 0)).sorted(Comparator.reverseOrder()).toList()
            .get(leader.voters().size() / 2);
        if (held > 0 && leader.log.get(held - 1).epoch() == leader.epoch) {
            learn(leader, Math.max(held, leader.highWatermark));
            if (held > committed.size()) {
                committed = List.copyOf(leader.log.subList(0, held));
                highWatermarks.put(now, held);
            }
        }
    }

    private void learn(Controller node, int highWatermark) {
        if (!node.knowsHighWatermark) {
            node.lines.learnsHighWatermark(now + node.clockError, highWatermark, node.epoch);
        }
        node.knowsHighWatermark = true;
        node.highWatermark = highWatermark;
    }

    private void receive(Controller leader, Controller follower) {
        if (sharedEnd(leader.log, follower.log) == follower.log.size()) {
            leader.ends.put(follower.id, follower.log.size());
            commit(leader);
        }
        int change = leader.lastVotersOffset();
        if (leader.voters().contains(follower.id) && leader.ends.getOrDefault(follower.id, 0) <= change
            && leader.highWatermark <= change && now - leader.log.get(change).time() > IDLE_MS) {
            lateFetches.add(now);
        }
        leader.fetched.add(follower.id);
        long reporting = leader.voters().stream().filter(id -> id == leader.id || leader.fetched.contains(id)).count();
        if (reporting > leader.voters().size() / 2) {
            leader.fetched.clear();
            leader.lastHeard = now;
        }
    }

    // ---- the others ----

    private void follow(Controller node) {
        node.fetch = node.fetch.filter(fetch -> now - fetch.sent() < REQUEST_TIMEOUT_MS);
        if (node.fetch.isPresent()) {
            advance(node, node.fetch.get());
            return;
        }
        Optional<Controller> leader = leader().filter(one -> connected(one, node) && one.epoch >= node.epoch);
        if (leader.isPresent()) {
            enter(node, leader.get());
            node.fetch = Optional.of(new Fetch(leader.get(), node.epoch, now, now + node.delay, Fetch.Stage.REQUEST, List.of(),
                0));
        } else if (now - node.lastHeard > fetchTimeout + 100L * node.id && node.clockError == 0) {
            stand(node);
        }
    }

    private void enter(Controller node, Controller leader) {
        if (node.epoch != leader.epoch || node.leader != leader.id) {
            node.epoch = leader.epoch;
            node.leader = leader.id;
            node.knowsHighWatermark = false;
            node.lines.follows(now + node.clockError, node.epoch);
        }
    }

    private void advance(Controller node, Fetch fetch) {
        Controller leader = fetch.leader();
        boolean hasNews = fetch.stage() == Fetch.Stage.WAITING && !leader.log.equals(node.log);
        boolean isAnswered = fetch.stage() == Fetch.Stage.RESPONSE || leader.leads() && leader.epoch == fetch.epoch();
        if (now < fetch.next() && !hasNews || !isAnswered || node.isCutOff || leader.isCutOff || node.epoch != fetch.epoch()) {
            return;
        }
        switch (fetch.stage()) {
            case REQUEST -> {
                receive(leader, node);
                node.fetch = Optional.of(new Fetch(leader, node.epoch, fetch.sent(), now + IDLE_MS, Fetch.Stage.WAITING,
                    List.of(), 0));
            }
            case WAITING -> node.fetch = Optional.of(new Fetch(leader, node.epoch, fetch.sent(), now + node.delay,
                Fetch.Stage.RESPONSE, List.copyOf(leader.log), leader.knowsHighWatermark ? leader.highWatermark : -1));
            default -> apply(node, fetch);
        }
    }

    private void apply(Controller node, Fetch response) {
        node.fetch = Optional.empty();
        node.lastHeard = now;
        int shared = sharedEnd(response.log(), node.log);
        if (shared < node.log.size()) {
            node.log.subList(shared, node.log.size()).clear();
            node.lines.truncates(now + node.clockError, shared);
            return;
        }
        response.log().subList(shared, response.log().size()).forEach(entry -> append(node, entry));
        if (response.highWatermark() > 0) {
            learn(node, response.highWatermark());
        }
    }

    private void stand(Controller candidate) {
        List<Controller> granting = nodes.stream().filter(voter -> candidate.voters().contains(voter.id))
            .filter(voter -> voter == candidate || connected(candidate, voter) && !voter.leads() && !isAhead(voter, candidate))
            .toList();
        if (!granting.contains(candidate) || granting.size() <= candidate.voters().size() / 2) {
            return;
        }
        int epoch = 1 + nodes.stream().mapToInt(node -> node.epoch).max().orElseThrow();
        for (Controller voter : granting) {
            voter.epoch = epoch;
            voter.leader = -1;
            voter.lastHeard = now;
        }
        candidate.leader = candidate.id;
        candidate.knowsHighWatermark = false;
        candidate.highWatermark = -1;
        candidate.ends.clear();
        candidate.fetched.clear();
        candidate.lines.leads(now, epoch);
        List<Entry> first = new ArrayList<>(List.of(new Entry(epoch, now, candidate.id, List.of())));
        if (candidate.log.isEmpty()) {
            first.addAll(List.of(new Entry(epoch, now, -1, List.of()), new Entry(epoch, now, -1, candidate.voters())));
        }
        candidate.log.addAll(first);
        read(candidate, candidate.log.size() - 1);
        commit(candidate);
    }

    private static boolean isAhead(Controller one, Controller other) {
        return one.lastEpoch() == other.lastEpoch() ? one.log.size() > other.log.size() : one.lastEpoch() > other.lastEpoch();
    }

    private static boolean connected(Controller one, Controller other) {
        return one.isUp && other.isUp && !one.isCutOff && !other.isCutOff;
    }

    private static int sharedEnd(List<Entry> one, List<Entry> other) {
        int end = Math.min(one.size(), other.size());
        while (end > 0 && !one.get(end - 1).equals(other.get(end - 1))) {
            end--;
        }
        return end;
    }
}
