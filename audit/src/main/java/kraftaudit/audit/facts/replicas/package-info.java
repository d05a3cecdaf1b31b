/** Holds partition folders against the metadata: what a start does to each, which replica is best, and what is lost. */
package kraftaudit.audit.facts.replicas;
