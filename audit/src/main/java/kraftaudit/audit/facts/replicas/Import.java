package kraftaudit.audit.facts.replicas;

import java.util.Optional;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.Transaction;
import kraftaudit.replay.state.Origin;

/** The transaction that copied ZooKeeper's metadata into the log. Both offsets are inclusive. */
public record Import(long first, long last) {

    /** Empty if the main branch holds none that was finished. */
    public static Optional<Import> of(CaptureHistory cluster) {
        return cluster.main().stream().flatMap(main -> main.state().transactions().stream())
            .filter(one -> one.outcome() == Transaction.Outcome.ENDED && one.begin().name().orElse("").equals("ZK Migration"))
            .map(one -> new Import(one.begin().at().offset(), one.end().orElseThrow().offset())).findFirst();
    }

    public boolean has(Origin record) {
        return !record.checkpoint() && record.offset() >= first && record.offset() <= last;
    }
}
