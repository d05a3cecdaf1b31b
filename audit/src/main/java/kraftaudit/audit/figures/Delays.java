package kraftaudit.audit.figures;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.audit.quorum.QuorumTable;
import kraftaudit.audit.timing.TookEffect;
import kraftaudit.audit.watermarks.Stall;
import kraftaudit.audit.watermarks.Stalls;

/** Finds the voter changes of the main branch that had to wait for a majority. */
public final class Delays {
    private final QuorumTable table;
    private final List<Stall> stalls;

    public Delays(QuorumTable table) {
        this.table = table;
        stalls = Stalls.of(table.cluster().cluster());
    }

    public List<Delay> all() {
        return table.changes().stream().flatMap(change -> of(change).stream()).toList();
    }

    public Optional<Delay> of(Reconfiguration change) {
        if (change.offset().isEmpty() || change.timestamp().isEmpty() || change.outcome() == Reconfiguration.Outcome.LOST) {
            return Optional.empty();
        }
        long offset = change.offset().getAsLong();
        Optional<Stall> stall = stalls.stream().filter(one -> one.isOf(offset, change.epoch().orElse(-1))).findFirst();
        boolean isOnMain = table.cluster().cluster().main().orElseThrow().held().epochAt(offset).equals(change.epoch());
        Optional<TookEffect> effect = isOnMain ? table.delayOf(change) : Optional.empty();
        if (effect.isEmpty() && stall.filter(its -> its.nextElection().isEmpty()).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Delay(offset, change.timestamp().getAsLong(),
            effect.map(TookEffect::from).orElse(OptionalLong.empty()), stall,
            effect.map(its -> late(change, its)).orElse(List.of())));
    }

    /** The new voters that first logged the record while it was taking effect. */
    private List<Delay.Late> late(Reconfiguration change, TookEffect effect) {
        List<Delay.Late> late = new ArrayList<>();
        for (int node : change.after()) {
            table.cluster().analysis().textLogs().ofNode(node).stream().flatMap(log -> log.raftLines().stream())
                .filter(line -> line.time().utc().isPresent() && line.showsVoters(change.offset().orElseThrow(), change.after()))
                .findFirst()
                .map(line -> new Delay.Late(node, line.time().millis(), line.line()))
                .filter(first -> !effect.beginsAfter(first.time()) && first.time() <= effect.until().orElse(-1))
                .ifPresent(late::add);
        }
        return late;
    }
}
