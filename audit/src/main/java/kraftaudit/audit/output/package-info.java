/** Writes folders, whole or not at all. */
package kraftaudit.audit.output;
