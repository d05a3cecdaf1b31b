/** What DescribeQuorum would have answered. {@link Describe} gives that as a {@link Description}. */
package kraftaudit.replay.quorum.describe;
