/** The answer of {@code collect --status}: whether each collector works. */
package kraftaudit.audit.views.status;
