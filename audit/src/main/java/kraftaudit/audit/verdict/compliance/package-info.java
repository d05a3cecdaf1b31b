/** The compliance check: a result for each control, and one verdict. Begin with {@link ComplianceCheck}. */
package kraftaudit.audit.verdict.compliance;
