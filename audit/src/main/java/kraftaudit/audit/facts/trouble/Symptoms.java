package kraftaudit.audit.facts.trouble;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.replay.account.nodes.Meaning;
import kraftaudit.replay.account.nodes.Meaning.Trait;
import kraftaudit.replay.textlog.LogEvent;

/** Decides which repeated errors are to be expected while some nodes are away. */
public record Symptoms(Set<Integer> away) {
    public Symptoms {
        away = Set.copyOf(away);
    }

    /** For the nodes that the text logs alone show to be down or missing. */
    public static Symptoms of(List<LogTrouble> troubles) {
        return new Symptoms(troubles.stream()
            .filter(trouble -> trouble.kind() == LogTrouble.Kind.DOWN || trouble.missing().isPresent() && trouble.lasts())
            .flatMap(trouble -> trouble.node().nodeId().stream().boxed()).collect(Collectors.toSet()));
    }

    /** Whether some outage could bring it about. */
    public static boolean canBe(LogTrouble trouble) {
        return trouble.kind() == LogTrouble.Kind.ONGOING && !trouble.events().isEmpty()
            && !Meaning.of(trouble.events().get(0)).is(Trait.UNRELATED);
    }

    /** An error about a certain node only follows if that node is away, or the one that logs it. */
    public boolean include(LogTrouble trouble) {
        if (away.isEmpty() || !canBe(trouble)) {
            return false;
        }
        boolean ofNodeThatIsAway = trouble.node().nodeId().stream().anyMatch(away::contains);
        return ofNodeThatIsAway || trouble.events().stream().allMatch(this::isAboutNobodyElse);
    }

    private boolean isAboutNobodyElse(LogEvent event) {
        return event.peer().filter(any -> Trait.ABOUT_PEER.isIn(event)).stream()
            .allMatch(peer -> away.stream().map(String::valueOf).anyMatch(peer::equals));
    }
}
