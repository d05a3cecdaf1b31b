package kraftaudit.audit.answers;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import kraftaudit.audit.English;
import kraftaudit.audit.lineage.BreakWords;
import kraftaudit.audit.watermarks.Leader;
import kraftaudit.audit.watermarks.Leaders;
import kraftaudit.audit.words.Names;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.members.Ids;

/** Who wrote a change of the voters, and what became of it. */
public final class VoterChangeWords {
    private VoterChangeWords() {
    }

    /** Sentences on what the change does, who wrote it, and when. */
    static String written(Reconfiguration change, Transition record) {
        return "The change " + effect(change, record) + ". "
            + (record.leader().isPresent() ? "Controller " + record.leader().getAsInt() : "A leader") + " wrote it"
            + When.text(" at ", record.appended().timestamp()) + " (metadata offset " + record.offset() + ").";
    }

    private static String effect(Reconfiguration change, Transition record) {
        if (change.kind() == Reconfiguration.Kind.TO_DYNAMIC) {
            return "turns the static quorum into a dynamic one";
        }
        String recorded = LastChange.what(record, "updates the details (address or kraft.version range) of ",
            ids -> Names.nodes("controller", ids));
        return recorded.isEmpty() ? what(change) : recorded;
    }

    /** Such as {@code adds 4, removes 3}, where the copies do not hold both the old and the new record. */
    static String what(Reconfiguration change) {
        if (change.kind() == Reconfiguration.Kind.TO_DYNAMIC) {
            return "static to dynamic";
        }
        if (change.before().isEmpty() || change.before().equals(change.after())) {
            return change.voterId().isPresent() ? "updates " + change.voterId().getAsInt()
                : "sets the voters to " + English.list(change.after());
        }
        List<Integer> added = Ids.minus(change.after(), change.before());
        List<Integer> removed = Ids.minus(change.before(), change.after());
        if (added.isEmpty()) {
            return "removes " + English.and(removed);
        }
        return "adds " + English.and(added) + (removed.isEmpty() ? "" : ", removes " + English.and(removed));
    }

    /** Such as {@code lost at offset 41}, for a change that was written. */
    static String outcome(Reconfiguration change, Optional<Break> undoing) {
        return change.outcome().name().toLowerCase(Locale.ROOT) + " at offset " + change.offset().orElseThrow()
            + BreakWords.undone(undoing);
    }

    public static String lost(CaptureHistory history, Transition change) {
        Optional<Leader> next = history.main().flatMap(main -> Leaders.after(history, main, change.appended().epoch()));
        return subject(change) + " was lost: " + next.map(leader -> "it never reached the new leader, controller " + leader.id())
            .orElse("the quorum continued without it") + ".";
    }

    static String subject(Transition change) {
        if (!change.onlyAdded().isEmpty()) {
            return "The change that added " + Names.nodes("controller", change.onlyAdded())
                + (change.onlyAdded().size() == 1 ? " as a voter" : " as voters");
        }
        return change.onlyRemoved().isEmpty() ? "A change of the voters"
            : "The change that removed " + Names.nodes("controller", change.onlyRemoved()) + " from the voters";
    }

    /** A whole sentence about a lost change. The reason is a clause. */
    public static String lostBecause(Transition change, String reason) {
        return subject(change) + " was lost: " + reason + ".";
    }
}
