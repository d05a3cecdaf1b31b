package kraftaudit.audit.facts.account;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.print.Names;
import kraftaudit.replay.account.facts.PartitionSpell;
import kraftaudit.replay.health.Reach;
import kraftaudit.replay.state.Entity;

/** What clients felt before Kafka noticed a fault. Clauses have no full stop. */
public final class UnnoticedWords {
    private UnnoticedWords() {
    }

    /** Who was affected for how long; empty if nobody was. */
    public static Optional<String> clause(Unnoticed all) {
        Unnoticed felt = all.isCertain() ? all.only(PartitionSpell::isCertain) : all;
        List<String> clauses = new ArrayList<>();
        Unnoticed led = felt.leadersDown();
        Unnoticed waiting = felt.waiting();
        if (!led.isEmpty()) {
            boolean isOne = led.partitions().size() == 1 || brokers(led).size() == 1;
            clauses.add((isOne ? "the leader of " : "the leaders of ") + partitions(led) + (isOne ? " was" : " were") + " down "
                + length(led));
        }
        if (!waiting.isEmpty()) {
            clauses.add("writes with acks=all to " + partitions(waiting) + " waited " + length(waiting));
        }
        return felt.isEmpty() ? Optional.empty() : Optional.of(condition(felt) + String.join(", and ", clauses));
    }

    /** Names and values for the facts of an incident. */
    static List<List<String>> facts(Unnoticed felt, int most) {
        return Stream.of(Map.entry("Leader down", felt.leadersDown()), Map.entry("acks=all waited", felt.waiting()))
            .filter(part -> !part.getValue().isEmpty()).map(part -> {
                List<Entity> partitions = part.getValue().partitions();
                return List.of(part.getKey(), condition(part.getValue()) + Names.count(partitions.size(), "partition") + " "
                    + length(part.getValue()) + ": " + Names.byTopic(Reach.topics(partitions), most));
            }).toList();
    }

    private static String condition(Unnoticed felt) {
        return felt.isCertain() ? "" : "unless clients could still reach " + Names.nodes("broker", brokers(felt)) + ", ";
    }

    private static List<Integer> brokers(Unnoticed felt) {
        return felt.spells().stream().flatMap(spell -> Unnoticed.fault(spell).nodes().stream()).distinct().sorted().toList();
    }

    private static String partitions(Unnoticed felt) {
        List<Entity> partitions = felt.partitions();
        return partitions.size() == 1 ? "partition " + partitions.getFirst().name()
            : Names.count(partitions.size(), "partition") + " (" + Names.topics(Reach.topics(partitions)) + ")";
    }

    private static String length(Unnoticed felt) {
        String longest = SpanWords.length(felt.longest(), felt.filesEnd());
        boolean areAlike = felt.partitions().size() == 1
            || felt.spells().stream().allMatch(spell -> SpanWords.length(spell.span(), felt.filesEnd()).equals(longest));
        return areAlike ? longest : longest + " at worst";
    }
}
