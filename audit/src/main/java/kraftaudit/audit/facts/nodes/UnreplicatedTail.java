package kraftaudit.audit.facts.nodes;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.replay.Branch;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Kind;

/**
 * The last changes that people made, if the copies of so many voters lack them that they are not known to be committed. Copies
 * of a running cluster often end at different records, but rarely around such a change.
 *
 * @param lacking how many records each of those voters is behind the longest copy. The leader is not among them
 */
public record UnreplicatedTail(List<Change> changes, Map<Integer, Long> lacking) {
    public static Optional<UnreplicatedTail> of(Analysis analysis) {
        Optional<Branch> main = analysis.cluster().main().filter(any -> !analysis.cluster().conflict());
        List<Change> changes = main.stream().flatMap(branch -> analysis.journal().changes().stream()
            .filter(change -> change.at().offset() >= branch.provenEnd() && change.entity().kind() != Kind.CONTROLLER)).toList();
        if (changes.isEmpty()) {
            return Optional.empty();
        }
        Map<Integer, Long> lacking = new TreeMap<>();
        List<Integer> voters = Nodes.of(analysis).quorum().voters();
        for (int voter : voters) {
            analysis.cluster().series().of(voter).stream().filter(copy -> !copy.held().isEmpty())
                .mapToLong(copy -> copy.held().endOffset()).max().stream().filter(end -> end <= changes.get(0).at().offset())
                .forEach(end -> lacking.put(voter, main.get().held().endOffset() - end));
        }
        lacking.keySet().removeIf(voter -> Lag.leads(analysis, voter));
        boolean hasMajority = 2 * lacking.size() < voters.size();
        return hasMajority || voters.isEmpty() ? Optional.empty() : Optional.of(new UnreplicatedTail(changes, lacking));
    }
}
