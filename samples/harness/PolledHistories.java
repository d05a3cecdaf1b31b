import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Changes the voters of a real quorum, and polls its leader all the while. The script {@code voter-campaign} has the method. */
final class PolledHistories extends VoterHistories {
    private static final int POLL_MS = 200;
    private static final int SLOW_NETWORK_MS = 700;
    /** The dynamic loader replaces $LIB with the folder of the machine's architecture. */
    private static final String FAKETIME = "LD_PRELOAD=/usr/$LIB/faketime/libfaketimeMT.so.1";

    private final Set<String> polls = new ConcurrentSkipListSet<>();

    private enum Complication { STALLS, LOST_CHANGE, SLOW_FOLLOWER, LONG_TIMEOUT, RESTART, WRONG_CLOCK }

    PolledHistories(Path folder, String version, int basePort, long seed) {
        super(folder, version, basePort, seed);
    }

    private Complication complication() {
        return Complication.values()[Math.floorMod(seed, Complication.values().length)];
    }

    @Override
    boolean hasProcesses() {
        return false;
    }

    @Override
    int fetchTimeoutMs() {
        return complication() == Complication.LONG_TIMEOUT ? 20_000 : super.fetchTimeoutMs();
    }

    @Override
    Optional<List<String>> launcher(int id) {
        if (complication() != Complication.WRONG_CLOCK || id != 2) {
            return Optional.empty();
        }
        return Optional.of(List.of("env", FAKETIME, "FAKETIME_DONT_FAKE_MONOTONIC=1", "FAKETIME_FORCE_MONOTONIC_FIX=0",
            "FAKETIME=" + "%+d".formatted(clockErrorSeconds())));
    }

    private int clockErrorSeconds() {
        return seed % 12 == 5 ? 60 : -60;
    }

    @Override
    void play() throws Exception {
        ScheduledExecutorService pollers = Executors.newScheduledThreadPool(nodes.size());
        nodes.keySet().forEach(id -> pollers.scheduleWithFixedDelay(() -> poll(id), 0, POLL_MS, TimeUnit.MILLISECONDS));
        try {
            ordinaryChanges();
            complicate(heal());
            heal();
            ordinaryChanges();
            Thread.sleep(2L * fetchTimeoutMs());
        } finally {
            pollers.shutdownNow();
        }
        Files.write(folder.resolve("polls.csv"), polls);
    }

    private void poll(int id) {
        long asked = System.currentTimeMillis();
        long clockError = launcher(id).isPresent() ? 1000L * clockErrorSeconds() : 0;
        describe(id).ifPresent(quorum -> polls.add(asked + "," + System.currentTimeMillis() + "," + quorum.leader() + ","
            + quorum.epoch() + "," + quorum.highWatermark() + "," + joined(quorum.voters()) + "," + clockError));
    }

    /** Ends with three voters, as it begins. */
    private void ordinaryChanges() throws Exception {
        take(Step.ADD, heal());
        while (heal().voters().size() > 3) {
            Thread.sleep(1000 + random.nextInt(7000));
            take(Step.REMOVE, heal());
        }
        Thread.sleep(1000 + random.nextInt(7000));
    }

    private void complicate(Quorum quorum) throws Exception {
        switch (complication()) {
            case STALLS -> {
                stall(quorum, 1500);
                take(Step.ADD, heal());
                take(Step.INTERRUPT, heal());
            }
            case LOST_CHANGE -> take(Step.LOSE_ADDITION, quorum);
            case SLOW_FOLLOWER -> {
                network.slowDown(Map.of(followers(quorum).get(0), SLOW_NETWORK_MS));
                Thread.sleep(3000);
                ask(quorum.leader(), request("REMOVE", nodes.get(followers(quorum).get(1))));
                Thread.sleep(5000);
                network.slowDown(Map.of());
                take(Step.ADD, heal());
            }
            case LONG_TIMEOUT -> {
                stall(quorum, 15_000);
                take(Step.ADD, heal());
            }
            case RESTART -> {
                int observer = any(nodes.keySet().stream().filter(id -> !quorum.voters().contains(id)).toList());
                ask(quorum.leader(), request("ADD", nodes.get(observer)));
                stop(List.of(quorum.leader()));
            }
            default -> relyOnWrongClock(quorum);
        }
    }

    /** With two voters, every change needs node 2. In every other pair of seeds, it then becomes the leader. */
    private void relyOnWrongClock(Quorum quorum) throws Exception {
        if (!quorum.voters().contains(2)) {
            ask(quorum.leader(), request("ADD", nodes.get(2)));
        }
        int votersLeft = seed % 24 < 12 ? 2 : 1;
        for (Quorum now = heal(); now.voters().size() > votersLeft; now = heal()) {
            ask(now.leader(), request("REMOVE", nodes.get(any(now.voters().stream().filter(id -> id != 2).toList()))));
            Thread.sleep(7000);
        }
        while (heal().voters().size() < 3) {
            take(Step.ADD, heal());
            Thread.sleep(3000);
        }
    }

    /** Removes one follower while the other is cut off, so that the leader alone has the change. */
    private void stall(Quorum quorum, long millis) throws Exception {
        network.cutOff(List.of(followers(quorum).get(0)));
        Thread.sleep(600);
        try (Socket pending = send(quorum.leader(), request("REMOVE", nodes.get(followers(quorum).get(1))))) {
            Thread.sleep(millis);
            network.cutOff(List.of());
        }
    }
}
