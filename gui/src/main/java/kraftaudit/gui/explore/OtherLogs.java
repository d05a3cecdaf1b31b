package kraftaudit.gui.explore;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.views.timeline.Clock;
import kraftaudit.audit.views.timeline.Clocks;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.describe.Describe;

/** The generations of a cluster, seen from the one that the window shows. Their offsets have no place on its axis. */
public final class OtherLogs {
    private final Analysis shown;
    private final Map<String, Clock> clocks = new ConcurrentHashMap<>();

    public OtherLogs(Analysis shown) {
        this.shown = shown;
    }

    /** The log of a high watermark. A saved one can name a log whose copies are no longer given. */
    public Optional<Analysis> logOf(SelectedMoment.HighWatermark moment) {
        return moment.generation().isEmpty() ? Optional.of(shown) : shown.generations().stream()
            .filter(one -> one != shown && Generations.key(one).equals(moment.generation())).findFirst();
    }

    /** One moment for each log that had a high watermark, the oldest first. Their common past counts as the shown log. */
    public List<SelectedMoment.HighWatermark> reaching(long highWatermark) {
        return isCommonPast(highWatermark) ? List.of(new SelectedMoment.HighWatermark(highWatermark))
            : Generations.reaching(highWatermark, shown).stream().map(log -> in(log, highWatermark)).toList();
    }

    public boolean isCommonPast(long highWatermark) {
        return Generations.beginningOf(shown).flatMap(Break::fork)
            .filter(fork -> fork.offset() > 0 && highWatermark <= fork.offset()).isPresent();
    }

    public SelectedMoment.HighWatermark in(Analysis log, long highWatermark) {
        return new SelectedMoment.HighWatermark(highWatermark, log == shown ? "" : Generations.key(log));
    }

    /** The place of a moment among the records of another log, estimated for a time. Empty for the shown log. */
    public Optional<SelectedMoment.HighWatermark> placeOf(SelectedMoment moment) {
        Optional<SelectedMoment.HighWatermark> place = switch (moment) {
            case SelectedMoment.HighWatermark given -> Optional.of(given);
            case SelectedMoment.Time(long time) -> Optional.of(Generations.analysisOf(shown.lineage().inUseAt(time), shown))
                .filter(log -> log != shown).map(log -> in(log, clockOf(log).endAt(time)));
            case SelectedMoment.End _ -> Optional.empty();
        };
        return place.filter(its -> !its.generation().isEmpty());
    }

    /** When the last record below a high watermark of another log was written; 0 if that is unknown. */
    public double timeOf(SelectedMoment.HighWatermark moment) {
        return logOf(moment).map(log -> clockOf(log).timeAt(moment.value() - 1)).orElse(0.0);
    }

    /** Some records on, within the same log. */
    public SelectedMoment.HighWatermark moved(SelectedMoment.HighWatermark moment, long by) {
        long end = logOf(moment).map(log -> Describe.highest(log.cluster())).orElse(moment.value());
        return new SelectedMoment.HighWatermark(Math.clamp(moment.value() + by, 0, end), moment.generation());
    }

    private Clock clockOf(Analysis log) {
        return clocks.computeIfAbsent(Generations.key(log), _ -> new Clocks(log.cluster(), List.of()).main());
    }
}
