package kraftaudit.audit.analysis;

/** How urgent a diagnosis is, the most urgent first. */
public enum Urgency {
    /** Something can still be saved, but only if people act before the next start or election. */
    ACT_NOW,
    /** Messages or changes are known to be lost. */
    LOST,
    /** Something does not work at the end of the capture, or will not start. */
    DOWN,
    /** It works, but something is wrong and needs attention. */
    AT_RISK,
    /** It went wrong, and is over. */
    OVER,
    /** The files cannot tell whether it is trouble. */
    UNCERTAIN;

    /** The name as text reports show it, such as {@code ACT NOW}. */
    public String label() {
        return name().replace('_', ' ');
    }

    /** Whether it asks for action, unlike what is over or uncertain. */
    public boolean isPressing() {
        return compareTo(OVER) < 0;
    }
}
