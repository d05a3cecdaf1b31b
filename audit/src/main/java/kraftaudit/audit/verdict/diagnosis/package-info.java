/**
 * The one place that decides what matters and what to do. It groups findings by root cause, ranks them, orders their actions into
 * one
 * plan, and says what was examined.
 */
package kraftaudit.audit.verdict.diagnosis;
