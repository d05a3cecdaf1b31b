package kraftaudit.audit.views.logs;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.trouble.LogTrouble;
import kraftaudit.audit.facts.trouble.Troubles;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog;

/**
 * The part of the text logs that the options ask for.
 *
 * @param trouble the most urgent first
 */
public record ChosenLogs(List<Node> nodes, List<LogTrouble> trouble, List<TextLogs.FileRead> files, boolean filtered) {
    /** A node with its chosen rows. */
    public record Node(NodeLog log, List<LogRow> rows) {
    }

    /**
     * What to show. Empty sets and optionals allow everything.
     *
     * @param from  in milliseconds since 1970. The times of a node whose zone is unknown are compared as they are written
     * @param until exclusive
     * @param topic whether a name of a topic or partition is wanted
     */
    public record Filter(long from, long until, Set<Integer> nodes, Set<String> kinds, Optional<Predicate<String>> topic,
        Optional<String> principal) {
        /** Everything in a period. */
        public static Filter between(long from, long until) {
            return new Filter(from, until, Set.of(), Set.of(), Optional.empty(), Optional.empty());
        }

        boolean isAll() {
            return isAllTime() && nodes.isEmpty() && kinds.isEmpty() && topic.isEmpty() && principal.isEmpty();
        }

        private boolean isAllTime() {
            return from == Long.MIN_VALUE && until == Long.MAX_VALUE;
        }

        private boolean wants(NodeLog node) {
            return nodes.isEmpty() || node.nodeId().isPresent() && nodes.contains(node.nodeId().getAsInt());
        }

        private boolean wants(LogTime first, LogTime last, String kind, Optional<LogEvent> event) {
            boolean inPeriod = isAllTime() || first.isKnown() && last.millis() >= from && first.millis() < until;
            boolean ofKind = kinds.isEmpty() || kinds.contains(kind) || event.filter(this::isOfKind).isPresent();
            return inPeriod && ofKind && (topic.isEmpty() || event.filter(this::namesTopic).isPresent())
                && (principal.isEmpty() || event.filter(this::namesPrincipal).isPresent());
        }

        /** Trouble that lasts belongs to every period that ends after its first line. */
        private boolean wants(LogTrouble trouble) {
            if (trouble.lasts() && from != Long.MIN_VALUE) {
                return new Filter(Long.MIN_VALUE, until, nodes, kinds, topic, principal).wants(trouble);
            }
            return trouble.events().stream()
                .anyMatch(event -> wants(event.first(), event.last(), event.kind(), Optional.of(event)))
                || trouble.endings().stream().anyMatch(ending -> wants(ending.at(), ending.at(), LogRow.END, ending.cause()))
                || trouble.missing().filter(gone -> wants(gone.since(), gone.since(), LogRow.END, Optional.empty())).isPresent();
        }

        private boolean isOfKind(LogEvent event) {
            return kinds.stream().anyMatch(event::is);
        }

        private boolean namesTopic(LogEvent event) {
            Optional<String> partition = event.field(Field.PARTITION);
            Optional<String> resource = event.field(Field.RESOURCE).filter(name -> name.startsWith("Topic:"))
                .map(name -> name.substring(name.lastIndexOf(':') + 1));
            return Stream.of(partition, partition.map(name -> name.replaceFirst("-[0-9]+$", "")), resource)
                .flatMap(Optional::stream).anyMatch(topic.orElseThrow());
        }

        private boolean namesPrincipal(LogEvent event) {
            String name = principal.orElseThrow();
            return event.field(Field.PRINCIPAL).filter(found -> found.equals(name) || found.equals("User:" + name)).isPresent();
        }
    }

    /** @param clusters their histories say what became of the nodes whose text logs simply end */
    public static ChosenLogs of(TextLogs logs, List<Analysis> clusters, Filter filter) {
        boolean isOneNode = logs.nodes().stream().map(NodeLog::nodeId).distinct().count() == 1;
        Stream<NodeLog> ordered = isOneNode ? logs.nodes().stream().sorted(Comparator.comparing(NodeLog::last))
            : logs.nodes().stream();
        List<Node> nodes = ordered.filter(filter::wants).map(node -> new Node(node, LogRow.of(node).stream()
            .filter(row -> filter.wants(row.first(), row.last(), row.kind(), row.event())).toList())).toList();
        List<LogTrouble> trouble = Troubles.of(logs, clusters).stream()
            .filter(found -> filter.wants(found.node()) && filter.wants(found)).toList();
        return new ChosenLogs(nodes, trouble, logs.files(), !filter.isAll());
    }
}
