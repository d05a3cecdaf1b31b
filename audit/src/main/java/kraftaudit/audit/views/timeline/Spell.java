package kraftaudit.audit.views.timeline;

import java.util.List;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.words.LateWords;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.quorum.timing.LateCommits;
import kraftaudit.replay.quorum.timing.LateSpell;

/**
 * A time that the chart of the metadata log marks, because somebody had to wait. Times are in milliseconds since 1970.
 *
 * @param captions the first one that fits is drawn
 * @param field    for its tooltip
 */
public record Spell(long from, long until, Symbol symbol, List<String> captions, Figure.Field field) {
    static List<Spell> all(Analysis analysis) {
        return LateCommits.of(analysis.quorum()).all().stream().map(Spell::of).toList();
    }

    private static Spell of(LateSpell late) {
        List<String> captions = late.isOngoing() ? List.of("no commit for " + Times.lasted(late.longest()), "no commit")
            : List.of("commits up to " + Times.lasted(late.longest()) + " late", "late commits");
        return new Spell(late.time().from(), late.time().until(), Symbol.STALL, captions,
            new Figure.Field("Late commits", LateWords.outage(late)));
    }

    /** Those of a timeline that overlap a time. */
    public static List<Spell> between(Timeline timeline, double from, double until) {
        return timeline.lanes().stream().flatMap(lane -> lane.chart().stream()).flatMap(chart -> chart.spells().stream())
            .filter(spell -> spell.from <= until && from <= spell.until).toList();
    }
}
