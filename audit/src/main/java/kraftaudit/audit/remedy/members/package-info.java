/**
 * Reads the members of a quorum from a capture, and puts what {@code replay.plan.members} derives from them into words and
 * commands.
 * All advice about who votes comes from here.
 */
package kraftaudit.audit.remedy.members;
