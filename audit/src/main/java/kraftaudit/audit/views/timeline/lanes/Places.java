package kraftaudit.audit.views.timeline.lanes;

import kraftaudit.audit.facts.Locator;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.event.Place;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.proof.Evidence;

/** Locators for the places that replay names. */
final class Places {
    private Places() {
    }

    /** The name of a file without its folders. It is interned because a million records can share it. */
    static String baseName(String name) {
        return name.substring(name.lastIndexOf('/') + 1).intern();
    }

    static Locator locator(String copy, long offset, Place place) {
        return new Locator(copy, offset, baseName(place.file()), place.position());
    }

    static Locator locator(LogState.Sourced sourced) {
        return locator(sourced.copy(), sourced.event().at().offset(), sourced.event().at().place());
    }

    static Locator locator(Evidence evidence) {
        return locator(evidence.copy(), evidence.offset().orElse(-1), evidence.place());
    }

    /** A checkpoint is found by its file alone: its offset is an offset of the log, not of the file. */
    static Locator locator(Cause cause) {
        return locator(cause.copy(), cause.kind() == Cause.Kind.RECORD ? cause.offset() : -1, cause.place());
    }

    static Locator file(String copy, CapturedFile file) {
        return new Locator(copy, -1, baseName(file.name()), 0);
    }
}
