package kraftaudit.audit.views.audit;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.rules.nodefacts.NodeFact;
import kraftaudit.audit.verdict.answers.Answers;

/**
 * The facts about the nodes in trouble that a screen has room for.
 *
 * @param left how many more there are
 */
record FactsText(List<NodeFact> shown, int left) {

    private static final int MOST = 6;

    /**
     * The choices for a first screen, from the longest to the shortest. Each has the first facts of every kind about the first
     * node, and every fatal error up to a limit. What a headline has said is left out.
     */
    static List<FactsText> choices(Answers answers) {
        List<NodeFact> facts = answers.nodeFacts().stream().filter(fact -> !isSaid(fact, answers)).toList();
        List<NodeFact> ranked = facts.stream().sorted(Comparator.comparingLong(fact -> rank(fact, facts))).limit(MOST).toList();
        long essential = ranked.stream().filter(fact -> rank(fact, facts) == 0).count();
        return IntStream.iterate(ranked.size(), size -> size >= essential, size -> size - 1)
            .mapToObj(size -> facts.stream().filter(ranked.subList(0, size)::contains).toList())
            .map(shown -> new FactsText(shown, facts.size() - shown.size())).toList();
    }

    private static long rank(NodeFact fact, List<NodeFact> all) {
        if (fact.kind() == NodeFact.Kind.FATAL_ERROR) {
            return 0;
        }
        List<NodeFact> alike = all.stream().filter(other -> other == fact
            || other.kind() == fact.kind() && !Collections.disjoint(other.nodes(), fact.nodes())).toList();
        // One of only two changes would read as the cause.
        boolean isOfPair = fact.kind() == NodeFact.Kind.CHANGED && alike.size() == 2;
        return 2L * (isOfPair ? 0 : alike.indexOf(fact)) + (Collections.disjoint(fact.nodes(), all.get(0).nodes()) ? 1 : 0);
    }

    private static boolean isSaid(NodeFact fact, Answers answers) {
        String message = fact.text().replaceFirst("^\\w+: ", "").toLowerCase(Locale.ROOT);
        return fact.kind() == NodeFact.Kind.FATAL_ERROR && answers.triage().certain().stream().limit(1)
            .anyMatch(first -> first.nodes().containsAll(fact.nodes())
                && (first.summary() + first.shortWhy() + first.related()).toLowerCase(Locale.ROOT).contains(message));
    }

    void write(Page page) {
        if (!shown.isEmpty()) {
            page.heading(NodeFact.HEADING + (left == 0 ? "" : " (" + left + " more with `audit --details`)"));
            shown.forEach(fact -> page.line(2, 4, fact.sentence()));
        }
    }
}
