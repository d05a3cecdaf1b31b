package kraftaudit.audit.views.changes;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.table.StalledMoments;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.quorum.watermark.Stall;

/**
 * The high watermark whose state answers for a moment. Where the records of that moment are missing, it is the last one before it
 * that is known, or else the first one after it.
 *
 * @param time    the moment in milliseconds since 1970, if it was given as a time and the state is that of this time
 * @param instead why it is not the state of the moment that was asked for; empty if it is
 * @param committedEnd the records from here on are not known to have been committed at that moment
 */
public record KnownMoment(long highWatermark, OptionalLong time, Optional<String> instead, long committedEnd) {
    private KnownMoment(long highWatermark, OptionalLong time, Optional<String> instead) {
        this(highWatermark, time, instead, highWatermark);
    }

    /**
     * Like {@link #of}, but while a voter change was stalled, it leaves out the records that waited behind that change.
     *
     * @throws IOException when a file cannot be read any more
     */
    public static KnownMoment committed(Analysis analysis, Moment at) throws IOException {
        KnownMoment written = of(analysis.cluster(), at);
        Optional<Stall> stall = StalledMoments.at(analysis, at);
        if (stall.isPresent()) {
            return new KnownMoment(stall.get().highWatermark(), written.time(), Optional.of(StallWords.leftOut(stall.get())));
        }
        if (written.instead().isPresent()) {
            return written;
        }
        long end = written.highWatermark();
        long committed = Math.min(end, StalledMoments.committedEnd(analysis, at));
        return new KnownMoment(end, written.time(),
            StalledMoments.doubt(analysis.cluster(), committed, end, written.time().isPresent()), committed);
    }

    /**
     * Finds it on the main branch.
     *
     * @throws IOException when a file cannot be read any more
     */
    public static KnownMoment of(CaptureHistory cluster, Moment at) throws IOException {
        long asked = at.highWatermark(cluster);
        OptionalLong time = at.time(cluster);
        if (at.equals(Moment.END) || asked == 0 || cluster.main().isEmpty()) {
            return new KnownMoment(asked, time, Optional.empty());
        }
        Branch main = cluster.main().get();
        HeldOffsets held = main.held();
        List<CheckpointFacts> checkpoints = cluster.named(main.copies())
            .flatMap(copy -> copy.checkpoints().stream()).filter(CheckpointFacts::usable).toList();
        long log = held.isEmpty() || asked <= held.startOffset() ? 0 : Math.min(asked, held.endBelow(asked - 1));
        if (!held.isEmpty() && asked == held.startOffset() && time.stream().allMatch(t -> t + 1000 >= new LogClock(cluster, main)
            .start().orElse(0))) {
            log = asked;
        }
        long before = checkpoints.stream().filter(facts -> facts.timestamp() <= time.orElse(Long.MAX_VALUE))
            .mapToLong(facts -> facts.id().endOffset()).filter(end -> end <= asked).reduce(log, Math::max);
        if (before == asked) {
            return new KnownMoment(asked, time, Optional.empty());
        }
        long known = before > 0 ? before : !held.isEmpty() && !checkpoints.isEmpty() ? held.startOffset()
            : checkpoints.stream().mapToLong(facts -> facts.id().endOffset()).filter(end -> end > 0).min().orElse(asked);
        String moment = time.isPresent()
            ? Times.second(time.getAsLong()) + " is not known, because no copy holds the records of that time"
            : "high watermark " + asked + " is not known, because no copy holds offset " + (asked - 1);
        return new KnownMoment(known, OptionalLong.empty(), Optional.of("The state at " + moment
            + ". This is the state at high watermark " + known + ", the "
            + (before > 0 ? "last one before it" : "first one after it") + " that is known."));
    }
}
