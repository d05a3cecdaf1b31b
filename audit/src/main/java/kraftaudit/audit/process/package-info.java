/** What belongs to the running process and not to a command: its start, resources, standard output and progress line. */
package kraftaudit.audit.process;
