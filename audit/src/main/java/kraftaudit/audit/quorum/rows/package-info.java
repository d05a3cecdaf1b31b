/** The rows of the central table and the cluster id check, without the types of the library that are made from them. */
package kraftaudit.audit.quorum.rows;
