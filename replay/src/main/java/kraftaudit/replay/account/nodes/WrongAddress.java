package kraftaudit.replay.account.nodes;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.FailedCalls;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog;

/**
 * A broker that started with other advertised listeners than before, and to which the other brokers then could not connect.
 *
 * @param corrected when a process with yet another value had started; empty if none has
 */
public record WrongAddress(int node, KafkaProcess process, Optional<LogTime> corrected, FailedCalls calls) implements Missing {
    private static final String ADVERTISED = "advertised.listeners";
    private static final String UNREACHABLE = "NODE_UNREACHABLE";
    private static final Pattern VOTER = Pattern.compile("([0-9]+)@([^:\\[]+)(:[0-9]+)");

    /** Those of one text log, which is one of {@code all}. */
    public static List<WrongAddress> in(NodeLog log, TextLogs all) {
        return of(new TextLogs(Remedies.onClockOf(log, all).toList(), List.of())).stream()
            .filter(wrong -> log.processes().contains(wrong.process())).toList();
    }

    /** Those of all nodes whose time zone is known. */
    static List<WrongAddress> of(TextLogs logs) {
        return of(logs, new Contacts(logs));
    }

    static List<WrongAddress> of(TextLogs logs, Contacts contacts) {
        List<WrongAddress> found = new ArrayList<>();
        for (NodeLog log : logs.nodes()) {
            List<KafkaProcess> all = log.processes().stream()
                .filter(process -> process.settings().isPresent() && process.ready().isPresent()).toList();
            boolean isPlaced = log.nodeId().isPresent() && log.last().utc().isPresent();
            for (int i = 1; i < all.size() && isPlaced; i++) {
                if (differ(all.get(i - 1), all.get(i))) {
                    find(log, all.subList(i, all.size()), contacts).ifPresent(found::add);
                }
            }
        }
        return found;
    }

    @Override
    public LogTime since() {
        return process.first();
    }

    @Override
    public Blame blame(int broker) {
        return new Blame(CauseKind.SETTING, List.of(broker));
    }

    @Override
    public boolean lasts() {
        return corrected.isEmpty();
    }

    /** The value that did not work. */
    public Optional<String> advertised() {
        return process.settings().orElseThrow().value(ADVERTISED);
    }

    /** Whether it still keeps the followers of a leader from catching up. */
    public boolean blocks(int leader) {
        return lasts() && leader == node;
    }

    /** @param from the process with the new address, and those after it */
    private static Optional<WrongAddress> find(NodeLog log, List<KafkaProcess> from, Contacts contacts) {
        KafkaProcess process = from.getFirst();
        int node = log.nodeId().getAsInt();
        Optional<LogTime> corrected = from.stream().filter(later -> differ(process, later)).findFirst()
            .flatMap(KafkaProcess::ready);
        long until = process.ending().map(ending -> ending.at().millis()).orElse(Long.MAX_VALUE);
        boolean stands = from.getLast().ending().isEmpty() && contacts.stillFailsToReplicateFrom(log);
        return contacts.failedReplication(node, process.ready().orElseThrow().millis(), until)
            .filter(calls -> corrected.isPresent() || stands)
            .map(calls -> new WrongAddress(node, process, corrected, calls));
    }

    /**
     * The failed calls of the starts that never finished, if they went to another address of a controller than the one with
     * which the node started afterwards. They are in the order of the starts, by how each ended.
     */
    public static Map<Ending, LogEvent> calledByStarts(NodeLog log) {
        TimeIndex<LogEvent> calls = new TimeIndex<>();
        log.events().stream().filter(event -> event.is(UNREACHABLE))
            .forEach(event -> calls.add(event, event.first().millis(), event.first().millis()));
        Map<Ending, LogEvent> found = new LinkedHashMap<>();
        List<KafkaProcess> unfinished = new ArrayList<>();
        for (KafkaProcess process : log.processes()) {
            if (process.ready().isEmpty()) {
                unfinished.add(process);
                continue;
            }
            for (KafkaProcess start : unfinished) {
                callsElsewhere(start, calls.near(start.first().millis(), start.last().millis()), Optional.of(process))
                    .ifPresent(call -> start.ending().ifPresent(ending -> found.put(ending, call)));
            }
            unfinished.clear();
        }
        return found;
    }

    /** The same, compared with the last process that finished starting. */
    static Optional<LogEvent> changedBy(KafkaProcess process, NodeLog log) {
        return callsElsewhere(process, log.events().stream(), Ends.lastServing(log, process.first().millis()));
    }

    private static Optional<LogEvent> callsElsewhere(KafkaProcess process, Stream<LogEvent> events,
        Optional<KafkaProcess> working) {
        if (!process.startSeen() || process.ready().isPresent()) {
            return Optional.empty();
        }
        List<String> voters = working.flatMap(KafkaProcess::settings)
            .map(settings -> settings.list("controller.quorum.voters")).orElse(List.of());
        return events.filter(event -> event.is(UNREACHABLE))
            .filter(event -> event.first().compareTo(process.first()) >= 0 && event.last().compareTo(process.last()) <= 0)
            .filter(event -> voters.stream().anyMatch(voter -> missed(event, voter))).findFirst();
    }

    /** @param voter such as {@code 1@host:9093}. Java prints an address as {@code host/10.0.0.1:9093} */
    private static boolean missed(LogEvent call, String voter) {
        Matcher parts = VOTER.matcher(voter);
        if (!parts.matches() || !call.field(Field.NODE).equals(Optional.of(parts.group(1)))) {
            return false;
        }
        return call.field(Field.ADDRESS)
            .filter(address -> !address.contains(parts.group(2)) || !address.endsWith(parts.group(3))).isPresent();
    }

    private static boolean differ(KafkaProcess earlier, KafkaProcess later) {
        return !earlier.settings().orElseThrow().value(ADVERTISED).equals(later.settings().orElseThrow().value(ADVERTISED));
    }

    /** From the start with that address until it was corrected. */
    public Interval interval() {
        return new Interval(process.first().millis(), corrected().map(LogTime::millis).orElse(Long.MAX_VALUE));
    }
}
