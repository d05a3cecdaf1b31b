package kraftaudit.audit.compliance;

import kraftaudit.audit.quorum.Extent;

/** The result of a control for a part of the history. It is the same whichever period is asked for. */
record Ruling(Extent extent, Judgement judgement) {
}
