package kraftaudit.audit.rules.catalogue;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.trouble.LogTrouble;
import kraftaudit.audit.print.English;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.replay.account.nodes.QuorumAtEnd;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.KafkaProcess;

/**
 * Voters whose host names a starting node cannot resolve, when it has no majority without them and none of their files is here.
 *
 * @param addresses by node id
 */
record UnresolvedVoters(SortedMap<Integer, String> addresses) {
    private static final String UNKNOWN_HOST = "UNKNOWN_HOST";

    static Optional<UnresolvedVoters> of(LogTrouble trouble, Analysis analysis) {
        Optional<KafkaProcess> start = trouble.node().current().filter(process -> process.startup().isPresent());
        if (start.isEmpty() || !trouble.lasts() || trouble.cause().filter(cause -> cause.is(UNKNOWN_HOST)).isEmpty()) {
            return Optional.empty();
        }
        QuorumAtEnd quorum = Nodes.of(analysis).quorum();
        SortedMap<Integer, String> addresses = new TreeMap<>();
        for (int voter : quorum.voters()) {
            if (analysis.replicas().node(voter).isEmpty() && analysis.textLogs().ofNode(voter).isEmpty()) {
                trouble.node().events().stream()
                    .filter(event -> event.is(UNKNOWN_HOST) && event.peer().equals(Optional.of(Integer.toString(voter))))
                    .filter(event -> event.last().compareTo(start.get().first()) >= 0)
                    .flatMap(event -> event.field(Field.ADDRESS).stream()).forEach(address -> addresses.put(voter, address));
            }
        }
        return Optional.of(new UnresolvedVoters(addresses)).filter(any -> !quorum.worksWithout(addresses.keySet()));
    }

    Assessment explain(Assessment failure, Nodes nodes) {
        String voters = nodes.name(List.copyOf(addresses.keySet()));
        List<String> why = List.of("The node cannot resolve " + English.and(List.copyOf(addresses.values())) + " (" + voters
            + "), and cannot finish starting without a majority of the voters.");
        return failure.because(why).inShort(why).needs(Action.of(Action.Type.CHECK, failure.nodes(), "Check DNS, and whether "
            + "Kafka is running on " + voters + ". A majority of the voters has to be started together."));
    }
}
