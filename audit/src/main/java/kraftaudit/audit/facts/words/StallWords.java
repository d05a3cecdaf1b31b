package kraftaudit.audit.facts.words;

import java.util.List;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.VoterChange;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts;
import kraftaudit.replay.quorum.watermark.Stall;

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
        String until = stall.nextElection().map(election -> " The voters stayed " + English.list(List.copyOf(
            stall.before().ids())) + " until after the election at " + Times.second(election.timestamp()) + ".").orElse("");
        return English.sentences(List.of(subject(stall) + " stalled " + waited(stall) + ": " + evidence(stall))) + "." + until;
    }

    /** Such as {@code for at least 45 s without controller 1}. */
    public static String waited(Stall stall) {
        String without = stall.waitsFor().isEmpty() ? "" : " without " + Names.nodes("controller", stall.waitsFor());
        return "for at least " + Times.lasted(stall.lasted()) + without;
    }

    /** A clause on what shows the stall. */
    public static String evidence(Stall stall) {
        String line = stall.line().map(place -> " (" + place + ")").orElse("");
        String highWatermark = "high watermark " + Names.number(stall.highWatermark());
        return switch (stall.sign()) {
            case STOPPED_VOTERS -> Names.nodes("controller", stall.waitsFor())
                + Names.verb(stall.waitsFor().size(), "was", "were") + " stopped without it";
            case STEPPED_DOWN -> "its leader stepped down at " + highWatermark + line;
            case LEADER_WAITED -> "its leader logged that it was held at " + highWatermark + line;
            case UNREACHABLE_VOTERS -> Names.nodes("controller", stall.waitsFor()) + Names.verb(stall.waitsFor().size(), "lacks",
                "lack") + " it, and its leader could not connect" + line;
            case STUCK_VOTERS -> "too many voters were stopped or stuck";
            case LATE_VOTERS -> "a majority only had it at " + Times.second(stall.until(), stall.record().timestamp()) + line;
        };
    }

    /** A sentence for a view that shows only what was committed. */
    public static String leftOut(Stall stall) {
        return "The records from offset " + Names.number(stall.highWatermark()) + " on are left out. They "
            + (stall.isOngoing() ? "are not committed, because " + clause(stall)
                : "were not committed yet, because " + subject(stall) + " had stalled") + ".";
    }

    /** A sentence for an outage that the change helped to cause. */
    public static String cause(Stall stall) {
        if (!stall.tookMajority()) {
            return English.sentences(List.of(subject(stall) + " at " + Times.second(stall.record().timestamp()) + " stalled "
                + waited(stall))) + ".";
        }
        return English.sentences(List.of(subject(stall) + " at " + Times.second(stall.record().timestamp())
            + " is part of the cause: without " + Names.nodes("controller", stall.waitsFor()) + ", the new voters "
            + English.and(List.copyOf(stall.after().ids())) + " had no majority")) + ".";
    }

    /** A sentence on the stall as an outage. */
    public static String outage(Stall stall) {
        String length = "for at least " + Times.lasted(stall.lasted());
        String start = Times.second(stall.record().timestamp());
        if (stall.isOngoing()) {
            return "The quorum has committed nothing " + length + ", since " + start + ": " + clause(stall) + ".";
        }
        return "The quorum committed nothing " + length + ", starting at " + start + ": " + subject(stall) + " had stalled.";
    }

    /** A sentence on when the change stalled, and on whom it waited for. */
    public static String period(Stall stall) {
        long written = stall.record().timestamp();
        String text = stall.isOngoing()
            ? clause(stall) + " since " + Times.second(written) + ", and waits for " + awaited(stall)
            : subject(stall) + " stalled from " + Times.second(written) + " until at least "
                + Times.second(stall.until(), written) + ", because it waited for " + awaited(stall);
        return English.sentences(List.of(text, "nothing was committed in that time")) + ".";
    }

    /** A sentence on whom the change waited for, and on what shows that. */
    public static String why(Stall stall) {
        return "Kafka counts the majority among the new voters (" + English.list(List.copyOf(stall.after().ids()))
            + ") as soon as a change is written, so it " + (stall.isOngoing() ? "waits" : "waited")
            + " for " + awaited(stall) + ".";
    }

    /** Such as {@code controller 1}, or {@code 1 of controllers 1 and 4} if not all of them are needed. */
    public static String awaited(Stall stall) {
        if (stall.waitsFor().isEmpty()) {
            return "a majority of the new voters";
        }
        int others = stall.after().ids().size() - stall.waitsFor().size();
        int needed = stall.after().majority() - others;
        return (needed > 0 && needed < stall.waitsFor().size() ? needed + " of " : "")
            + Names.nodes("controller", stall.waitsFor());
    }

    /** Such as {@code the removal of controller 3}. */
    public static String subject(Stall stall) {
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

    /** What to call a proven record of a cluster. Those that wait behind a voter change are final, but not committed. */
    public static String provenRecord(CaptureHistory cluster) {
        return ChangeVerdicts.waitingFrom(cluster).isPresent() ? "final record" : "committed record";
    }
}
