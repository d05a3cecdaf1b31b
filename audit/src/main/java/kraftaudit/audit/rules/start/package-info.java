/** What happens when the copied nodes start, or start on a newer release: the problems, each with its fix. */
package kraftaudit.audit.rules.start;
