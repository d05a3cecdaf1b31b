/** The nodes of a cluster with their roles and states, as both the rules and the plan need them. */
package kraftaudit.audit.facts.nodes;
