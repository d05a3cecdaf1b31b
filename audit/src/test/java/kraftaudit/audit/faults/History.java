package kraftaudit.audit.faults;

import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import kraftaudit.production.Agenda;

/**
 * One to six faults, which can overlap, among restarts and new topics. The same seed gives the same history. A negative seed
 * gives six faults in quick succession, so that the quorum is lost often.
 */
final class History {
    /** The nodes are copied after this time without a new event. */
    private static final long CALM = 35 * Agenda.SECOND;

    final Cluster cluster;
    final List<Struck> faults = new ArrayList<>();
    /** What was done, for whoever reads a failure. */
    final List<String> routine = new ArrayList<>();
    private final Agenda agenda;
    private final Random random;
    /** The nodes that a fault or a restart is at work on. */
    private final Set<Node> busy = new HashSet<>();
    private final boolean dense;
    private int remaining;
    private long lastEvent;

    History(long seed) {
        agenda = new Agenda(new SplittableRandom(seed).nextLong());
        random = agenda.random;
        boolean combined = random.nextBoolean();
        cluster = new Cluster(agenda, combined, combined ? random.nextInt(4) : 1 + random.nextInt(3));
        dense = seed < 0;
        remaining = dense ? 6 : 1 + random.nextInt(6);
        agenda.repeat(() -> Cluster.TICK, this::observe);
        runFor(10 * Agenda.SECOND);
        cluster.createTopic("orders");
        runFor(5 * Agenda.SECOND);
    }

    static String clock(long time) {
        return LocalTime.ofInstant(Instant.ofEpochMilli(time), ZoneOffset.UTC).toString();
    }

    long now() {
        return agenda.now();
    }

    void runFor(long millis) {
        long until = agenda.now() + millis;
        while (agenda.now() < until) {
            agenda.step();
        }
    }

    private long seconds(int least, int most) {
        return least * Agenda.SECOND + random.nextLong((most - least) * Agenda.SECOND);
    }

    /** Plays all faults but the last. */
    void playEarlierFaults() {
        while (remaining > 1) {
            playNext();
        }
    }

    void playToEnd() {
        while (remaining > 0) {
            playNext();
        }
        while (agenda.now() < lastEvent + CALM) {
            runFor(Agenda.SECOND);
        }
    }

    /** Whether the files can be copied without catching a node between two states. */
    boolean isCalm() {
        return agenda.now() >= lastEvent + CALM;
    }

    private void playNext() {
        switch (random.nextInt(8)) {
            case 0 -> cluster.createTopic("topic-" + cluster.log.offset());
            case 1 -> restart(agenda.pick(cluster.nodes));
            case 2 -> (random.nextInt(3) == 0 ? cluster.nodes : List.<Node>of()).forEach(this::restart);
            default -> { }
        }
        List<Node> healthy = cluster.nodes.stream().filter(node -> node.isHealthy() && !busy.contains(node)).toList();
        remaining--;
        if (healthy.size() == cluster.nodes.size() && random.nextInt(12) == 0) {
            long length = length();
            healthy.forEach(node -> kill(node, length));
        } else if (!healthy.isEmpty()) {
            strike(agenda.pick(healthy), length());
        }
        runFor(dense || random.nextBoolean() ? seconds(3, 30) : seconds(60, 100));
    }

    /** The last fault lasts half of the time, and an earlier one seldom. */
    private long length() {
        return random.nextInt(remaining == 0 ? 2 : 8) == 0 ? Struck.NEVER : seconds(15, 50);
    }

    private void restart(Node node) {
        if (busy.isEmpty() && node.isHealthy()) {
            routine.add("restart " + node.id + " " + clock(agenda.now()));
            cluster.stop(node);
            runFor(seconds(4, 10));
            cluster.start(node);
            runFor(seconds(8, 15));
            lastEvent = Math.max(lastEvent, agenda.now());
        }
    }

    private void strike(Node node, long length) {
        switch (random.nextInt(node.isBroker ? 7 : 6)) {
            case 0, 1 -> kill(node, length);
            case 2, 3 -> freeze(node, length);
            case 4 -> cutOff(node, length);
            case 5 -> misconfigure(node, length);
            default -> {
                cluster.fillDisk(node);
                note("DISK_FULL", node, length, () -> cluster.start(node));
            }
        }
    }

    private void kill(Node node, long length) {
        cluster.kill(node);
        note("KILLED", node, length, () -> cluster.start(node));
    }

    /** Two cuts look like one if no record, and no pause in the node's timeouts, shows that it was back in between. */
    private void cutOff(Node node, long length) {
        boolean looksLikeLast = agenda.now() - node.reconnectedUnseen < Quorum.TIMEOUT_EVERY;
        node.cutOff = true;
        note("CUT_OFF", node, length, () -> {
            node.cutOff = false;
            node.reconnectedUnseen = cluster.isOnline(node) ? agenda.now() : 0;
        }).mayGoUnseen = looksLikeLast;
    }

    private void freeze(Node node, long length) {
        boolean hadLeader = cluster.quorum.leader().isPresent();
        node.frozen = true;
        note("FROZEN", node, length, () -> {
            node.frozen = false;
            cluster.quorum.wake(node, length);
        }).mayGoUnseen = !hadLeader && length == Struck.NEVER;
    }

    /** Nobody restarts a node while the quorum is in trouble, and a broker would not finish its shutdown then. */
    private void misconfigure(Node node, long length) {
        if (cluster.quorum.leader().isEmpty() || !cluster.quorum.worksWithout(node)) {
            kill(node, length);
            return;
        }
        cluster.stop(node);
        note("SETTING", node, length, () -> cluster.start(node));
        runFor(3 * Agenda.SECOND);
        int starts = 1 + random.nextInt(3);
        for (int i = 0; i < starts; i++) {
            agenda.after((1 + 3 * i) * Agenda.SECOND, () -> cluster.failToStart(node));
        }
    }

    private Struck note(String kind, Node node, long length, Runnable cure) {
        Struck fault = new Struck(kind, node, agenda.now());
        fault.mayLoseKind = length == Struck.NEVER && agenda.now() - node.lastLine > Agenda.MINUTE - Agenda.SECOND
            && !kind.equals("CUT_OFF");
        faults.add(fault);
        busy.add(node);
        lastEvent = Math.max(lastEvent, agenda.now() + (length == Struck.NEVER ? 0 : length));
        if (length != Struck.NEVER) {
            agenda.after(length, () -> {
                cure.run();
                fault.cured = agenda.now();
            });
        }
        return fault;
    }

    private void observe() {
        for (Struck fault : faults) {
            Node node = fault.node;
            if (fault.lasts() && fault.kind.equals("CUT_OFF") && !cluster.quorum.worksWithout(node)) {
                fault.mayGoUnseen = true;
            }
            boolean serves = node.isHealthy() && node.inTouch > fault.cured && cluster.isOnline(node);
            if (!fault.isOver() && serves) {
                fault.served = agenda.now();
                lastEvent = Math.max(lastEvent, agenda.now());
                busy.remove(node);
            }
        }
    }

    @Override
    public String toString() {
        return "brokers " + cluster.nodes.stream().filter(node -> node.isBroker).map(node -> node.id).toList() + ", " + faults
            + (routine.isEmpty() ? "" : ", " + routine);
    }
}
