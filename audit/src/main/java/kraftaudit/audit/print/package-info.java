/** Pages, cells, JSON, times and names. Text from a capture stays text in all of them. */
package kraftaudit.audit.print;
