package kraftaudit.audit.verdict.answers;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import kraftaudit.audit.facts.copies.BeyondCopies;
import kraftaudit.audit.facts.copies.Recovery;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.members.KeptInstead;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.branch.MinorityLeader;
import kraftaudit.replay.branch.Series;

/**
 * Which copy to start from if the quorum has to be brought back.
 *
 * @param copy name of the copy; empty if none holds anything
 */
public record RecoverFrom(Optional<String> copy, String reason) implements Answer {
    /** Up to this many copies are named one by one; of more, only the number is shown. */
    private static final int NAMED = 4;

    /** A history that a plan gives up points to the other. {@code names} says what to call some nodes. */
    public static RecoverFrom of(CaptureHistory history, Recovery recovery, Optional<KeptInstead> instead,
            Function<List<Integer>, String> names) {
        if (instead.isPresent()) {
            return new RecoverFrom(instead.get().copy(), switch (instead.get().reason()) {
                case NO_DEFAULT -> "there is no default, because each side has its own messages; choose one with --from";
                case NEW -> "it has the new history, which began when controllers were formatted again; the old one has no "
                    + "messages";
                case BEFORE_FORMAT -> "it has the old history; do NOT recover from the new one, which began when the quorum was "
                    + "formatted again";
                case OWN -> "it has the history that a plan keeps; do NOT recover from the other history, which began separately";
            });
        }
        if (recovery.best().isEmpty()) {
            return new RecoverFrom(Optional.empty(), "no copy holds a record or a checkpoint");
        }
        Recovery.Ranked best = recovery.best().get();
        List<String> others = new ArrayList<>();
        lacking(recovery, best, history).filter(any -> recovery.advantage().isEmpty()).ifPresent(others::add);
        recovery.badCheckpoints().stream().filter(copy -> !copy.equals(best.copy()) && history.series().isCurrent(copy))
            .limit(NAMED).forEach(copy -> others.add(copy + " has a bad checkpoint"));
        List<String> reasons = new ArrayList<>();
        signsOfMore(history, recovery, names).forEach(sign -> reasons.add("NOT YET: " + sign));
        reasons.addAll(reasons(history, recovery, names, others));
        return new RecoverFrom(Optional.of(best.copy()), String.join("; ", reasons));
    }

    /** Clauses on why there may be records that the best copy lacks. */
    static List<String> signsOfMore(CaptureHistory history, Recovery recovery, Function<List<Integer>, String> names) {
        Recovery.Ranked best = recovery.best().orElseThrow();
        List<String> signs = new ArrayList<>();
        List<String> unread = history.series().current().stream().filter(copy -> !copy.scan().readWholeLog())
            .map(copy -> copy.id().name()).sorted().toList();
        if (!unread.isEmpty()) {
            signs.add("the " + (unread.size() == 1 ? "log of " + unread.get(0) + " was"
                : "logs of " + English.and(unread) + " were") + " not read, and may hold more");
        }
        // The other voters can have elected another leader, and gone on without what this one wrote.
        history.copy(best.copy()).flatMap(copy -> MinorityLeader.last(copy.state()))
            .ifPresent(leader -> signs.add("the last leader in this log had the votes of only " + leader.granted() + " of the "
                + leader.inForce().value().orElseThrow().ids().size() + " voters, and the others may have continued without it"));
        BeyondCopies.of(history, recovery, names).ifPresent(signs::add);
        history.series().current().stream().filter(copy -> copy.held().firstBreak().isPresent()
            && copy.held().lastEpoch().orElse(-1) > best.lastEpoch()).findFirst().ifPresent(copy ->
            signs.add(copy.id().name() + " has a later epoch after a break in its log"));
        return signs;
    }

    /** Clauses on what speaks for and against the best copy, around those about the other copies. */
    static List<String> reasons(CaptureHistory history, Recovery recovery, Function<List<Integer>, String> names,
        List<String> others) {
        Recovery.Ranked best = recovery.best().orElseThrow();
        List<String> reasons = new ArrayList<>();
        if (recovery.badCheckpoints().contains(best.copy())) {
            reasons.add("its checkpoint is WRONG or damaged, and Kafka would start from it");
        }
        recovery.advantage().ifPresent(reasons::add);
        if (history.conflict()) {
            reasons.add("CONFLICT: there are two committed histories, and a recovery keeps only one");
        } else if (recovery.provenEnd() == 0) {
            reasons.add("the longest log of the latest epoch; no record is known to be final");
        } else if (!best.holdsProven()) {
            reasons.add("INCOMPLETE: no copy has every record known to be committed");
        } else if (!recovery.holdersOfUndone(best.copy()).isEmpty()) {
            reasons.add("it has the restored log, but NOT the committed records that the restore undid, which are in "
                + English.and(recovery.holdersOfUndone(best.copy())));
        } else {
            reasons.add("it has every metadata record known to be committed"
                + (recovery.undone().stream().anyMatch(tail -> tail.copies().isEmpty()) ? ", except what a restore undid" : ""));
        }
        if (!history.series().isCurrent(best.copy())) {
            reasons.add("it is from an EARLIER capture, because the newest holds less");
        }
        reasons.addAll(others);
        if (best.lacksUnproven() > 0) {
            String records = English.count(best.lacksUnproven(), "undecided record");
            reasons.add(best.brokenAt().isPresent() ? "its log has a break, and a start from it loses " + records
                : best.copy() + " lacks " + English.count(best.lacksUnproven(), "record")
                    + " that other nodes may have committed");
        }
        if (!recovery.missing().isEmpty() && !recovery.majorityHere()) {
            List<Integer> missing = recovery.missing().stream().map(Voter::id).distinct().toList();
            reasons.add("newer records may have existed on " + names.apply(missing));
        }
        return reasons;
    }

    /** What the other copies lack; empty if there are none. */
    private static Optional<String> lacking(Recovery recovery, Recovery.Ranked best, CaptureHistory history) {
        Series series = history.series();
        List<Recovery.Ranked> others = recovery.ranking().stream()
            .filter(copy -> !copy.copy().equals(best.copy()) && series.isCurrent(copy.copy())).toList();
        if (others.isEmpty()) {
            return Optional.of(series.hasSeveralTimes() ? "it is the only copy in the newest capture"
                : "it is the only copy here");
        }
        Map<Long, List<String>> byNumber = new LinkedHashMap<>();
        others.stream().filter(copy -> copy.lacksProven() > 0)
            .forEach(copy -> byNumber.computeIfAbsent(copy.lacksProven(), n -> new ArrayList<>()).add(copy.copy()));
        if (byNumber.isEmpty()) {
            return recovery.equals().isEmpty() ? Optional.empty()
                : Optional.of((recovery.equals().size() == 1 ? "so does " : "so do ") + English.and(recovery.equals()));
        }
        long lacking = byNumber.values().stream().mapToLong(List::size).sum();
        String record = StallWords.provenRecord(history);
        if (lacking > NAMED) {
            return Optional.of(lacking + " other copies lack some " + record + "s");
        }
        List<String> parts = new ArrayList<>();
        byNumber.forEach((number, copies) -> parts.add(English.and(copies.stream().sorted().toList())
            + Names.verb(copies.size(), "lacks ", "lack ")
            + (parts.isEmpty() ? English.count(number, record) : number)));
        return Optional.of(String.join(", ", parts));
    }

    @Override
    public String question() {
        return "Recover from";
    }

    @Override
    public String answer() {
        return copy.orElse("no copy");
    }
}
