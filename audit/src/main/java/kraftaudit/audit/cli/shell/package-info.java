/** The shell around the command line: what people type, completions, the manual page and the progress line. */
package kraftaudit.audit.cli.shell;
