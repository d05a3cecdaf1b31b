/**
 * Applies rules to the history of a capture.
 *
 * <p>{@link kraftaudit.audit.rules.Audit#audit} applies the table of {@link kraftaudit.audit.rules.catalogue.Rules} to the
 * clusters of a
 * capture. A rule is a row in a table of its family, and a small function there or in a file beside it. To add one, write the
 * row, the function, and a page {@code rules/pages/ID.md} among the resources.
 *
 * <p>A function looks at a {@link kraftaudit.audit.rules.ClusterInput} (or, for rules about several clusters, a
 * {@link kraftaudit.audit.facts.CaptureInput}) and tells a {@link kraftaudit.audit.rules.Verdict} what it saw. A finding is data,
 * and its
 * sentence is made when it is printed. One fault gives one finding: what another rule already reports is "not applicable"
 * with that rule's id, and what is inside damage is "undecided".
 */
package kraftaudit.audit.rules;
