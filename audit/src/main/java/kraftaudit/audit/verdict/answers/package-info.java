/** What the first screen of {@code audit} says about each cluster. The report and the window show the same values. */
package kraftaudit.audit.verdict.answers;
