package kraftaudit.audit.rules.catalogue;

import static kraftaudit.audit.facts.Severity.NOTE;
import static kraftaudit.audit.facts.Severity.VIOLATION;
import static kraftaudit.audit.rules.catalogue.RuleRows.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Need;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.reader.batch.Damage;
import kraftaudit.reader.batch.Region;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.batch.Zeros;
import kraftaudit.reader.event.Place;
import kraftaudit.replay.copy.CopyHistory;

/** O: offsets, and timestamps along the log. */
final class OffsetRules {
    static final List<Rule> ROWS = List.of(
        rule(RuleId.O01, "Offsets follow each other inside and across segments", VIOLATION, Set.of(Need.SEGMENT),
            OffsetRules::contiguous),
        rule(RuleId.O02, "Timestamps never step back by more than a second while one leader writes", NOTE, Set.of(Need.SEGMENT),
            OffsetRules::timeGoesOn));

    /** A clock that is only corrected in small steps never jumps this far. */
    private static final long SKEW_MS = 1000;

    private OffsetRules() {
    }

    private static void contiguous(ClusterInput input, Verdict verdict) {
        for (CopyHistory copy : input.cluster().copies()) {
            OptionalLong next = OptionalLong.empty();
            OptionalLong lastSound = OptionalLong.empty();
            boolean behindDamage = false;
            for (Scan segment : copy.scan().segments()) {
                for (Region region : segment.regions()) {
                    switch (region) {
                        case Run run -> {
                            verdict.examined(run.batches());
                            Where where = Where.place(copy.id().name(), new Place(segment.file().name(), run.position(), 0))
                                .atOffset(run.baseOffset()).inEpoch(run.epoch()).foundByPlace();
                            if (next.isPresent()) {
                                follows(verdict, where, next.getAsLong(), run.baseOffset());
                            } else if (lastSound.isPresent() && run.baseOffset() < lastSound.getAsLong()) {
                                overlap(verdict, where, lastSound.getAsLong(), run.baseOffset());
                            } else if (behindDamage && lastSound.isPresent()) {
                                verdict.undecided("how offsets " + lastSound.getAsLong() + " to " + run.baseOffset()
                                    + " follow each other in " + segment.file().name() + ", as there is damage between them");
                            }
                            next = OptionalLong.of(run.endOffset());
                            lastSound = next;
                            behindDamage = false;
                        }
                        case Damage damage -> {
                            behindDamage = true;
                            next = damage.endOffset();
                        }
                        case Zeros _ -> { }
                    }
                }
            }
        }
    }

    private static void follows(Verdict verdict, Where where, long next, long base) {
        if (base > next) {
            String missing = base - next == 1 ? next + " is missing" : next + " to " + (base - 1) + " are missing";
            verdict.broken(where, "offset gap", Long.toString(next), base + ": " + missing);
        } else if (base < next) {
            overlap(verdict, where, next, base);
        }
    }

    private static void overlap(Verdict verdict, Where where, long next, long base) {
        verdict.broken(where, "offset overlap", Long.toString(next), base + ", which the log already holds");
    }

    /** A step back in time, at the batch with an offset. */
    private record StepBack(long ms, long offset, int epoch, String copy) {
    }

    private static void timeGoesOn(ClusterInput input, Verdict verdict) {
        List<StepBack> steps = new ArrayList<>();
        for (CopyHistory copy : input.cluster().copies()) {
            Run last = null;
            for (Scan segment : copy.scan().segments()) {
                for (Region region : segment.regions()) {
                    if (region instanceof Run run) {
                        verdict.examined(run.batches());
                        steps.add(new StepBack(run.backMs(), run.backOffset(), run.epoch(), copy.id().name()));
                        if (last != null && last.epoch() == run.epoch() && last.endOffset() == run.baseOffset()) {
                            steps.add(new StepBack(-run.stepAfter(last), run.baseOffset(), run.epoch(), copy.id().name()));
                        }
                    }
                    last = region instanceof Run run ? run : null;
                }
            }
        }
        // What several copies have in common is reported once, and for each epoch only the largest step.
        SortedMap<Integer, StepBack> farthest = new TreeMap<>();
        steps.stream().filter(s -> s.ms() > SKEW_MS)
            .forEach(s -> farthest.merge(s.epoch(), s, (a, b) -> b.ms() > a.ms() ? b : a));
        farthest.values().forEach(step -> verdict.broken(Where.copy(step.copy()).atOffset(step.offset()).inEpoch(step.epoch()),
            "time of the batch at " + step.offset(), "at most " + SKEW_MS + " ms",
            step.ms() + " ms before that of the previous batch, the largest step back in epoch " + step.epoch()));
    }
}
