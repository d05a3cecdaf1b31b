/** The central table as text, CSV and JSON, for {@code voters --table} and the case folder. */
package kraftaudit.audit.views.voters;
