/** What the commands {@code logs} and {@code explain} print about text logs. */
package kraftaudit.audit.views.logs;
