/** The words for the answers of {@code replay.quorum}, and the list of voter changes as reports show it. */
package kraftaudit.audit.facts.voters;
