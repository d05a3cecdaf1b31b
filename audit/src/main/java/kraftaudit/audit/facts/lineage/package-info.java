/** Gives the views the generations of a cluster, and puts the breaks between them into words. */
package kraftaudit.audit.facts.lineage;
