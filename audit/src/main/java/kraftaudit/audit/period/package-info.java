/** Accounts for the period of a case folder: what the copies cover, and what changed across each gap. */
package kraftaudit.audit.period;
