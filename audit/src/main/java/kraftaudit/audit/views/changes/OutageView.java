package kraftaudit.audit.views.changes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.audit.answers.LoggedChange;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.Unnoticed;
import kraftaudit.audit.facts.account.UnnoticedWords;
import kraftaudit.audit.facts.words.CauseWords;
import kraftaudit.replay.Status;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Reach;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;

/**
 * The outages of the analysis as {@code changes --outages} shows them: those of some partitions, cut off at the end of a period.
 */
record OutageView(Analysis analysis, long to) {

    /** @param listener gets the outages in the order in which they end */
    static ClusterChanges.Outages of(Analysis analysis, Wanted wanted, long from, long to, Consumer<Outage> listener) {
        OutageView view = new OutageView(analysis, to);
        Predicate<Episode> isChosen = episode -> episode.from().offset() < to && view.endOffset(episode) >= from
            && episode.partition().filter(wanted::wants).isPresent();
        UnnoticedRows rows = new UnnoticedRows(analysis, from, to);
        Unnoticed felt = Unnoticed.of(analysis).only(rows::isInPeriod).ofPartitions(wanted::wants);
        List<Episode> chosen = analysis.health().episodes().stream().filter(isChosen).toList();
        Stream.concat(felt.spells().stream().flatMap(rows::of), chosen.stream().filter(Episode::isOutage).map(view::outage))
            .sorted(Comparator.comparingLong(outage -> outage.to().map(Origin::offset).orElse(Long.MAX_VALUE))).forEach(listener);
        List<Spell> spells = new ArrayList<>();
        view.spells(Episode.only(Episode.Type.OFFLINE, chosen), spells);
        view.spells(Episode.only(Episode.Type.BELOW_MIN_ISR, chosen), spells);
        spells.sort(Comparator.comparingLong(spell -> spell.from().offset()));
        boolean partitions = !chosen.isEmpty() || wanted.isAll() && analysis.health().hasPartitions()
            || analysis.entitiesAtEnd(Kind.PARTITION).anyMatch(wanted::wants)
            || analysis.journal().changes().stream().anyMatch(change -> change.entity().kind() == Kind.TOPIC
            && wanted.wants(change));
        return new ClusterChanges.Outages(spells, Episode.only(Episode.Type.UNCLEAN_ELECTION, chosen).stream()
            .map(election -> election.partition().orElseThrow().name()).distinct().sorted().toList(),
            partitions || !felt.isEmpty(), !analysis.coverage().within(from, to).isComplete(),
            UnnoticedWords.clause(felt));
    }

    private Optional<Cause> end(Episode episode) {
        return episode.ended().filter(cause -> cause.at().offset() < to);
    }

    private long endOffset(Episode episode) {
        return end(episode).map(cause -> cause.at().offset()).orElse(Long.MAX_VALUE);
    }

    private static Outage.Problem problem(Episode episode) {
        return episode.type() == Episode.Type.OFFLINE ? Outage.Problem.NO_LEADER : Outage.Problem.BELOW_MIN_ISR;
    }

    private Outage outage(Episode episode) {
        Optional<Cause> end = end(episode);
        return new Outage(episode.partition().orElseThrow().name(), problem(episode), episode.from(), end.map(Cause::at),
            end.isPresent() && episode.wasEndedBy(Cause.Type.GAP), words(episode.began()),
            end.map(cause -> switch (cause.type()) {
                case FENCED, CONTROLLED_SHUTDOWN, RESTARTED, DIRECTORY_FAILED, UNREGISTERED -> "the leader was lost too ("
                    + words(cause) + ")";
                default -> words(cause);
            }).orElse(""), 0);
    }

    /** As {@code changes} names the record. */
    private static String words(Cause cause) {
        return switch (cause.type()) {
            case BEFORE_LOG, LEADER_LOST -> "";
            case ELECTED -> "got a leader, " + cause.node();
            case FENCED, STOPPED -> "broker " + cause.node() + " fenced";
            case UNFENCED -> "broker " + cause.node() + " unfenced";
            case CONTROLLED_SHUTDOWN -> "broker " + cause.node() + " began a controlled shutdown";
            case UNCLEAN_ELECTION -> "got an unclean leader, " + cause.node();
            default -> CauseWords.of(cause);
        };
    }

    /** Episodes that overlap are one spell. */
    private void spells(List<Episode> episodes, List<Spell> into) {
        Queue<Long> ends = new PriorityQueue<>();
        int first = 0;
        for (int i = 0; i < episodes.size(); i++) {
            ends.add(endOffset(episodes.get(i)));
            while (!ends.isEmpty() && (i + 1 == episodes.size() || ends.peek() < episodes.get(i + 1).from().offset())) {
                ends.remove();
            }
            if (ends.isEmpty()) {
                into.add(spell(episodes.subList(first, i + 1)));
                first = i + 1;
            }
        }
    }

    private Spell spell(List<Episode> episodes) {
        List<Episode> lasting = episodes.stream().filter(episode -> end(episode).isEmpty()).toList();
        Reach ended = Reach.of(episodes.stream().filter(episode -> end(episode).isPresent()).toList(), analysis.last());
        return new Spell(problem(episodes.get(0)), episodes.get(0).from(), ended.until().filter(at -> lasting.isEmpty()),
            Reach.of(episodes, analysis.last()).partitions(), lasting.size(),
            (int) lasting.stream().filter(episode -> LoggedChange.status(analysis.cluster(), episode.from()) != Status.PROVEN)
            .count(), ended.longest());
    }
}
