/** Words for the typed history of a cluster: changes, causes, incidents and coverage. Every output uses the same ones. */
package kraftaudit.audit.facts.words;
