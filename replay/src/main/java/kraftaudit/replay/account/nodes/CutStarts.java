package kraftaudit.replay.account.nodes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog;

/**
 * Starts of a node in a row, which something outside Kafka ended after about the same time. A probe or a time limit does that,
 * in whatever phase the start is by then.
 *
 * @param ended at least two, in their order
 */
public record CutStarts(List<KafkaProcess> ended) implements Missing {
    /** A start can log nothing for this long, so it may have lived that much longer than its log shows. */
    private static final long QUIET_MS = 5_000;

    public CutStarts {
        ended = List.copyOf(ended);
    }

    /** Empty if a later start has finished, failed by itself, or outlived the limit. */
    public static Optional<CutStarts> of(NodeLog log) {
        List<KafkaProcess> all = new ArrayList<>(log.processes());
        Optional<KafkaProcess> underWay = log.current().filter(process -> process.ending().isEmpty());
        underWay.ifPresent(all::remove);
        return among(all).filter(found -> log.continuedIn().isEmpty() && underWay.stream()
            .allMatch(process -> process.startup().isPresent() && lived(process) <= 2 * found.longest() + QUIET_MS));
    }

    /** The last of some processes that have all ended. */
    static Optional<CutStarts> among(List<KafkaProcess> all) {
        int first = all.size();
        while (first > 0 && isCutLike(all.get(first - 1), all.getLast())) {
            first--;
        }
        List<KafkaProcess> ended = all.subList(first, all.size());
        return ended.size() < 2 ? Optional.empty() : Optional.of(new CutStarts(ended));
    }

    private static boolean isCutLike(KafkaProcess process, KafkaProcess latest) {
        long shorter = Math.min(lived(process), lived(latest));
        return process.startup().isPresent() && process.ending().filter(CutStarts::mayBeFromOutside).isPresent()
            && Math.max(lived(process), lived(latest)) <= shorter + Math.max(shorter, QUIET_MS);
    }

    /** A start that fails shuts down too, and a filter can have removed its error. Only a signal shows that it was told to. */
    private static boolean mayBeFromOutside(Ending ending) {
        return !ending.isFailure() && (!ending.isLogged() || ending.stated().isPresent());
    }

    private static long lived(KafkaProcess process) {
        return process.last().millis() - process.first().millis();
    }

    /** For how many milliseconds the longest of them logged. */
    public long longest() {
        return ended.stream().mapToLong(CutStarts::lived).max().orElseThrow();
    }

    /** @param ending that of a process of the same node */
    public boolean include(Ending ending) {
        return !ending.isFailure() && ending.at().compareTo(ended.getFirst().ending().orElseThrow().at()) >= 0
            && ending.at().compareTo(latest().ending().orElseThrow().at()) <= 0;
    }

    public KafkaProcess latest() {
        return ended.getLast();
    }

    @Override
    public LogTime since() {
        return ended.getFirst().first();
    }

    @Override
    public Blame blame(int node) {
        return new Blame(CauseKind.of(latest().ending().orElseThrow()), List.of(node));
    }
}
