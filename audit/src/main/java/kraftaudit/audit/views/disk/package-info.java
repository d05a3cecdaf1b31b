/** The output of {@code disk}. */
package kraftaudit.audit.views.disk;
