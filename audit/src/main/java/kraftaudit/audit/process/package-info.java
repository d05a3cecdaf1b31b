/** What belongs to the running process and not to a command: its start, its standard output and its progress line. */
package kraftaudit.audit.process;
