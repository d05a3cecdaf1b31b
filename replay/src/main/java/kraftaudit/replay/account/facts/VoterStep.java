package kraftaudit.replay.account.facts;

import java.util.List;

/**
 * The voters among which majorities count from a time on. Kafka uses a new set as soon as its record is written.
 *
 * @param before empty if they are unknown
 */
public record VoterStep(long time, List<Integer> before, List<Integer> after, Evidence evidence) {
    public VoterStep {
        before = List.copyOf(before);
        after = List.copyOf(after);
    }

    public List<Integer> added() {
        return after.stream().filter(node -> !before.contains(node)).toList();
    }

    public List<Integer> removed() {
        return before.stream().filter(node -> !after.contains(node)).toList();
    }
}
