/** The values with which the library answers about the quorum, and the moments that it is asked about. */
package kraftaudit.audit.answers;
