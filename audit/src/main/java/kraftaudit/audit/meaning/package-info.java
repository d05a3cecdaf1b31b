/** What the findings of each rule mean for the diagnoses and the compliance check. {@code RuleId} has one row for each rule. */
package kraftaudit.audit.meaning;
