/** The central table: the committed voters and the cluster id check for every stretch of high watermarks and time. */
package kraftaudit.audit.verdict.table;
