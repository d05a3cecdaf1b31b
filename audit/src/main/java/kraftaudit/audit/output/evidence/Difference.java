package kraftaudit.audit.output.evidence;

/**
 * One way in which a case folder or its evidence is not what the manifest says.
 *
 * @param name   of the file, in the case folder or as in its reports
 * @param detail a clause without a full stop; may be empty
 */
public record Difference(Part part, Change change, String name, String detail) {
    /** Where the file belongs. */
    public enum Part { CASE_FOLDER, EVIDENCE }

    /** What happened to it. */
    public enum Change { CHANGED, REMOVED, ADDED, UNREADABLE }
}
