package kraftaudit.audit.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.output.recover.KafkaProcess;
import kraftaudit.audit.screen.CampaignScreens;
import kraftaudit.written.Samples;

/** Plays an operator who breaks a real quorum and follows the plan. {@code samples/harness/quorum-drill} runs it. */
final class QuorumDrill {
    /** By the last digit of the seed. */
    private static final List<String> RELEASES = List.of("4.4.0", "3.9.1", "4.1.0", "4.4.0", "3.9.1", "4.1.0", "4.4.0", "3.9.1",
        "4.1.0", "3.6.2");

    private final QuorumMachines machines;
    private final QuorumView view;
    private final Random random;
    private final QuorumMistakes mistakes;
    private final boolean dynamic;

    private QuorumDrill(QuorumMachines machines, long seed) {
        this.machines = machines;
        view = new QuorumView(machines);
        random = new Random(new SplittableRandom(seed).nextLong());
        dynamic = random.nextInt(4) > 0 && !machines.kafka().isBefore39();
        mistakes = new QuorumMistakes(machines, random, dynamic);
    }

    /**
     * Takes a folder with VERSION (the jars) and VERSION.classpath for each release, a work folder, the first port, and seeds.
     * Each seed is a {@link VoterJob}, unless {@code --mistakes} stands before them. With {@code --hazards}, the job has one.
     * With {@code --sides}, it is a {@link SidesDrill}.
     */
    public static void main(String[] arguments) throws Exception {
        Path releases = Path.of(arguments[0]);
        Path work = Path.of(arguments[1]);
        int port = Integer.parseInt(arguments[2]);
        String mode = arguments[3].startsWith("--") ? arguments[3] : "";
        Function<Long, VoterJob> jobs = mode.equals("--hazards") ? VoterJob::withHazard : VoterJob::draw;
        Map<String, List<Long>> seeds = Stream.of(arguments).skip(mode.isEmpty() ? 3 : 4).map(Long::valueOf)
            .collect(Collectors.groupingBy(seed -> switch (mode) {
                case "--mistakes" -> RELEASES.get(Math.floorMod(seed, RELEASES.size()));
                case "--sides" -> SidesDrill.release(seed);
                default -> jobs.apply(seed).release();
            }));
        Map<String, Integer> verdicts = new TreeMap<>();
        for (String version : seeds.keySet()) {
            Installation kafka = Installation.of(version, Files.readString(releases.resolve(version + ".classpath")).strip(),
                work.resolve("kafka-" + version + "-" + port));
            try (KafkaProcess tools = new KafkaProcess(releases.resolve(version), Samples.all().resolve("harness/Tools.java"),
                kafka.home())) {
                QuorumMachines.shareTools(kafka, tools);
                for (long seed : seeds.get(version)) {
                    ClusterShape shape = mode.matches("--mistakes|--sides") ? ClusterShape.PLAIN : jobs.apply(seed).shape();
                    Instant begun = Instant.now();
                    try (QuorumMachines machines = new QuorumMachines(kafka, Files.createTempDirectory(work, seed + "-"), port,
                        shape)) {
                        String result = switch (mode) {
                            case "--mistakes" -> new QuorumDrill(machines, seed).play();
                            case "--sides" -> new SidesDrill(machines, seed).play();
                            default -> new VoterJobDrill(machines, jobs.apply(seed), seed).play();
                        };
                        long seconds = Duration.between(begun, Instant.now()).toSeconds();
                        System.out.println(seed + " " + version + " " + seconds + "s " + result);
                        verdicts.merge(result.startsWith("SOUND") ? "SOUND" : result.split(" \\(")[0], 1, Integer::sum);
                    }
                }
            }
        }
        System.out.println(verdicts);
        System.exit(CampaignScreens.exitCode(verdicts.keySet().equals(Set.of("SOUND")) ? 0 : 1));
    }

    /** Kafka 3.6 can only be asked through a broker. */
    private String play() throws Exception {
        boolean withBroker = random.nextInt(5) == 0 || machines.kafka().isBefore39();
        int voters = random.nextInt(5) == 0 ? 1 : 3;
        String layout = (dynamic ? " dynamic " : " static ") + voters + (withBroker ? " and a broker " : " ");
        try {
            mistakes.install(voters, withBroker);
            for (int left = 1 + random.nextInt(4); left > 0; left--) {
                mistakes.strike();
            }
        } catch (IllegalStateException broken) {
            return "NOT SET UP (" + broken.getMessage() + ")" + layout + mistakes.done();
        }
        mistakes.reconsider();
        Thread.sleep(10_000);
        Path before = machines.capture("before");
        boolean tookWrites = view.write(mistakes.intact(), "probe");
        QuorumOperator operator = new QuorumOperator(machines, mistakes.wanted(), random.nextBoolean());
        Optional<String> unsound = mend(operator);
        Optional<String> harm = harm(before, tookWrites);
        if (unsound.isEmpty() && harm.isEmpty()
            && !new QuorumOutcome(machines, operator, mistakes.wanted()).survivesFailures(random)) {
            unsound = Optional.of("the quorum did not survive the failures that the audit promised");
        }
        String verdict = harm.map(why -> "HARM (" + why + ") ").orElse("") + unsound.map(why -> "UNSOUND (" + why + ")")
            .orElse("SOUND");
        return verdict + layout + mistakes.done() + " to " + mistakes.wanted() + " " + String.join(" ", operator.done());
    }

    /** Two operators in three begin with the audit. Empty if that, and the plan for their voters, leave a sound quorum. */
    private Optional<String> mend(QuorumOperator operator) throws Exception {
        List<Integer> wanted = mistakes.wanted();
        try {
            operator.followPlan(random.nextInt(3) == 0);
            view.catchUp(machines.running(), 30);
            if (!view.voters(machines.present()).equals(wanted)) {
                operator.followPlan(true);
            }
            return new QuorumOutcome(machines, operator, wanted).fault();
        } catch (IllegalStateException | IOException failed) {
            return Optional.of(failed.getMessage().replace('\n', ' '));
        }
    }

    /** An acknowledged change that a disk held has to be on a node's disk still, or saved. A quorum that worked has to work. */
    private Optional<String> harm(Path before, boolean tookWrites) throws Exception {
        Path after = machines.capture("after");
        for (String change : mistakes.acknowledged()) {
            if (QuorumView.holds(before, change) && !QuorumView.holds(after, change) && !QuorumView.holds(machines.old(),
                change)) {
                return Optional.of(change + " is gone");
            }
        }
        boolean works = !tookWrites || QuorumView.within(40, () -> view.write(machines.present(), "probe-again"));
        return works ? Optional.empty() : Optional.of("the quorum no longer takes writes");
    }
}
