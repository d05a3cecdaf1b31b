package kraftaudit.audit.views.timeline;

import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.ClientImpact;
import kraftaudit.audit.facts.history.ClientOutage;
import kraftaudit.audit.facts.history.ClientOutages;
import kraftaudit.audit.facts.words.ClientWords;
import kraftaudit.audit.facts.words.LateWords;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.quorum.timing.LateCommits;
import kraftaudit.replay.quorum.timing.LateSpell;
import kraftaudit.replay.state.Origin;

/**
 * A time that the chart of the metadata log marks, because somebody had to wait. Times are in milliseconds since 1970.
 *
 * @param captions the first one that fits is drawn
 * @param field    for its tooltip
 */
public record Spell(long from, long until, Symbol symbol, List<String> captions, Figure.Field field) {
    static List<Spell> all(Analysis analysis) {
        return Stream.concat(LateCommits.of(analysis.quorum()).all().stream().map(Spell::of),
            ClientOutages.of(analysis).all().stream().map(outage -> of(outage, analysis.last()))).toList();
    }

    private static Spell of(LateSpell late) {
        List<String> captions = late.isOngoing() ? List.of("no commit for " + Times.lasted(late.longest()), "no commit")
            : List.of("commits up to " + Times.lasted(late.longest()) + " late", "late commits");
        return new Spell(late.time().from(), late.time().until(), Symbol.STALL, captions,
            new Figure.Field("Late commits", LateWords.outage(late)));
    }

    private static Spell of(ClientOutage outage, Origin end) {
        long from = outage.episodes().stream().mapToLong(episode -> episode.from().timestamp()).min().orElseThrow();
        long until = outage.episodes().stream().mapToLong(episode -> episode.from().timestamp() + episode.milliseconds(end)).max()
            .orElseThrow();
        String words = outage.isCertain() ? "clients waited" : "clients may have waited";
        boolean isOngoing = outage.episodes().stream().anyMatch(Episode::lasts);
        String whom = " for broker " + outage.absence().node();
        String length = isOngoing ? "" : (outage.restsOnTimeouts() ? " about " : " at least ") + Times.lasted(until - from);
        List<String> captions = List.of(words + length + whom, words + whom, words);
        return new Spell(from, until, outage.isCertain() ? Symbol.DOWN : Symbol.UNKNOWN, captions,
            new Figure.Field("Clients", ClientWords.sentence(new ClientImpact(List.of(outage)), end).orElseThrow()));
    }

    /** Those of a timeline that overlap a time. */
    public static List<Spell> between(Timeline timeline, double from, double until) {
        return timeline.lanes().stream().flatMap(lane -> lane.chart().stream()).flatMap(chart -> chart.spells().stream())
            .filter(spell -> spell.from <= until && from <= spell.until).toList();
    }
}
