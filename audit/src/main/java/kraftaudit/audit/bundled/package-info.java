/** Reads the texts that are packed into the jar. */
package kraftaudit.audit.bundled;
