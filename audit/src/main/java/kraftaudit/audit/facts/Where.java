package kraftaudit.audit.facts;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.event.Place;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.quorum.evidence.Registrations;

/**
 * Where a finding shows. Components that do not apply are empty.
 *
 * @param copy      name of the copy; empty if there is none or more than one
 * @param offset    log offset
 * @param epoch     leader epoch
 * @param timestamp milliseconds since 1970 as written; -1 means none
 * @param place     file and bytes
 * @param byPlace   whether only the bytes lead there, because the offset is from a header that may be wrong or belongs to
 *                  several batches
 */
public record Where(String copy, OptionalLong offset, OptionalInt epoch, OptionalLong timestamp, Optional<Place> place,
    boolean byPlace) {
    /** The capture as a whole. */
    public static Where nowhere() {
        return copy("");
    }

    /** A copy as a whole. */
    public static Where copy(String name) {
        return new Where(name, OptionalLong.empty(), OptionalInt.empty(), OptionalLong.empty(), Optional.empty(), false);
    }

    /** A record of the log. */
    public static Where record(String copy, RecordAt at) {
        return new Where(copy, OptionalLong.of(at.offset()), OptionalInt.of(at.epoch()), OptionalLong.of(at.timestamp()),
            Optional.of(at.place()), false);
    }

    /** A record of the log. */
    public static Where event(LogState.Sourced sourced) {
        return record(sourced.copy(), sourced.event().at());
    }

    /** A record of a checkpoint. Its offset is not a log offset and is left out. */
    public static Where inCheckpoint(String copy, RecordAt at) {
        return new Where(copy, OptionalLong.empty(), OptionalInt.of(at.epoch()), OptionalLong.of(at.timestamp()),
            Optional.of(at.place()), false);
    }

    /** The record of a registration. */
    public static Where of(Registrations.Registration node) {
        return node.logged() ? record(node.copy(), node.at()) : inCheckpoint(node.copy(), node.at());
    }

    /** Where a step begins. */
    public static Where cause(Cause cause) {
        return new Where(cause.copy(), OptionalLong.of(cause.offset()), cause.epoch() < 0 ? OptionalInt.empty()
            : OptionalInt.of(cause.epoch()),
            OptionalLong.of(cause.timestamp()), Optional.of(cause.place()), false);
    }

    /** A file as a whole. */
    public static Where file(String copy, CapturedFile file) {
        return place(copy, new Place(file.name(), 0, 0));
    }

    /** A range of bytes. */
    public static Where place(String copy, Place place) {
        return new Where(copy, OptionalLong.empty(), OptionalInt.empty(), OptionalLong.empty(), Optional.of(place), false);
    }

    /** This place, at a log offset. */
    public Where atOffset(long at) {
        return new Where(copy, OptionalLong.of(at), epoch, timestamp, place, byPlace);
    }

    /** This place, in an epoch. */
    public Where inEpoch(int in) {
        return new Where(copy, offset, OptionalInt.of(in), timestamp, place, byPlace);
    }

    /** This place, which can be found by file and position but not by offset. */
    public Where foundByPlace() {
        return new Where(copy, offset, epoch, timestamp, place, true);
    }

    /** Whether a finding here can explain one elsewhere: not on another copy, and not one that comes before it in the log. */
    public boolean mayExplain(Where other) {
        boolean oneCopy = copy.equals(other.copy) || copy.isEmpty() || other.copy.isEmpty();
        Optional<Place> from = place.filter(in -> in.file().endsWith(".log"));
        Optional<Place> to = other.place.filter(in -> in.file().endsWith(".log"));
        boolean before = from.isEmpty() || to.isEmpty() || from.get().file().compareTo(to.get().file()) < 0
            || from.get().file().equals(to.get().file()) && from.get().position() <= to.get().position();
        return oneCopy && before;
    }
}
