/**
 * What to do about a finding: its urgency, its root cause and its actions. The shell code for those actions is in the
 * resources of this package.
 */
package kraftaudit.audit.remedy;
