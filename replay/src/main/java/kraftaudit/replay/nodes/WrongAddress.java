package kraftaudit.replay.nodes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.replay.cluster.FailedCalls;
import kraftaudit.replay.cluster.KafkaProcess;
import kraftaudit.replay.cluster.LogTime;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.cluster.TextLogs;

/**
 * A process that started with another address in its settings than the one before it, and whose connections then failed.
 *
 * @param key       the setting that had changed
 * @param corrected when a process with yet another value had started; empty if none has
 */
public record WrongAddress(int node, String key, KafkaProcess process, Optional<LogTime> corrected, FailedCalls calls) {
    public static final String ADVERTISED = "advertised.listeners";
    private static final List<String> OF_CONTROLLERS = List.of("controller.quorum.voters", "controller.quorum.bootstrap.servers");

    /** Those of all nodes whose time zone is known. */
    public static List<WrongAddress> of(TextLogs logs) {
        Contacts contacts = new Contacts(logs);
        List<WrongAddress> found = new ArrayList<>();
        for (NodeLog log : logs.nodes()) {
            List<KafkaProcess> all = log.processes().stream().filter(process -> process.settings().isPresent()).toList();
            for (int i = 1; i < all.size() && log.nodeId().isPresent() && log.last().utc().isPresent(); i++) {
                find(log, all.get(i - 1), all.subList(i, all.size()), contacts).ifPresent(found::add);
            }
        }
        return found;
    }

    private static Optional<WrongAddress> find(NodeLog log, KafkaProcess before, List<KafkaProcess> from, Contacts contacts) {
        KafkaProcess process = from.get(0);
        int node = log.nodeId().getAsInt();
        List<String> suspects = process.ready().isPresent() ? List.of(ADVERTISED) : OF_CONTROLLERS;
        Optional<String> key = suspects.stream().filter(name -> before.ready().isPresent() && differ(before, process, name))
            .findFirst();
        if (key.isEmpty()) {
            return Optional.empty();
        }
        Optional<LogTime> corrected = from.stream().filter(later -> differ(process, later, key.get()))
            .flatMap(later -> later.ready().stream()).findFirst();
        long until = process.ending().map(ending -> ending.at().millis()).orElse(Long.MAX_VALUE);
        Optional<FailedCalls> calls = process.ready().isPresent()
            ? contacts.failedReplication(node, process.ready().get().millis(), until)
            : log.failedCalls().stream().filter(failed -> failed.first().compareTo(process.first()) > 0)
                .filter(failed -> failed.first().millis() < until && corrected.isPresent()).findFirst();
        boolean settled = corrected.isPresent() || process.ending().isEmpty()
            && calls.filter(failed -> log.last().millis() - failed.last().millis() < Unanswered.RETRY_MS).isPresent();
        return calls.filter(any -> settled).map(failed -> new WrongAddress(node, key.get(), process, corrected, failed));
    }

    private static boolean differ(KafkaProcess earlier, KafkaProcess later, String key) {
        return !earlier.settings().orElseThrow().value(key).equals(later.settings().orElseThrow().value(key));
    }
}
