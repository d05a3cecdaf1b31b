/** The compliance check of a capture as text, CSV and JSON, for {@code check} and the case folder. */
package kraftaudit.audit.views.check;
