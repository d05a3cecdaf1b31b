package kraftaudit.audit.facts.words;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.NodeHistory;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.FailedCalls;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogLine;

/** Why nodes were away. Clauses have no full stop. */
public final class AbsenceWords {
    public static final String HELD_BACK = "could not keep up with the quorum over a slow link";
    public static final String GIVE_TIME = "Give Kafka more time to start. Look for a startup or liveness probe, or for a time "
        + "limit of systemd or Docker.";

    private AbsenceWords() {
    }

    /** Whether there is more to say about it than the records of the metadata log do. */
    public static boolean isExplained(Absence absence) {
        return predicate(absence, Naming.BY_ROLE).isPresent();
    }

    /** A clause for each cause, in the order in which they first occur. */
    public static List<String> clauses(List<Absence> absences) {
        return clauses(absences, Naming.BY_ROLE);
    }

    /** @param names says what to call some nodes */
    public static List<String> clauses(List<Absence> absences, Function<List<Integer>, String> names) {
        return clauses(absences, Naming.always(names));
    }

    static List<String> clauses(List<Absence> absences, Naming naming) {
        Map<String, List<Absence>> alike = new LinkedHashMap<>();
        absences.forEach(absence -> predicate(absence, naming)
            .ifPresent(words -> alike.computeIfAbsent(words, key -> new ArrayList<>()).add(absence)));
        return alike.entrySet().stream().map(same -> clause(same.getValue(), same.getKey(), naming)).toList();
    }

    /** Such as {@code at 10:00:00Z, node 1 was killed, and it is not back}. */
    public static String dated(Absence absence, Function<List<Integer>, String> names) {
        return (absence.isMissedLate() ? "at or before " : "at ") + Times.second(absence.from()) + ", "
            + clauses(List.of(absence), names).get(0) + (absence.lasts() ? ", and it is not back" : "");
    }

    /**
     * Sentences on how we know the cause, unless it is an error that a line of the text log states.
     *
     * @param names says what to call some nodes
     */
    public static Optional<String> evidence(Absence absence, Function<List<Integer>, String> names) {
        String node = names.apply(List.of(absence.node()));
        String log = "The text log of " + node;
        Optional<LogLine> calls = absence.calls().map(FailedCalls::line);
        Optional<LogLine> reported = absence.reported().map(LogEvent::line);
        if (absence.cause() == CauseKind.FROZEN && reported.isEmpty() && absence.notice().pause().isPresent()) {
            return Optional.of("A controller writes to the metadata log even when it is idle, but "
                + names.apply(List.of(absence.culprit())) + " wrote nothing for " + Times.lasted(absence.frozenFor()
                .orElseThrow()) + ", and then found that heartbeats were overdue (metadata offset "
                + absence.notice().at().offset() + ").");
        }
        if (absence.isCausedByLeader()) {
            return calls.map(line -> "Requests from several nodes to " + names.apply(List.of(absence.culprit())) + " timed out ("
                + line + ").");
        }
        if (absence.isCutRestart()) {
            return Optional.of(log + " shows no fatal error in those starts (" + absence.cutStarts().orElseThrow().latest()
                .ending().orElseThrow().line() + "). Each ended after about the same time, which points to a probe or a time "
                + "limit.");
        }
        if (absence.isHeldBack()) {
            return calls.map(line -> "The leader answered when " + node + " asked for its vote, but fetches timed out (" + line
                + "). So the link is not cut, but too slow for larger messages.");
        }
        if (absence.lackedBootstrapServer()) {
            return calls.map(line -> "Connections to the bootstrap servers of " + node + " failed (" + line + "), until it was "
                + "restarted with a different controller.quorum.bootstrap.servers.");
        }
        if (absence.isKilledInShutdown()) {
            return reported.map(line -> log + " ends during the shutdown, and the next start had to recover the "
                + "partitions (" + line + ").");
        }
        return switch (absence.cause()) {
            case DISK_REPLACED -> Optional.of("When " + node + " registered again, all its directory ids were new. That means "
                + "that the disk was replaced or reformatted.");
            case DISK_RESTORED -> reported.map(line -> log + " shows a clean shutdown, which creates the hidden file "
                + ".kafka_cleanshutdown. At the next start, that file was gone (" + line + "). Either the disk was restored, or "
                + "the data was moved without its hidden files.");
            case POWER_LOSS -> absence.reported().map(event -> log + " shows no shutdown, and at the next start "
                + (event.is("CORRUPT_SEGMENT") ? "several segments were damaged" : "a partition lacked its newest messages")
                + " (" + event.line() + ").");
            case KILLED -> Optional.of(log + ofKill(absence) + " So the process was killed, either by a signal or by a power "
                + "loss.");
            case FROZEN -> Optional.of(absence.lasts()
                ? "The process of " + node + " still exists, but it has not logged or fetched anything since it froze."
                : "A broker that is cut off logs its failed heartbeats, but " + node + " logged none until it was back.")
                .filter(any -> reported.isEmpty()).or(() -> reported.map(line -> log + " shows the pause (" + line + ")."));
            case CUT_OFF -> calls.map(line -> IncidentWords.sentence(node + " kept running, but requests between it and the "
                + "other nodes failed (" + line + ")") + " The other nodes could still reach each other.");
            case STOPPED -> grantedShutdown(absence, node);
            case SLOW_NETWORK -> calls.map(line -> "Several nodes could connect to the controllers, but got no answer in time ("
                + line + ").");
            default -> Optional.empty();
        };
    }

    /** A sentence with the line in which a controller let a broker shut down. */
    public static Optional<String> grantedShutdown(Absence absence, String node) {
        return absence.reported().filter(event -> event.is("SHUTDOWN_APPROVED"))
            .map(event -> IncidentWords.sentence(node + " asked the controller for a shutdown (" + event.line() + ")"));
    }

    private static String ofKill(Absence absence) {
        if (absence.ending().isPresent()) {
            return " shows Kafka starting again, with no shutdown or error logged beforehand (" + absence.ending().get().line()
                + ").";
        }
        return " ends without a shutdown or an error, and " + absence.calls()
            .map(calls -> "connections to it have failed since then (" + calls.line() + ").").orElse("the process is gone.");
    }

    /** @param names says what to call some nodes */
    public static Optional<String> disk(NodeHistory node, Function<List<Integer>, String> names) {
        String name = names.apply(List.of(node.id()));
        return switch (node.disk()) {
            case DISK_REPLACED -> Optional.of("Someone probably replaced the disk of " + name + ": its log directory is now "
                + "empty.");
            case DISK_RESTORED -> Optional.of("The files of " + name + " are also older than expected. Either you copied them "
                + "before the others, or its disk was restored from a backup.");
            case POWER_LOSS -> Optional.of("The newest writes are missing from the disk of " + name + ", so the cause was "
                + "probably a power loss.");
            default -> Optional.empty();
        };
    }

    /** What to do so that a cause ends and does not come back. It names the event, as the headline may be about another. */
    public static String advice(Absence absence) {
        if (absence.isCutRestart()) {
            return GIVE_TIME;
        }
        if (absence.isHeldBack()) {
            return "Check the bandwidth and the latency of the link to the other controllers, because fetches timed out.";
        }
        if (absence.hasOtherDisk()) {
            return "Find out what happened to the disk, because it does not hold the files that Kafka left.";
        }
        return advice(absence.cause());
    }

    public static String advice(CauseKind cause) {
        return switch (cause) {
            case KILLED -> "Find out why Kafka was killed, in the logs of the machine or container.";
            case POWER_LOSS -> "Find out why there was a power loss.";
            case FROZEN -> "Find out why Kafka froze, in the GC log and the logs of the machine or container.";
            case CUT_OFF -> "Check the network in both directions, because its requests got no answer in time.";
            case DISK_FULL -> "Check the free disk space, because the disk filled up.";
            case SLOW_NETWORK -> "Check the network latency, because requests to the controllers timed out.";
            case OUT_OF_MEMORY -> "Find out why Kafka ran out of memory.";
            default -> "Find out why the quorum did not hear from this node in time.";
        };
    }

    private static String clause(List<Absence> same, String predicate, Naming naming) {
        List<Integer> ids = same.stream().map(Absence::node).distinct().sorted().toList();
        String verb = ids.size() == 1 ? predicate : predicate.replace("was ", "were ").replace("seems ", "seem ");
        return naming.of("node", ids) + " " + verb;
    }

    private static Optional<String> predicate(Absence absence, Naming naming) {
        if (absence.cause() == CauseKind.KILLED) {
            return Optional.of(absence.isKilledInShutdown() ? "began to shut down, but was killed before finishing"
                : "was killed");
        }
        if (absence.cause() == CauseKind.POWER_LOSS) {
            return Optional.of("lost power");
        }
        if (absence.hasOtherDisk() && absence.lasts()) {
            return Optional.of("was shut down and now seems to have "
                + (absence.cause() == CauseKind.DISK_REPLACED ? "a new disk" : "an older copy of the data"));
        }
        if (absence.cause() == CauseKind.DISK_REPLACED) {
            boolean killed = absence.ending().filter(ending -> ending.kind() == Ending.Kind.VANISHED).isPresent();
            return Optional.of((killed ? "was killed" : "went down") + " and came back with a new disk");
        }
        if (absence.cause() == CauseKind.DISK_RESTORED) {
            return Optional.of("was shut down and seems to have restarted from an older copy of the data");
        }
        if (absence.isCausedByLeader()) {
            String leader = naming.of("node", List.of(absence.culprit()));
            return Optional.of(absence.cause() == CauseKind.FROZEN ? "lost contact with the quorum when " + leader + " froze"
                : "could not reach the quorum's leader (" + leader + ")");
        }
        if (absence.ending().filter(Ending::isFailure).isPresent()) {
            return Optional.of("halted");
        }
        if (absence.lackedBootstrapServer()) {
            return Optional.of("could not find the quorum's leader");
        }
        if (absence.isFailedRestart()) {
            return Optional.of("failed to restart");
        }
        if (absence.isCutRestart()) {
            return Optional.of("was shut down, and " + absence.cutStarts().orElseThrow().ended().size()
                + " starts in a row were ended before they had finished");
        }
        if (absence.isHeldBack()) {
            return Optional.of(HELD_BACK);
        }
        if (!absence.isStall() && !absence.isUnheard()) {
            return Optional.empty();
        }
        String led = absence.lostTerm().isPresent() ? " while leading the quorum" : "";
        OptionalLong frozen = absence.frozenFor();
        String length = frozen.isPresent() ? " for " + Times.lasted(frozen.getAsLong()) : "";
        return switch (absence.cause()) {
            case FROZEN -> Optional.of("froze" + length + led);
            case CUT_OFF -> Optional.of("was cut off from the " + (led.isEmpty() ? "controllers" : "other nodes" + led));
            case SLOW_NETWORK -> Optional.of("had timeouts on requests to the active controller");
            case OUT_OF_MEMORY -> Optional.of("ran out of memory and stalled" + led);
            default -> Optional.of("froze or was cut off" + led).filter(any -> !led.isEmpty());
        };
    }
}
