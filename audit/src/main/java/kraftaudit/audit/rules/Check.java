package kraftaudit.audit.rules;

import kraftaudit.audit.facts.CaptureInput;

/**
 * The function of a rule. It looks at its input and tells a {@link Verdict} what it saw. The same input gives the same
 * verdict.
 */
public sealed interface Check {
    /** A rule about one cluster. */
    @FunctionalInterface
    non-sealed interface OnCluster extends Check {
        /** Looks at one cluster. */
        void check(ClusterInput input, Verdict verdict);
    }

    /** A rule about everything in the capture. */
    @FunctionalInterface
    non-sealed interface OnCapture extends Check {
        /** Looks at the whole capture. */
        void check(CaptureInput input, Verdict verdict);
    }
}
