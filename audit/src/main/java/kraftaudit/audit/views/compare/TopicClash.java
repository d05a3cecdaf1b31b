package kraftaudit.audit.views.compare;

import kraftaudit.audit.answers.BranchName;
import kraftaudit.reader.event.RecordAt;

/**
 * A topic that two branches created under one name with two ids: whichever branch is given up, brokers may hold data under its
 * topic id, which the other branch does not know.
 *
 * @param name topic name as in the records
 * @param one  where the first branch created it
 * @param other where the second branch created it
 */
public record TopicClash(String name, Created one, Created other) {
    /** One TopicRecord. */
    public record Created(BranchName branch, String copy, RecordAt at, String topicId) {
    }
}
