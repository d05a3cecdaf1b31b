package kraftaudit.replay.copy;

import java.util.List;
import java.util.Optional;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;

/**
 * A metadata transaction (KIP-868).
 *
 * @param begin   its BeginTransaction
 * @param end     the EndTransaction or AbortTransaction; empty while open
 * @param outcome how it ended
 * @param held    audited records in the transaction, which take effect at the end record or never
 */
public record Transaction(Event.BeginTransaction begin, Optional<RecordAt> end, Outcome outcome, List<Event> held) {
    /** How a transaction ended. */
    public enum Outcome { ENDED, ABORTED, OPEN_AT_LOG_END, CUT_BY_UNKNOWN, BEGUN_AGAIN }
}
