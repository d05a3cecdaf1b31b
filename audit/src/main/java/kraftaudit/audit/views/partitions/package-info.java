/** The output of the command {@code partitions}. */
package kraftaudit.audit.views.partitions;
