/** How far each copy of the metadata log reaches, and which one is the best to recover from. */
package kraftaudit.audit.facts.copies;
