package kraftaudit.audit.rules.catalogue;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Transaction;

/** M07: each ProducerIdsRecord that takes effect raises the next producer id. */
final class ProducerIdBlocks {
    private ProducerIdBlocks() {
    }

    static void check(ClusterInput input, Verdict verdict) {
        for (ClusterInput.Own own : input.lineages()) {
            Set<Long> withoutEffect = withoutEffect(own.branch().state());
            Event.ProducerIds last = null;
            for (LogState.Sourced sourced : own.branch().state().events().of(Event.ProducerIds.class)) {
                if (sourced.event() instanceof Event.ProducerIds next && !withoutEffect.contains(next.at().offset())) {
                    if (last != null && own.has(next.at().offset())) {
                        compare(last, next, sourced, verdict);
                    }
                    last = next;
                }
            }
        }
        verdict.otherwise("no log has two ProducerIdsRecords");
    }

    private static void compare(Event.ProducerIds last, Event.ProducerIds next, LogState.Sourced sourced, Verdict verdict) {
        verdict.examined();
        if (next.nextProducerId() <= last.nextProducerId()) {
            verdict.brokenBy(List.of(next.brokerId()), Where.event(sourced),
                "nextProducerId " + next.nextProducerId() + " for broker " + next.brokerId(),
                "more than " + last.nextProducerId() + ", the value at offset " + last.at().offset(),
                "these producer ids were already handed out");
        }
    }

    /** Offsets of records in transactions that did not end. A migration from ZooKeeper that was aborted writes its ids again. */
    private static Set<Long> withoutEffect(LogState state) {
        Set<Long> offsets = new HashSet<>();
        for (Transaction transaction : state.transactions()) {
            if (transaction.outcome() != Transaction.Outcome.ENDED) {
                transaction.held().stream().filter(Event.ProducerIds.class::isInstance)
                    .forEach(event -> offsets.add(event.at().offset()));
            }
        }
        return offsets;
    }
}
