package kraftaudit.audit.verdict.compliance;

import kraftaudit.audit.verdict.table.Extent;

/**
 * The result of a control for a part of the history. It is the same whichever period is asked for.
 *
 * @param lacksOnlyWitness whether the files show no fault there, and merely cannot rule one out. Other reasons come first
 */
record Ruling(Extent extent, Judgement judgement, boolean lacksOnlyWitness) {
}
