package kraftaudit.audit.facts.voters;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.quorum.changes.VoterDifference;

/** Says what a voters record changed. */
public final class DifferenceWords {
    private DifferenceWords() {
    }

    /** Such as {@code adds 3, replaces the directory of 2 (A by B)}. */
    public static String text(VoterDifference change) {
        List<String> parts = new ArrayList<>();
        if (!change.added().isEmpty()) {
            parts.add("adds " + ids(change.added()));
        }
        if (!change.removed().isEmpty()) {
            parts.add("removes " + ids(change.removed()));
        }
        change.replaced().forEach(one -> parts.add("replaces the directory of " + one.after().id() + " (" + one.before()
            .directoryId() + " by "
            + one.after().directoryId() + ")"));
        change.endpoints().forEach(one -> parts.add("endpoint change of voter " + one.after().id() + " from "
            + endpoints(one.before()) + " to "
            + endpoints(one.after())));
        change.ranges().forEach(one -> parts.add("changes the kraft.version range of " + one.after().id() + " from "
            + one.before().kraftVersion() + " to " + one.after().kraftVersion()));
        return parts.isEmpty() ? "the same set again" : String.join(", ", parts);
    }

    private static String ids(List<Voter> voters) {
        return voters.stream().map(voter -> Integer.toString(voter.id())).collect(Collectors.joining(" and "));
    }

    private static String endpoints(Voter voter) {
        return voter.endpoints().isEmpty() ? "no endpoint"
            : voter.endpoints().stream().map(Object::toString).collect(Collectors.joining(" "));
    }
}
