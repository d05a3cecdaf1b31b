/** Keeps text from a capture as text in commands, settings and pages. Depends on no other package, so all can use it. */
package kraftaudit.audit.quote;
