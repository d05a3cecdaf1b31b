package kraftaudit.audit.facts.voters;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.quorum.changes.Effect;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.Transition;
import kraftaudit.replay.quorum.changes.VoterDifference;
import kraftaudit.replay.quorum.watermark.Leader;
import kraftaudit.replay.quorum.watermark.Leaders;

/** Who wrote a change of the voters, and what became of it. */
public final class VoterChangeWords {
    private VoterChangeWords() {
    }

    /** Sentences on what the change does, who wrote it, and when. */
    public static String written(QuorumChange change, Transition record) {
        return "The change " + effect(change, record) + ". "
            + (record.leader().isPresent() ? "Controller " + record.leader().getAsInt() : "A leader") + " wrote it"
            + Times.ifKnown(" at ", record.appended().timestamp()) + " (metadata offset " + record.offset() + ").";
    }

    private static String effect(QuorumChange change, Transition record) {
        if (change.kind() == Effect.Kind.TO_DYNAMIC) {
            return "turns the static quorum into a dynamic one";
        }
        String recorded = what(record, "updates the details (address or kraft.version range) of ",
            ids -> Names.nodes("controller", ids));
        return recorded.isEmpty() ? what(change) : recorded;
    }

    /** Such as {@code adds 4, removes 3}, where the copies do not hold both the old and the new record. */
    public static String what(QuorumChange change) {
        if (change.kind() == Effect.Kind.TO_DYNAMIC) {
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
    public static String outcome(QuorumChange change, Optional<Break> undoing) {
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

    /** What a change of the voters does, in a few words; empty for a record that changes nothing, and for kraft.version. */
    public static String what(Transition transition) {
        return what(transition, "updates ", English::and);
    }

    /**
     * @param updates the words before the voters that stay but change
     * @param names   says what to call some voters
     */
    static String what(Transition transition, String updates, Function<List<Integer>, String> names) {
        if (!(transition.change() instanceof Transition.Voters voters)) {
            return "";
        }
        if (!voters.fixed().isEmpty()) {
            return "static to dynamic";
        }
        return voters.difference().filter(difference -> !voters.formatted() || !difference.isEmpty())
            .map(difference -> what(difference, updates, names)).orElse("");
    }

    private static String what(VoterDifference difference, String updates, Function<List<Integer>, String> names) {
        List<String> parts = new ArrayList<>();
        part(parts, names, "adds ", difference.added());
        part(parts, names, "removes ", difference.removed());
        part(parts, names, "replaces the disk of ", difference.replaced().stream().map(VoterDifference.Change::after).toList());
        List<Voter> updated = new ArrayList<>(difference.endpoints().stream().map(VoterDifference.Change::after).toList());
        difference.ranges().stream().map(VoterDifference.Change::after).filter(voter -> !updated.contains(voter))
            .forEach(updated::add);
        part(parts, names, updates, updated);
        return String.join(", ", parts);
    }

    private static void part(List<String> parts, Function<List<Integer>, String> names, String what, List<Voter> voters) {
        if (!voters.isEmpty()) {
            parts.add(what + names.apply(voters.stream().map(Voter::id).toList()));
        }
    }
}
