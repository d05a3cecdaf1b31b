package kraftaudit.audit.judge.play;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import kraftaudit.audit.judge.Truth.Fault;
import kraftaudit.audit.judge.Truth.Kind;
import kraftaudit.audit.judge.Truth.VoterChange;
import kraftaudit.audit.judge.When;
import kraftaudit.audit.judge.play.Plot.Step;

/** Begins and ends the faults, and notes when it did. */
final class Director {
    private static final int PATIENCE_MS = 90_000;
    private static final int SETTLED_MS = 2000;

    private final Plot plot;
    private final Cluster cluster;
    private final Network network;
    private final Administrator administrator;
    private final Observer observer;
    private final Release release;
    private final Map<Step, When> begun = new ConcurrentHashMap<>();
    private final Map<Step, When> ended = new ConcurrentHashMap<>();
    private final List<VoterChange> voterChanges = new CopyOnWriteArrayList<>();

    /** @param release with which nodes are started again */
    Director(Administrator administrator, Observer observer, Release release) {
        this.administrator = administrator;
        this.observer = observer;
        this.release = release;
        plot = administrator.plot();
        cluster = administrator.cluster();
        network = administrator.network();
    }

    /** Restarts the controllers and then the brokers, and waits after each until all replicas are in sync. */
    void roll() throws IOException, InterruptedException {
        for (int node : plot.nodes()) {
            Step restart = new Step(Kind.STOP, node, 0, 0, 0);
            begin(restart);
            end(restart);
            awaitHealth();
        }
    }

    /** Returns when the last fault has had its time. If the history ends in the faults, they all still last. */
    void play(List<Step> steps) throws InterruptedException, ExecutionException {
        together(steps.stream().<Callable<Step>>map(step -> () -> {
            Thread.sleep(step.afterMs());
            long until = System.currentTimeMillis() + step.forMs();
            begin(step);
            Thread.sleep(Math.max(0, until - System.currentTimeMillis()));
            if (!plot.endsInFault()) {
                end(step);
            }
            return step;
        }).toList());
    }

    void endAll() throws InterruptedException, ExecutionException {
        together(begun.keySet().stream().filter(step -> !ended.containsKey(step) && step.kind() != Kind.REMOVE_VOTER)
            .<Callable<Step>>map(step -> () -> {
                end(step);
                return step;
            }).toList());
    }

    private static void together(List<Callable<Step>> work) throws InterruptedException, ExecutionException {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<Step> done : threads.invokeAll(work)) {
                done.get();
            }
        }
    }

    private void begin(Step step) throws IOException, InterruptedException {
        long before = System.currentTimeMillis();
        switch (step.kind()) {
            case KILL -> cluster.process(step.node()).kill();
            case STOP -> cluster.process(step.node()).stop();
            case FREEZE -> cluster.process(step.node()).freeze();
            case CUT_FROM_CONTROLLERS, CUT_FROM_BROKERS, CUT_FROM_ALL, SLOW_LINK -> network.begin(step);
            case REMOVE_VOTER -> changeVoter(step.node(), false);
        }
        begun.put(step, When.between(before, System.currentTimeMillis()));
    }

    private void end(Step step) throws IOException, InterruptedException {
        if (step.kind() == Kind.REMOVE_VOTER) {
            awaitHealth();
        }
        long before = System.currentTimeMillis();
        switch (step.kind()) {
            case KILL, STOP -> cluster.start(step.node(), release);
            case FREEZE -> cluster.process(step.node()).thaw();
            case CUT_FROM_CONTROLLERS, CUT_FROM_BROKERS, CUT_FROM_ALL, SLOW_LINK -> network.end(step);
            case REMOVE_VOTER -> await("the voter was not added again", () ->
                observer.quorum().samples().getLast().voters().contains(step.node()) || changeVoter(step.node(), true));
        }
        ended.put(step, When.between(before, System.currentTimeMillis()));
    }

    private boolean changeVoter(int voter, boolean adds) {
        VoterChange change = administrator.changeVoter(observer.quorum().leader(), voter, adds);
        voterChanges.add(change);
        return change.answer().equals("NONE");
    }

    /** Waits until every node has started, and every replica and voter has been in sync for a while. */
    void awaitHealth() throws InterruptedException {
        long[] lastSick = {System.currentTimeMillis()};
        await("the cluster did not recover", () -> {
            if (!cluster.hasStarted() || !observer.isHealthy()) {
                lastSick[0] = System.currentTimeMillis();
            }
            return System.currentTimeMillis() - lastSick[0] > SETTLED_MS;
        });
    }

    static void await(String failure, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.currentTimeMillis() + PATIENCE_MS;
        while (!condition.getAsBoolean()) {
            if (System.currentTimeMillis() > deadline) {
                throw new Spoiled(failure);
            }
            Thread.sleep(Observer.TICK_MS);
        }
    }

    List<Fault> faults() {
        List<Fault> faults = new ArrayList<>();
        begun.forEach((step, from) -> faults.add(
            new Fault(step.kind(), step.node(), peersOf(step), step.delayMs(), from, ended.get(step))));
        faults.sort(Comparator.comparingLong(fault -> fault.from().first()));
        return faults;
    }

    private List<Integer> peersOf(Step step) {
        List<Integer> peers = switch (step.kind()) {
            case KILL, STOP, FREEZE, REMOVE_VOTER -> List.of();
            case CUT_FROM_CONTROLLERS -> Plot.CONTROLLERS;
            case CUT_FROM_BROKERS -> plot.brokers();
            case CUT_FROM_ALL, SLOW_LINK -> plot.nodes();
        };
        return peers.stream().filter(peer -> peer != step.node()).toList();
    }

    List<VoterChange> voterChanges() {
        return List.copyOf(voterChanges);
    }
}
