package kraftaudit.audit.nodefacts;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.logs.trouble.LogWords;
import kraftaudit.audit.nodes.ClusterEnd;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.cluster.Ending;
import kraftaudit.replay.cluster.Field;
import kraftaudit.replay.cluster.KafkaProcess;
import kraftaudit.replay.cluster.LogEvent;
import kraftaudit.replay.cluster.Role;
import kraftaudit.replay.nodes.Meaning;
import kraftaudit.replay.nodes.NodeEnd;

/** The fatal error of a node's last process, and what that process repeated most before its log ends. */
final class Complaints {

    /** A complaint is over if it was not repeated for this long. Connections take up to 30 seconds to time out. */
    private static final long RECENT_MS = 45_000;
    private static final long RETRY_MS = 3_000;
    private static final int MISSED_REPEATS = 3;
    /** A node that works can fail twice at something while another one restarts. */
    private static final int FEWEST_REPEATS = 3;

    private final NodeFiles node;
    private final KafkaProcess process;

    private Complaints(NodeFiles node, KafkaProcess process) {
        this.node = node;
        this.process = process;
    }

    static List<NodeFact> of(NodeFiles node) {
        return node.process().map(process -> new Complaints(node, process).facts()).orElse(List.of());
    }

    private List<NodeFact> facts() {
        Optional<LogEvent> fatal = node.failure().flatMap(Ending::stated);
        if (fatal.isEmpty()) {
            return mostRepeated();
        }
        boolean gaveUp = Meaning.of(fatal.get()).is(Meaning.Trait.VAGUE);
        LogEvent deepest = gaveUp || fatal.get().exception().isPresent() ? fatal.get()
            : node.failure().flatMap(Ending::cause).orElseThrow();
        NodeFact error = fact(NodeFact.Kind.FATAL_ERROR, deepest, gaveUp ? LogWords.cause(deepest) : LogWords.deepest(deepest));
        return Stream.concat(Stream.of(error), gaveUp ? mostRepeated().stream() : Stream.empty()).toList();
    }

    /** That a node waits says less than what it fails at. A complaint about several addresses is listed for each. */
    private List<NodeFact> mostRepeated() {
        List<LogEvent> ranked = process.reported().stream().filter(event -> isComplaint(event) && isOngoing(event))
            .sorted(Comparator.comparing(this::explainsFailure).thenComparing(Complaints::isSpecific)
                .thenComparingLong(LogEvent::count).reversed()).toList();
        if (ranked.isEmpty()) {
            return List.of();
        }
        LogEvent first = ranked.get(0);
        Map<String, LogEvent> byTarget = new LinkedHashMap<>();
        ranked.stream().filter(event -> event == first || namesTarget(event) && event.kind().equals(first.kind()))
            .sorted(Comparator.comparing(event -> event.peer().isEmpty()))
            .forEach(event -> byTarget.putIfAbsent(event.field(Field.ADDRESS).or(event::peer).orElse(""), event));
        return byTarget.values().stream().sorted(Comparator.comparing(this::isAboutStoppedNode))
            .map(event -> fact(NodeFact.Kind.COMPLAINT, event, LogWords.complaint(event) + configuredAddress(event))).toList();
    }

    private boolean explainsFailure(LogEvent event) {
        return node.failure().flatMap(Ending::before).filter(before -> before.kind().equals(event.kind())).isPresent();
    }

    private static boolean isSpecific(LogEvent event) {
        return namesTarget(event) || event.exception().isPresent()
            || event.known().isPresent() && !Meaning.of(event).is(Meaning.Trait.VAGUE);
    }

    private boolean isComplaint(LogEvent event) {
        if (event.count() < (node.hasFailed() ? 2 : FEWEST_REPEATS) || event.mayBeForged() || Meaning.Trait.SINGLE.isIn(event)) {
            return false;
        }
        if (event.known().isEmpty()) {
            return event.exception().isPresent() || event.field(Field.TEXT).isPresent() || event.role() == Role.TROUBLE;
        }
        return event.role() == Role.TROUBLE || event.role() == Role.BLOCKER || Meaning.Trait.REFUSAL.isIn(event)
            || Meaning.Trait.WAITS.isIn(event) || event.is("REQUEST_TIMED_OUT");
    }

    /** What a process logged while it started is over once it has started. */
    private boolean isOngoing(LogEvent event) {
        long end = process.last().millis();
        if (process.ending().isEmpty() && event.last().utc().isPresent()) {
            end = Math.max(end, node.copy().map(NodeCopy::lastTime).orElse(end));
        }
        // A node that has not repeated a complaint for several of its intervals has got over it.
        long interval = (event.last().millis() - event.first().millis()) / (event.count() - 1);
        long patience = node.hasFailed() ? RECENT_MS : RETRY_MS + MISSED_REPEATS * interval;
        return end - event.last().millis() <= patience && event.last().compareTo(process.ready().orElse(process.first())) >= 0;
    }

    private static boolean namesTarget(LogEvent event) {
        return Stream.of(Field.ADDRESS, Field.NODE, Field.PATH).anyMatch(event.fields()::containsKey);
    }

    private boolean isAboutStoppedNode(LogEvent event) {
        return ClusterEnd.of(node.analysis()).in(NodeEnd.State.DOWN).stream()
            .anyMatch(id -> event.peer().equals(Optional.of(id.toString())));
    }

    /** Some lines name only the id of a node. The caller's settings say where it looks for that one. */
    private String configuredAddress(LogEvent event) {
        if (event.field(Field.NODE).isEmpty() || event.field(Field.ADDRESS).isPresent() || node.settings().isEmpty()) {
            return "";
        }
        ServerSettings settings = node.settings().get().settings();
        if (event.peer().isEmpty()) {
            List<String> servers = settings.list("controller.quorum.bootstrap.servers");
            return servers.isEmpty() ? "" : "; its bootstrap servers are " + String.join(",", servers);
        }
        return settings.list("controller.quorum.voters").stream().filter(voter -> voter.startsWith(event.peer().get() + "@"))
            .findFirst().map(voter -> "; controller.quorum.voters has " + voter).orElse("");
    }

    private NodeFact fact(NodeFact.Kind kind, LogEvent event, String text) {
        return node.fact(kind, event.kind(), text, event.count(), List.of(event.line().toString()));
    }
}
