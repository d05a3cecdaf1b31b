/**
 * The lines of the text logs themselves, for the window. {@link kraftaudit.audit.views.loglines.LogLines} reads them from the
 * files
 * when they are asked for, and masks their secrets. No report, table or saved file may contain them.
 */
package kraftaudit.audit.views.loglines;
