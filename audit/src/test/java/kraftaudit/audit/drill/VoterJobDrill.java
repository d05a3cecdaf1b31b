package kraftaudit.audit.drill;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import kraftaudit.audit.drill.ClusterShape.Feature;
import kraftaudit.audit.drill.VoterJob.Hazard;
import kraftaudit.audit.drill.VoterJob.Kind;
import org.apache.kafka.clients.admin.NewTopic;

/** Plays an operator who follows the plan for one job, on a real cluster with a running producer. */
final class VoterJobDrill {
    private static final int PATIENCE_SECONDS = 150;

    private final QuorumMachines machines;
    private final QuorumView view;
    private final VoterJob job;
    private final Random random;
    private final QuorumOperator operator;

    VoterJobDrill(QuorumMachines machines, VoterJob job, long seed) {
        this.machines = machines;
        view = new QuorumView(machines);
        this.job = job;
        random = new Random(new SplittableRandom(~seed).nextLong());
        operator = new QuorumOperator(machines, job.wanted(), random.nextBoolean());
    }

    String play() throws Exception {
        try {
            setUp();
        } catch (IllegalStateException broken) {
            return "NOT SET UP (" + broken.getMessage() + ") " + job;
        }
        try (Traffic traffic = new Traffic(machines.brokerAddresses(), Traffic.TOPIC)) {
            if (!QuorumView.within(PATIENCE_SECONDS, () -> traffic.acknowledged() > 20)) {
                return "NOT SET UP (no message was acknowledged) " + job;
            }
            fail();
            List<Integer> needed = job.kind() == Kind.REPLACE_DISK ? List.of(job.victim()) : job.first().subList(0, 1);
            Copying copying = Copying.draw(random, machines.present(), needed);
            if (job.hazard() != Hazard.NONE) {
                copying = new Copying(0, copying.collects(), copying.withTextLogs(), machines.present());
            }
            operator.beginWith(copying, job.kind() == Kind.MAKE_DYNAMIC, job.hazard());
            Optional<String> unsound = follow();
            String verdict = unsound.map(why -> (operator.wasRefused() ? "REFUSED (" : "UNSOUND (") + why + ")").orElse("SOUND");
            return harm(traffic).map(why -> "HARM (" + why + ") " + unsound.orElse("")).orElse(verdict) + " " + job + " "
                + copying + " " + traffic.acknowledged() + " messages " + String.join(" ", operator.done());
        }
    }

    private void setUp() throws Exception {
        job.install(machines);
        require(view.catchUp(job.first(), PATIENCE_SECONDS), "the quorum did not come up");
        if (job.beginsAlone() && !job.shape().has(Feature.AUTO_JOIN)) {
            for (int node : job.first().subList(1, job.first().size())) {
                operator.add(node, "kafka-metadata-quorum.sh --bootstrap-controller " + machines.address(1)
                    + " --command-config \"$JOIN_CONFIG\" add-controller");
            }
        }
        require(QuorumView.within(PATIENCE_SECONDS, () -> view.voters(job.first()).equals(job.first())), "voters are missing");
        if (job.hazard() == Hazard.DEAD_BOOTSTRAP) {
            // If the victim were the leader, its death would fence the broker before there is a plan.
            machines.stop(job.victim());
            machines.start(job.victim());
            require(view.catchUp(job.first(), PATIENCE_SECONDS), "the victim did not come back");
        }
        // A broker that starts earlier can truncate the first voters record. It then misses the next one, and never registers.
        int broker = machines.present().get(machines.present().size() - 1);
        machines.start(broker);
        // A new broker on the second listener halts if it asks a controller that knows only the leader's first.
        for (int tries = 0; tries < 8 && !view.catchUp(machines.present(), 15); tries++) {
            machines.start(broker);
        }
        require(view.catchUp(machines.present(), 15) && brokersServe(), "the brokers did not come up");
        require(createsTopic(Traffic.TOPIC), "no topic was created");
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalStateException(otherwise);
        }
    }

    /** The failure that is the reason for the job, if it has one. It lasts until the others have noticed. */
    private void fail() throws Exception {
        if (job.hazard() == Hazard.STOPPED) {
            machines.withRole("broker").forEach(machines::stop);
            machines.running().forEach(machines::stop);
        }
        if (job.kind() == Kind.REPLACE_DEAD) {
            machines.retire(job.victim(), false);
        } else if (job.kind() == Kind.REPLACE_DISK) {
            machines.emptyDisk(job.victim());
        } else {
            return;
        }
        Thread.sleep(30_000);
    }

    /** Empty if the plan reaches its target. */
    private Optional<String> follow() throws Exception {
        try {
            operator.followPlan(true);
            if (operator.wasRefused() && job.hazard() == Hazard.STOPPED) {
                // The refusal has led to the steps that start the cluster with its present voters.
                require(view.catchUp(machines.present(), PATIENCE_SECONDS) && brokersServe(), "the cluster did not start");
                operator.followPlan(true);
            }
            boolean hasWarned = operator.lastScreen().matches("(?s).*stays?\\s+registered,.*");
            require(hasWarned || job.wanted().containsAll(view.registered().controllers()), "a controller stays registered");
            require(brokersServe(), "a broker does not serve");
            return new QuorumOutcome(machines, operator, job.wanted()).fault();
        } catch (IllegalStateException | IOException failed) {
            return Optional.of(failed.getMessage().replace('\n', ' '));
        }
    }

    /** Whether or not the plan has reached its target, the cluster has to work, also after failures and a full restart. */
    private Optional<String> harm(Traffic traffic) throws Exception {
        List<Integer> running = machines.running();
        try {
            boolean allFollow = view.catchUp(running, QuorumView.PATIENCE_SECONDS);
            Set<Integer> fenced = view.registered().fencedWhileRunning();
            require(fenced.isEmpty(), "brokers " + fenced + " were fenced");
            require(allFollow, "some nodes have lost the leader");
            long pause = operator.pauses().longestUnannounced(view.log(running.get(0)));
            require(pause < CommitPauses.OUTAGE_MS, "nothing was committed for " + pause + " ms, and no step said so");
            require(createsTopic("afterwards"), "no topic can be created");
            List<Integer> voters = view.voters(running);
            if (voters.equals(job.wanted()) && running.containsAll(voters)) {
                require(new QuorumOutcome(machines, operator, voters).survivesFailures(random)
                    && view.catchUp(machines.running(), QuorumView.PATIENCE_SECONDS), "it does not survive a failure");
            }
            running.forEach(machines::kill);
            for (int node : running) {
                machines.start(node);
            }
            require(view.catchUp(running, PATIENCE_SECONDS) && brokersServe() && createsTopic("restarted"),
                "it does not survive a full restart");
            int missing = traffic.missing();
            require(missing == 0, missing + " acknowledged messages are gone");
            return Optional.empty();
        } catch (IllegalStateException harmed) {
            return Optional.of(harmed.getMessage());
        }
    }

    private List<Integer> runningBrokers() {
        return machines.withRole("broker").stream().filter(machines::isRunning).toList();
    }

    private boolean brokersServe() {
        List<Integer> brokers = runningBrokers();
        return QuorumView.within(PATIENCE_SECONDS, () -> brokers.stream().allMatch(view.registered()::isInSync));
    }

    /** A request that timed out can have created it, so it is enough that a broker lists the topic. */
    private boolean createsTopic(String name) {
        int replicas = Math.min(3, runningBrokers().size());
        NewTopic topic = new NewTopic(name, Traffic.PARTITIONS, (short) replicas)
            .configs(Map.of("min.insync.replicas", replicas == 3 ? "2" : "1"));
        return QuorumView.within(QuorumView.PATIENCE_SECONDS, () -> {
            view.askBrokers(admin -> admin.createTopics(List.of(topic)).all().thenApply(done -> true));
            return view.askBrokers(admin -> admin.listTopics().names()).orElse(Set.of()).contains(name);
        });
    }
}
