package kraftaudit.replay.copy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.copy.LogState.Sourced;

/**
 * Decides where each record of a log takes effect. That is at its own offset, unless it is a metadata record in a transaction
 * (KIP-868). Such a record takes effect at the EndTransaction, or never.
 */
final class MetadataTransactions {
    private final List<Effective> effective = new ArrayList<>();
    private final List<Transaction> transactions = new ArrayList<>();
    private final List<Sourced> heldBack = new ArrayList<>();
    private Optional<Event.BeginTransaction> open = Optional.empty();

    /** @param at the record itself, or the end of its transaction */
    record Effective(Sourced record, Sourced at) {

        long offset() {
            return at.event().at().offset();
        }
    }

    MetadataTransactions(LogEvents events, List<EpochRange> gaps) {
        int nextGap = 0;
        for (Sourced record : events) {
            // The records in a gap may have ended or aborted the open transaction.
            while (nextGap < gaps.size() && gaps.get(nextGap).baseOffset() <= record.event().at().offset()) {
                discard(Transaction.Outcome.CUT_BY_UNKNOWN);
                nextGap++;
            }
            handle(record);
        }
        discard(nextGap < gaps.size() ? Transaction.Outcome.CUT_BY_UNKNOWN : Transaction.Outcome.OPEN_AT_LOG_END);
    }

    /** The records that take effect, by the offset at which they do. Overlapping segments can have them in another order. */
    List<Effective> effectiveRecords() {
        return effective.stream().sorted(Comparator.comparingLong(Effective::offset)).toList();
    }

    /** Every transaction with its outcome, in the order of the log. */
    List<Transaction> all() {
        return List.copyOf(transactions);
    }

    private void handle(Sourced record) {
        Event event = record.event();
        switch (event) {
            case Event.BeginTransaction begin -> {
                discard(Transaction.Outcome.BEGUN_AGAIN);
                open = Optional.of(begin);
            }
            // A transaction holds back neither control records, nor the doubt that an undecodable record causes.
            case Event.Control _, Event.Undecodable _ -> effective.add(new Effective(record, record));
            case Event _ when open.isEmpty() -> effective.add(new Effective(record, record));
            case Event.EndTransaction _ -> {
                heldBack.forEach(held -> effective.add(new Effective(held, record)));
                close(Optional.of(event.at()), Transaction.Outcome.ENDED);
            }
            case Event.AbortTransaction _ -> close(Optional.of(event.at()), Transaction.Outcome.ABORTED);
            case Event.OfCluster _, Event.OfBroker _, Event.OfController _, Event.Unusable _ -> heldBack.add(record);
        }
    }

    private void discard(Transaction.Outcome reason) {
        if (open.isPresent()) {
            close(Optional.empty(), reason);
        }
    }

    private void close(Optional<RecordAt> end, Transaction.Outcome outcome) {
        transactions.add(new Transaction(open.orElseThrow(), end, outcome, heldBack.stream().map(Sourced::event).toList()));
        heldBack.clear();
        open = Optional.empty();
    }
}
