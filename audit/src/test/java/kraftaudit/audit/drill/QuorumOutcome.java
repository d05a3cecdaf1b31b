package kraftaudit.audit.drill;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Checks a real quorum after its operator has followed the plan. */
record QuorumOutcome(QuorumMachines machines, QuorumOperator operator, List<Integer> wanted) {
    private static final Pattern PROMISE = Pattern.compile("Quorum +[^\\n]*?can lose ([0-9]+)");

    private int tolerated() {
        return (wanted.size() - 1) / 2;
    }

    /** Empty if Kafka has the wanted voters with equal logs, and a second audit agrees that all is well. */
    Optional<String> fault() throws Exception {
        QuorumView view = new QuorumView(machines);
        List<Integer> brokers = machines.withRole("broker");
        List<Integer> inUse = machines.present().stream().filter(id -> wanted.contains(id) || brokers.contains(id)).toList();
        if (!view.catchUp(inUse, QuorumView.PATIENCE_SECONDS)) {
            return Optional.of("only " + view.following() + " follow");
        }
        if (!QuorumView.within(30, () -> view.voters(wanted).equals(wanted))) {
            return Optional.of("the voters are " + view.voters(wanted));
        }
        if (!view.haveEqualLogs(inUse)) {
            return Optional.of("the logs differ");
        }
        // The files show that heartbeats work again only when a broker has outlived its session timeout.
        Thread.sleep(brokers.isEmpty() ? 2_000 : 30_000);
        JsonNode first = operator.ask("audit", "").at("/diagnoses/0");
        if (!first.isMissingNode() && !List.of("OVER", "UNCERTAIN").contains(first.get("urgency").asString())) {
            return Optional.of("the second audit says: " + first.get("summary").asString());
        }
        int promised = PROMISE.matcher(operator.lastScreen()).results().mapToInt(found -> Integer.parseInt(found.group(1)))
            .findFirst().orElse(0);
        return promised == tolerated() ? Optional.empty() : Optional.of("the second audit promises " + promised + " failures");
    }

    /** Kills as many voters as such a quorum can lose, the leader first. */
    boolean survivesFailures(Random random) {
        QuorumView view = new QuorumView(machines);
        List<Integer> voters = new ArrayList<>(wanted);
        int leader = view.quorum(voters).map(info -> info.leaderId()).orElse(-1);
        Collections.shuffle(voters, random);
        voters.sort(Comparator.comparing(id -> id != leader));
        voters.subList(0, tolerated()).forEach(machines::kill);
        return QuorumView.within(QuorumView.PATIENCE_SECONDS, () -> view.write(voters, "last"));
    }
}
