package kraftaudit.replay.account.nodes;

import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog;

/** A node that is down or out of reach at the end, although no line of its own text log reports an error. */
public sealed interface Missing permits Missing.ShutDown, Missing.FormerLeader, Missing.Fenced, Missing.Explained, Unanswered,
    WrongAddress, CutStarts {
    LogTime since();

    default boolean lasts() {
        return true;
    }

    /** The text logs alone seldom show why a node stays away. */
    default Blame blame(int node) {
        return new Blame(CauseKind.NOT_SHOWN, List.of(node));
    }

    /** The {@link Chronicle}, which has the other sources too, shows what happened. It can be over. */
    record Explained(Absence absence) implements Missing {
        @Override
        public LogTime since() {
            return new LogTime(absence.from(), Optional.of(ZoneOffset.UTC));
        }

        @Override
        public Blame blame(int node) {
            return absence.blame();
        }

        @Override
        public boolean lasts() {
            return absence.lasts();
        }
    }

    /** @param starting its last process, if that has neither finished starting nor ended */
    record ShutDown(LogTime since, Optional<KafkaProcess> starting) implements Missing {
        /** Once somebody has started it again, the shutdown no longer explains why it is not serving. */
        @Override
        public Blame blame(int node) {
            return new Blame(starting.isEmpty() ? CauseKind.STOPPED : CauseKind.NOT_SHOWN, List.of(node));
        }
    }

    /** It lost the lead of the quorum, and {@link Reachability#BROKEN nothing has reached it} since. */
    record FormerLeader(LogTime since) implements Missing {
    }

    /**
     * The active controller has fenced it, and has not let it back in.
     *
     * @param complains whether its own log goes on, with calls to the controllers that fail
     */
    record Fenced(LogTime since, LogLine line, boolean complains) implements Missing {
    }

    /** As far as the text logs show it. {@code log} is one of {@code all}. */
    static Optional<Missing> of(NodeLog log, TextLogs all) {
        if (log.nodeId().isEmpty() || log.last().utc().isEmpty() || log.continuedIn().isPresent()) {
            return Optional.empty();
        }
        int node = log.nodeId().getAsInt();
        TextLogs cluster = new TextLogs(Remedies.onClockOf(log, all).toList(), List.of());
        if (cluster.ofNode(node).stream().anyMatch(other -> other.last().compareTo(log.last()) > 0)) {
            return Optional.empty();
        }
        if (log.current().filter(Missing::serves).isPresent()) {
            // A caller that has never finished starting may have a wrong address.
            return Unanswered.of(node, cluster).filter(silence -> isAnyServing(silence.callers(), cluster))
                .map(Missing.class::cast).or(() -> fenced(log, cluster)).or(() -> formerLeader(log, cluster));
        }
        Optional<CutStarts> cut = CutStarts.of(log);
        if (cut.isPresent()) {
            return Optional.of(cut.get());
        }
        Optional<KafkaProcess> starting = log.current().filter(process -> process.ending().isEmpty());
        return log.processes().stream().filter(Missing::hasServed).reduce((earlier, later) -> later).flatMap(KafkaProcess::ending)
            .filter(ending -> CauseKind.of(ending) == CauseKind.STOPPED && isOutlived(ending, cluster))
            .map(ending -> new ShutDown(ending.at(), starting));
    }

    private static boolean isAnyServing(List<Integer> nodes, TextLogs cluster) {
        return nodes.stream().flatMap(node -> cluster.ofNode(node).stream()).flatMap(log -> log.current().stream())
            .anyMatch(Missing::hasServed);
    }

    private static Optional<Missing> fenced(NodeLog broker, TextLogs cluster) {
        int node = broker.nodeId().orElseThrow();
        KafkaProcess process = broker.current().orElseThrow();
        LogTime serving = process.ready().orElse(process.first());
        for (NodeLog controller : cluster.nodes()) {
            Optional<LogEvent> fencing = controller.events().stream()
                .filter(event -> event.is("BROKER_FENCED") && event.field(Field.NODE).equals(Optional.of(Integer.toString(node))))
                .max(Comparator.comparing(LogEvent::last)).filter(event -> event.last().compareTo(serving) > 0)
                .filter(event -> controller.current().filter(Missing::serves).isPresent())
                .filter(event -> new Remedies(cluster, OptionalLong.empty()).isStillFenced(controller, event));
            if (fencing.isPresent()) {
                Contacts contacts = new Contacts(cluster);
                boolean complains = contacts.complains(node, contacts.end());
                // A broker that logs on without a complaint may have been unfenced by a controller whose log is not here.
                boolean silent = broker.last().compareTo(fencing.get().last()) < 0;
                return fencing.filter(any -> complains || silent).map(event -> new Fenced(event.last(), event.line(), complains));
            }
        }
        return Optional.empty();
    }

    private static Optional<Missing> formerLeader(NodeLog log, TextLogs cluster) {
        return log.events().stream().filter(event -> event.is(Stalls.LOST_LEAD)).max(Comparator.comparing(LogEvent::last))
            .filter(resigned -> Reachability.of(log, resigned, cluster) == Reachability.BROKEN)
            .map(resigned -> new FormerLeader(resigned.last()));
    }

    /** Whether a process has finished starting, and its log shows no end. */
    static boolean serves(KafkaProcess process) {
        return hasServed(process) && process.ending().isEmpty();
    }

    private static boolean hasServed(KafkaProcess process) {
        return process.ready().isPresent() || !process.startSeen();
    }

    /** Nodes that are stopped to be copied end together. */
    private static boolean isOutlived(Ending ending, TextLogs cluster) {
        return cluster.nodes().stream().filter(log -> log.nodeId().isPresent()).flatMap(log -> log.current().stream())
            .anyMatch(process -> serves(process) && process.last().millis() - ending.at().millis() > Unanswered.RETRY_MS);
    }
}
