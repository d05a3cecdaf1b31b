/** The part of a log that a question is about. */
package kraftaudit.audit.facts.period;
