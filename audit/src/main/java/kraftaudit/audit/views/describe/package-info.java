/** The command {@code describe}: what DescribeQuorum would have answered. */
package kraftaudit.audit.views.describe;
