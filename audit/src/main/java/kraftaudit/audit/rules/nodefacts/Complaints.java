package kraftaudit.audit.rules.nodefacts;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.facts.trouble.LogWords;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.account.nodes.Meaning;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.Role;

/**
 * The fatal error of a node's last process, and what that process repeated most before its log ends.
 *
 * @param lastRecord the time of the last record in the node's metadata log; negative without one
 * @param stopped    the nodes that are known to be down
 * @param peers      the text logs of the cluster
 */
record Complaints(KafkaProcess process, Optional<ServerSettings> settings, long lastRecord, List<Integer> stopped,
    TextLogs peers) {

    /** A complaint is over if it was not repeated for this long. Connections take up to 30 seconds to time out. */
    private static final long RECENT_MS = 45_000;
    private static final long RETRY_MS = 3_000;
    private static final int MISSED_REPEATS = 3;
    /** A node that works can fail twice at something while another one restarts. */
    private static final int FEWEST_REPEATS = 3;

    record Said(NodeFact.Kind kind, LogEvent event, String text) {
    }

    static List<NodeFact> of(NodeFiles node) {
        return saidBy(node).map(said -> node.fact(said.kind(), said.event().kind(), said.text(), said.event().count(),
            List.of(said.event().line().toString()))).toList();
    }

    static Stream<Said> saidBy(NodeFiles node) {
        return node.process().map(process -> new Complaints(process, node.settings().map(NodeFiles.Source::settings),
                node.copy().map(NodeCopy::lastTime).orElse(-1L), ClusterEnd.of(node.analysis()).in(NodeEnd.State.DOWN),
                node.analysis().textLogs()))
            .stream().flatMap(complaints -> complaints.said().stream());
    }

    private Optional<Ending> failure() {
        return process.ending().filter(Ending::isFailure);
    }

    private boolean hasFailed() {
        return failure().isPresent() || process.startup().isPresent();
    }

    List<Said> said() {
        Optional<LogEvent> fatal = failure().flatMap(Ending::stated);
        if (fatal.isEmpty()) {
            return mostRepeated();
        }
        boolean gaveUp = Meaning.of(fatal.get()).is(Meaning.Trait.VAGUE);
        boolean tells = fatal.get().exception().filter(root -> !root.message().isEmpty()).isPresent();
        LogEvent deepest = gaveUp || tells ? fatal.get() : failure().flatMap(Ending::cause).orElseThrow();
        Said error = new Said(NodeFact.Kind.FATAL_ERROR, deepest, gaveUp ? LogWords.cause(deepest) : LogWords.deepest(deepest));
        return Stream.concat(Stream.of(error), gaveUp ? mostRepeated().stream() : Stream.empty()).toList();
    }

    /** That a node waits says less than what it fails at. A complaint about several addresses is listed for each. */
    private List<Said> mostRepeated() {
        List<LogEvent> ranked = process.reported().stream().filter(event -> isComplaint(event) && isOngoing(event))
            .filter(event -> process.ending().isPresent() || !hasPeerStartedSince(event))
            .sorted(Comparator.comparing(this::explainsFailure).thenComparing(Complaints::isSpecific)
                .thenComparing(event -> !isRoutine(event)).thenComparingLong(LogEvent::count).reversed()).toList();
        if (ranked.isEmpty()) {
            return List.of();
        }
        LogEvent first = ranked.get(0);
        Map<String, LogEvent> byTarget = new LinkedHashMap<>();
        ranked.stream().filter(event -> event == first || namesTarget(event) && event.kind().equals(first.kind()))
            .sorted(Comparator.comparing(event -> event.peer().isEmpty()))
            .forEach(event -> byTarget.putIfAbsent(event.field(Field.ADDRESS).or(event::peer).orElse(""), event));
        return byTarget.values().stream().sorted(Comparator.comparing(this::isAboutStoppedNode))
            .map(event -> new Said(NodeFact.Kind.COMPLAINT, event, LogWords.complaint(event) + configuredAddress(event)))
            .toList();
    }

    private boolean explainsFailure(LogEvent event) {
        return failure().flatMap(Ending::before).filter(before -> before.kind().equals(event.kind())).isPresent();
    }

    /** Such a warning usually follows from another complaint. */
    private static boolean isRoutine(LogEvent event) {
        return event.known().isPresent() && event.role() == Role.DETAIL && !Meaning.Trait.COMPLAINT.isIn(event)
            && !Meaning.Trait.WAITS.isIn(event);
    }

    private static boolean isSpecific(LogEvent event) {
        return namesTarget(event) || event.exception().isPresent()
            || event.known().isPresent() && !Meaning.of(event).is(Meaning.Trait.VAGUE);
    }

    private boolean isComplaint(LogEvent event) {
        if (event.count() < (hasFailed() ? 2 : FEWEST_REPEATS) || event.mayBeForged() || Meaning.Trait.SINGLE.isIn(event)) {
            return false;
        }
        if (event.known().isEmpty()) {
            return event.exception().isPresent() || event.field(Field.TEXT).isPresent() || event.role() == Role.TROUBLE;
        }
        return Meaning.isComplaint(event) || Meaning.Trait.WAITS.isIn(event);
    }

    /** What a process logged while it started is over once it has started. */
    private boolean isOngoing(LogEvent event) {
        long end = process.last().millis();
        if (process.ending().isEmpty() && event.last().utc().isPresent()) {
            end = Math.max(end, lastRecord);
        }
        // A node that has not repeated a complaint for several of its intervals has got over it.
        long interval = (event.last().millis() - event.first().millis()) / (event.count() - 1);
        long patience = hasFailed() ? RECENT_MS : RETRY_MS + MISSED_REPEATS * interval;
        return end - event.last().millis() <= patience && event.last().compareTo(process.ready().orElse(process.first())) >= 0;
    }

    private boolean hasPeerStartedSince(LogEvent event) {
        return peers.nodes().stream().filter(log -> event.peer().equals(Optional.of("" + log.nodeId().orElse(-1))))
            .flatMap(log -> log.current().flatMap(KafkaProcess::ready).stream())
            .anyMatch(ready -> ready.compareTo(event.last()) > 0);
    }

    private static boolean namesTarget(LogEvent event) {
        return Stream.of(Field.ADDRESS, Field.NODE, Field.PATH).anyMatch(event.fields()::containsKey);
    }

    private boolean isAboutStoppedNode(LogEvent event) {
        return stopped.stream().anyMatch(id -> event.peer().equals(Optional.of(id.toString())));
    }

    /** Some lines name only the id of a node. The caller's settings say where it looks for that one. */
    private String configuredAddress(LogEvent event) {
        if (event.field(Field.NODE).isEmpty() || event.field(Field.ADDRESS).isPresent() || settings.isEmpty()) {
            return "";
        }
        if (event.peer().isEmpty()) {
            List<String> servers = settings.get().list("controller.quorum.bootstrap.servers");
            return servers.isEmpty() ? "" : "; its bootstrap servers are " + String.join(",", servers);
        }
        return settings.get().list("controller.quorum.voters").stream()
            .filter(voter -> voter.startsWith(event.peer().get() + "@"))
            .findFirst().map(voter -> "; controller.quorum.voters has " + voter).orElse("");
    }
}
