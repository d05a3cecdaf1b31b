package kraftaudit.audit.verdict.table;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.facts.voters.Standing;
import kraftaudit.audit.verdict.table.QuorumRow.Place;
import kraftaudit.replay.lineage.Break;

/**
 * Cuts the rows of the main branch to a period, so that every moment of the period is in a row:
 * <ol>
 * <li>The high watermarks of the bounds select the rows. Where records are missing, the times of the rows narrow that down.
 * While a change waits for its majority, the row before it goes on.
 * <li>The first and the last row are cut to the bounds.
 * <li>A part of the period before or after all rows gets a row of its own.
 * </ol>
 */
final class PeriodRows {
    private final List<QuorumRow> rows;
    private final AskedPeriod period;
    private final Extents log;
    private final Extent extent;
    /** The high watermarks up to this one are before the period, as the log that was restored from them shows. */
    private final Optional<Long> commonPast;

    PeriodRows(List<QuorumRow> rows, AskedPeriod period, Extents log, Optional<Break.Fork> restoredTo) {
        this.rows = rows;
        this.period = period;
        this.log = log;
        Extent asked = period.extent();
        long first = belongsToDeletedRecord(asked.first()) ? asked.first() + 1 : asked.first();
        extent = new Extent(first, Math.max(first, asked.last()), asked.time());
        commonPast = restoredTo.filter(fork -> fork.offset() > 0 && fork.keptTime() < asked.time().first())
            .map(Break.Fork::offset);
    }

    /** A period that begins with the first copied record does not ask about the record before it. */
    private boolean belongsToDeletedRecord(long highWatermark) {
        return highWatermark > 0 && log.holds(highWatermark) && !log.holds(highWatermark - 1)
            && rows.stream().noneMatch(row -> row.holds(highWatermark) && row.showsVotersAndLevel());
    }

    List<QuorumRow> all() throws IOException {
        QuorumRow oldest = rows.getFirst();
        QuorumRow newest = rows.getLast();
        if (oldest.place() == Place.NO_LOG) {
            return List.of(wholePeriod(Place.NO_LOG));
        }
        List<QuorumRow> chosen = new ArrayList<>();
        boolean beginsEarlier = period.firstTime().orElse(extent.time().last()) < Extents.startOfSecond(oldest.from());
        if (oldest.place() == Place.IN_LOG && beginsEarlier) {
            chosen.add(wholePeriod(Place.BEFORE_CLUSTER).endingAt(endingInPeriod(oldest.from())));
        }
        for (int i = 0; i < rows.size(); i++) {
            QuorumRow row = rows.get(i);
            boolean isHeldBack = i + 1 < rows.size() && lastsIntoPeriod(row, rows.get(i + 1));
            boolean wasWaiting = waitsAtBeginning(row) && row.last().orElseThrow() < extent.first();
            if (isHeldBack || (isWrittenInPeriod(row) || wasWaiting) && !takesEffectLater(row)) {
                chosen.add(cut(row));
            }
        }
        if (chosen.isEmpty() || period.until().or(period::since).filter(bound -> isAfter(bound, newest)).isPresent()) {
            chosen.add(wholePeriod(Place.AFTER_LOG).beginningAt(beginningInPeriod(newest.until())));
        }
        return chosen;
    }

    private boolean isWrittenInPeriod(QuorumRow row) {
        return Extent.of(row).overlaps(extent) && (log.holds(row.last().orElseThrow() - 1) || isInTime(row));
    }

    private boolean waitsAtBeginning(QuorumRow row) {
        return period.firstTime().stream().anyMatch(row::waitsAt);
    }

    /** A change that is still stalled keeps its row, because that decides the verdict. */
    private boolean takesEffectLater(QuorumRow row) {
        return row.standing() != Standing.STALLED && period.lastTime().stream().anyMatch(row::waitsAt);
    }

    /** Whether the period begins while the change after a row waits for its majority. */
    private boolean lastsIntoPeriod(QuorumRow row, QuorumRow next) {
        return period.firstTime().stream()
            .anyMatch(first -> next.waitsAt(first) && row.from() <= first && first < row.until());
    }

    /** A side of the period that has no time leaves that side of the row without one. */
    private QuorumRow wholePeriod(Place place) {
        QuorumRow undated = QuorumRow.outsideLog(place);
        QuorumRow begun = period.firstTime().isPresent() ? undated.beginningAt(period.firstTime().getAsLong()) : undated;
        return period.endTime().isPresent() ? begun.endingAt(period.endTime().getAsLong()) : begun;
    }

    private static boolean isAfter(AskedPeriod.Bound bound, QuorumRow newest) {
        return bound.time().isPresent() ? bound.time().getAsLong() > Extents.endOfSecond(newest.until())
            : bound.highWatermark() > newest.last().orElseThrow();
    }

    private boolean isInTime(QuorumRow row) {
        return Extents.startOfSecond(row.from()) <= extent.time().last()
            && (row.until() < 0 || row.until() >= extent.time().first());
    }

    private long beginningInPeriod(long time) {
        return Math.max(period.firstTime().orElse(time), time);
    }

    private long endingInPeriod(long time) {
        return Math.min(period.endTime().orElse(time), time);
    }

    /** A bound that was given as a high watermark has the time of the record below it. */
    private QuorumRow cut(QuorumRow row) throws IOException {
        long last = Math.min(row.last().orElseThrow(), extent.last());
        long first = waitsAtBeginning(row) ? row.first().orElseThrow()
            : Math.min(last, Math.max(row.first().orElseThrow(), extent.first()));
        if (row.place() == Place.BEFORE_LOG && commonPast.orElse(last) < last) {
            first = Math.max(first, commonPast.orElseThrow() + 1);
        }
        long begins = beginningInPeriod(row.standing() == Standing.STALLED ? endingInPeriod(row.from()) : row.from());
        long ends = endingInPeriod(row.until());
        if (period.firstTime().isEmpty() && first > row.first().orElseThrow() && row.place() == Place.IN_LOG) {
            begins = Math.max(begins, log.timeOf(first - 1));
        }
        if (period.lastTime().isEmpty() && last < row.last().orElseThrow() && row.place() == Place.IN_LOG) {
            ends = Math.max(begins, log.timeOf(last - 1));
        }
        return row.during(begins, ends).covering(first, last);
    }
}
