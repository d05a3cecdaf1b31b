package kraftaudit.audit.stalls;

import java.util.List;
import kraftaudit.audit.English;
import kraftaudit.audit.watermarks.Stall;
import kraftaudit.audit.words.Names;
import kraftaudit.audit.words.TimeWords;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.copy.VoterChange;

/** Turns a {@link Stall} into words. Every view takes them from here. */
public final class StallWords {
    private StallWords() {
    }

    /** Such as {@code the removal of controller 3 has stalled}, for a stall that is ongoing. */
    public static String clause(Stall stall) {
        return subject(stall) + " has stalled";
    }

    /** Such as {@code it can no longer be lost, but waits for controller 1}, for a stall that is ongoing. */
    public static String outlook(Stall stall) {
        return (stall.isFinal() ? "it can no longer be lost, but" : "it may still be lost, and") + " waits for " + awaited(stall);
    }

    /** Sentences on what happened to the change, and what shows it. */
    public static String sentences(Stall stall) {
        if (stall.isOngoing()) {
            return English.sentences(List.of(clause(stall) + ", and is not committed", outlook(stall))) + ".";
        }
        String without = stall.waitsFor().isEmpty() ? "" : " without " + Names.nodes("controller", stall.waitsFor());
        String until = stall.nextElection().map(election -> " The voters stayed " + English.list(List.copyOf(
            stall.before().ids())) + " until after the election at " + TimeWords.second(election.timestamp()) + ".").orElse("");
        return English.sentences(List.of(subject(stall) + " stalled" + without + ": its leader stepped down at high watermark "
            + Names.number(stall.highWatermark()) + " (" + stall.line().orElseThrow() + ")")) + "." + until;
    }

    /** A sentence for an outage that the change helped to cause. */
    public static String cause(Stall stall) {
        return English.sentences(List.of(subject(stall) + " at " + TimeWords.second(stall.record().timestamp())
            + " is part of the cause: without " + Names.nodes("controller", stall.waitsFor()) + ", the new voters "
            + English.and(List.copyOf(stall.after().ids())) + " had no majority")) + ".";
    }

    /** Such as {@code controller 1}, or {@code 1 of controllers 1 and 4} if not all of them are needed. */
    public static String awaited(Stall stall) {
        int others = stall.after().ids().size() - stall.waitsFor().size();
        int needed = stall.after().majority() - others;
        return (needed < stall.waitsFor().size() ? needed + " of " : "") + Names.nodes("controller", stall.waitsFor());
    }

    private static String subject(Stall stall) {
        VoterChange change = stall.before().changeTo(stall.after());
        if (change.isOneStep() && !change.removed().isEmpty()) {
            return "the removal of " + names(change.removed());
        }
        if (change.isOneStep() && !change.added().isEmpty()) {
            return "the addition of " + names(change.added());
        }
        return "the voter change at offset " + Names.number(stall.record().offset());
    }

    private static String names(List<Voter> voters) {
        return Names.nodes("controller", voters.stream().map(Voter::id).toList());
    }
}
