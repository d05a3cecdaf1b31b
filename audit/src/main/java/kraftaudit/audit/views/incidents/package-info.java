/** The output of {@code incidents}: which ones are asked for, as text, CSV and JSON. */
package kraftaudit.audit.views.incidents;
