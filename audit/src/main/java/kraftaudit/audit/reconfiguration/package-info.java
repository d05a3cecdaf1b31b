/** The one list of voter changes, from the metadata log and the text logs. {@link Reconfigurations} is its door. */
package kraftaudit.audit.reconfiguration;
