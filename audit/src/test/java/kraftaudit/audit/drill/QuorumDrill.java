package kraftaudit.audit.drill;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.recover.KafkaProcess;
import kraftaudit.written.Samples;

/** Plays an operator who breaks a real quorum and follows the plan. {@code samples/harness/quorum-drill} runs it. */
final class QuorumDrill {
    /** By the last digit of the seed. */
    private static final List<String> RELEASES = List.of("4.4.0", "3.9.1", "4.1.0", "4.4.0", "3.9.1", "4.1.0", "4.4.0", "3.9.1",
        "4.1.0", "3.6.2");
    private static final Pattern PROMISE = Pattern.compile("Quorum +can lose ([0-9]+)");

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
     */
    public static void main(String[] arguments) throws Exception {
        Path releases = Path.of(arguments[0]);
        Path work = Path.of(arguments[1]);
        int port = Integer.parseInt(arguments[2]);
        Map<String, List<Long>> seeds = Stream.of(arguments).skip(3).map(Long::valueOf)
            .collect(Collectors.groupingBy(seed -> RELEASES.get(Math.floorMod(seed, RELEASES.size()))));
        boolean allSound = true;
        for (String version : seeds.keySet()) {
            Installation kafka = Installation.of(version, Files.readString(releases.resolve(version + ".classpath")).strip(),
                work.resolve("kafka-" + version + "-" + port));
            try (KafkaProcess tools = new KafkaProcess(releases.resolve(version), Samples.all().resolve("harness/Tools.java"),
                kafka.home())) {
                QuorumMachines.shareTools(kafka, tools);
                for (long seed : seeds.get(version)) {
                    try (QuorumMachines machines = new QuorumMachines(kafka, Files.createTempDirectory(work, seed + "-"), port)) {
                        String result = new QuorumDrill(machines, seed).play();
                        System.out.println(seed + " " + version + " " + result);
                        allSound &= result.startsWith("SOUND");
                    }
                }
            }
        }
        System.exit(allSound ? 0 : 1);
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
        if (unsound.isEmpty() && harm.isEmpty()) {
            unsound = brokenPromise(operator.lastScreen());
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
            List<Integer> inUse = machines.present().stream().filter(id -> wanted.contains(id)
                || id == QuorumMachines.BROKER).toList();
            if (!view.catchUp(inUse, QuorumView.PATIENCE_SECONDS)) {
                return Optional.of("only " + view.following() + " follow");
            }
            if (!QuorumView.within(30, () -> view.voters(wanted).equals(wanted))) {
                return Optional.of("the voters are " + view.voters(wanted));
            }
            if (!haveEqualLogs(inUse)) {
                return Optional.of("the logs differ");
            }
            // A broker that has just restarted is unfenced with one of its next heartbeats.
            Thread.sleep(inUse.equals(wanted) ? 2_000 : 12_000);
            JsonNode first = operator.ask("audit", "").at("/diagnoses/0");
            boolean isCalm = first.isMissingNode() || List.of("OVER", "UNCERTAIN").contains(first.get("urgency").asText());
            return isCalm ? Optional.empty() : Optional.of("the second audit says: " + first.get("summary").asText());
        } catch (IllegalStateException | IOException failed) {
            return Optional.of(failed.getMessage().replace('\n', ' '));
        }
    }

    private boolean haveEqualLogs(List<Integer> nodes) {
        List<List<String>> logs = nodes.stream().map(node -> view.log(node).stream()
            .map(batch -> batch.baseOffset() + " " + batch.partitionLeaderEpoch() + " " + batch.checksum()).toList()).toList();
        int common = logs.stream().mapToInt(List::size).min().orElseThrow();
        return logs.stream().map(log -> log.subList(0, common)).distinct().count() == 1;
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

    /** Kills as many voters as the second audit says that the quorum can lose, the leader first. */
    private Optional<String> brokenPromise(String screen) {
        List<Integer> voters = new ArrayList<>(mistakes.wanted());
        int promised = PROMISE.matcher(screen).results().mapToInt(found -> Integer.parseInt(found.group(1))).findFirst()
            .orElse(0);
        if (promised != (voters.size() - 1) / 2) {
            return Optional.of("the second audit promises " + promised + " failures");
        }
        int leader = view.quorum(voters).map(info -> info.leaderId()).orElse(-1);
        Collections.shuffle(voters, random);
        voters.sort(Comparator.comparing(id -> id != leader));
        voters.subList(0, promised).forEach(machines::kill);
        return QuorumView.within(QuorumView.PATIENCE_SECONDS, () -> view.write(voters, "last")) ? Optional.empty()
            : Optional.of("the quorum did not survive the loss of " + voters.subList(0, promised));
    }
}
