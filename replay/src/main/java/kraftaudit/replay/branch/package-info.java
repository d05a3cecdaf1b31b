/**
 * Sorts the copies into clusters, and compares those of one cluster. As long as they agree, they form one branch, and where they
 * differ, the branches part. {@link kraftaudit.replay.branch.BranchFinder} decides that.
 */
package kraftaudit.replay.branch;
