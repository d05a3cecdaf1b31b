package kraftaudit.audit.facts.voters;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import kraftaudit.audit.facts.words.ProofNames;
import kraftaudit.audit.facts.words.SignWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.quorum.timing.Commit;
import kraftaudit.replay.quorum.timing.TookEffect;

/** Says when a voter change took effect, and what shows that. */
public final class EffectWords {
    private EffectWords() {
    }

    public static String withEvidence(TookEffect effect, long named) {
        return interval(effect, named) + "; " + evidence(effect);
    }

    /** For a moment within the interval, so the date is left out if both ends have the same one. */
    static String interval(TookEffect effect) {
        return interval(effect, effect.until().orElse(-1));
    }

    /** Such as {@code between 09:44:23.120Z and 09:44:23.640Z}. The date is left out if the named time has the same one. */
    public static String interval(TookEffect effect, long named) {
        return bounds(effect, named) + probably(effect, effect.from().orElse(named));
    }

    private static String bounds(TookEffect effect, long named) {
        OptionalLong from = effect.from();
        OptionalLong until = effect.until();
        if (from.isPresent() && until.isPresent()) {
            return "between " + exactly(from.getAsLong(), named) + " and " + exactly(until.getAsLong(), from.getAsLong());
        } else if (from.isPresent()) {
            return "at or after " + exactly(from.getAsLong(), named);
        }
        return until.isPresent() ? "by " + exactly(until.getAsLong(), named) : "at an unknown time";
    }

    /** Such as {@code , probably by 09:44:29Z}; empty without an estimate. */
    private static String probably(TookEffect effect, long named) {
        // A time in whole seconds stands for their beginning.
        return effect.probablyBy().stream().mapToObj(time -> ", probably by " + Times.second(time + 999, named)).findFirst()
            .orElse("");
    }

    /** Such as {@code by 09:44:23Z}. The date is left out if the named time has the same one. */
    public static String briefly(TookEffect effect, long named) {
        if (effect.until().isPresent()) {
            return "by " + Times.second(effect.until().getAsLong(), named);
        }
        return effect.from().isPresent() ? "after " + Times.second(effect.from().getAsLong(), named) : "later";
    }

    private static String exactly(long time, long named) {
        String millis = Long.toString(1000 + Math.floorMod(time, 1000)).substring(1);
        return Times.second(time, named).replaceFirst("(\\d\\d:\\d\\d:\\d\\d)", "$1." + millis);
    }

    /** What the ends of the interval rest on. */
    public static String evidence(TookEffect effect) {
        List<String> clauses = new ArrayList<>();
        clauses.add(effect.by().map(EffectWords::shownBy).orElse("no file shows by when"));
        if (effect.skew().widest() > 0) {
            clauses.add("the nodes' clocks differ by about " + Times.lasted(effect.skew().widest()));
        }
        return String.join("; ", clauses);
    }

    private static String shownBy(Commit commit) {
        return switch (commit) {
            case Commit.ByRecord later -> "proven by " + ProofNames.of(later.proof().kind())
                + " at offset " + Names.number(later.proof().shownAt());
            case Commit.Logged logged -> "high watermark " + Names.number(logged.highWatermark())
                + " was logged at " + logged.line();
            case Commit.ByMajority majority -> "a majority of the new voters had it, as logged at "
                + English.and(majority.lines());
            case Commit.ByCheckpoint checkpoint -> "proven by the checkpoint " + checkpoint.file();
            case Commit.ByTimedWrites _ -> "by the leader's text log, which times its writes";
            case Commit.ByOnlyVoter _ -> SignWords.ONLY_VOTER;
        };
    }
}
