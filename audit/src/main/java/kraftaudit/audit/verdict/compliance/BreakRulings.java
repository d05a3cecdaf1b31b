package kraftaudit.audit.verdict.compliance;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.answers.LogSpan;
import kraftaudit.audit.facts.Advice;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Passage;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.lineage.SecondLogs;
import kraftaudit.audit.rules.Control;
import kraftaudit.audit.verdict.compliance.NextStep.Way;
import kraftaudit.audit.verdict.table.Extent;
import kraftaudit.audit.verdict.table.Extents;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.lineage.Break;

/** What the breaks mean for the control {@code one-history}. A period that contains one fails, unless it is only possible. */
final class BreakRulings {
    private BreakRulings() {
    }

    /** The breaks that have a place in the log of one generation. */
    static List<Ruling> inLog(Analysis generation, Extents log) throws IOException {
        List<Ruling> rulings = new ArrayList<>();
        for (Break event : Generations.breaksOf(generation)) {
            if (!isBetweenLogs(event, generation) && !isReportedAsSplit(event, generation)) {
                rulings.add(judgement(event).during(extent(event, log)));
            }
        }
        return rulings;
    }

    /** Adds the other breaks by their times. A period without a first bound begins with the oldest copied record. */
    static Rulings addedTo(Rulings rulings, Interval asked) {
        Analysis any = rulings.period().cluster().analysis();
        long from = asked.first() == Long.MIN_VALUE ? rulings.period().coverage().from() : asked.first();
        Rulings all = rulings;
        for (Analysis generation : any.generations()) {
            for (Break event : Generations.breaksOf(generation)) {
                long first = event.basis() == Break.Basis.TEXT_LOG ? from : asked.first();
                if (isBetweenLogs(event, generation)) {
                    Ruling ruling = judgement(event).during(Extent.ALWAYS);
                    all = event.isIn(new Interval(first, asked.last())) ? all.with(Control.ONE_HISTORY, ruling)
                        : all.withOutside(List.of(ruling));
                }
            }
        }
        return all;
    }

    private static boolean isBetweenLogs(Break event, Analysis generation) {
        if (event.basis() != Break.Basis.TEXT_LOG) {
            return event.basis() == Break.Basis.EARLIER_COPIES && event.kind().isSuccession();
        }
        return event.kind() == Break.Kind.RESTORE_OR_WIPE && event.time() >= 0
            && LogSpan.of(generation.cluster()).filter(span -> event.time() < span.start().toEpochMilli()).isPresent();
    }

    /** {@link OtherHistories} and the rule on several histories place a split that still lasts. */
    private static boolean isReportedAsSplit(Break event, Analysis generation) {
        return event.kind() == Break.Kind.SPLIT && event.basis() != Break.Basis.TEXT_LOG && !event.during().hasEnd()
            && (generation.cluster().conflict() || !generation.neighbours().isEmpty());
    }

    /** Unrelated logs do not affect the time before the first of them began beside the cluster's own, or replaced it. */
    static Optional<Extent> ofSecondLog(Analysis analysis) {
        List<Break> departures = SecondLogs.family(analysis).flatMap(one -> SecondLogs.departure(one).stream()).toList();
        if (departures.size() != SecondLogs.family(analysis).count() - 1) {
            return Optional.empty();
        }
        return departures.stream().map(event -> event.during().first()).min(Long::compare)
            .map(first -> new Extent(Long.MIN_VALUE, Long.MAX_VALUE, Interval.since(first)));
    }

    private static Extent extent(Break event, Extents log) throws IOException {
        long fork = event.fork().map(Break.Fork::offset).orElse(0L);
        if (event.basis() == Break.Basis.CURRENT_COPIES || event.basis() == Break.Basis.UNORDERED_COPIES || event.time() < 0) {
            return fork == 0 ? Extent.ALWAYS : Extent.from(fork);
        }
        return switch (event.kind()) {
            // The lost records were written during what this log shows as one long high watermark.
            case RESTORE -> Extent.of(fork, fork);
            case WIPE -> Extent.of(Long.MIN_VALUE, -1);
            // This log stood still during it, so only the time tells it from the periods beside it.
            case INTERLUDE -> new Extent(log.at(event.during().first()).first(), log.at(event.during().last()).last(),
                event.during());
            default -> Extent.of(fork > 0 ? fork : log.at(event.during().first()).first(),
                event.during().hasEnd() ? log.at(event.during().last()).last() : Long.MAX_VALUE);
        };
    }

    static Judgement judgement(Break event) {
        String sentence = BreakWords.sentence(event);
        return (event.isCertain() ? Judgement.fail(sentence, step(event)) : Judgement.incomplete(sentence, step(event)))
            .shownBy(BreakWords.evidence(event));
    }

    private static NextStep step(Break event) {
        if (event.time() < 0) {
            return NextStep.of(Advice.Input.GIVE_LOG_ZONE).by();
        }
        if (event.basis() == Break.Basis.CURRENT_COPIES || event.basis() == Break.Basis.UNORDERED_COPIES
            || !event.during().hasEnd()) {
            return NextStep.of(Advice.SeeAudit.OF_CURRENT_COPIES).by(Way.CHANGE_FILES, Way.FOLLOW_PLAN);
        }
        Advice begin = new Advice.BeginAt(Instant.ofEpochMilli(event.firstSecondAfter()));
        return event.isCertain() ? NextStep.of(Passage.of(Advice.SeeAudit.WHAT_WAS_LOST).then(begin)).by(Way.FOLLOW_PLAN)
            : NextStep.of("Add the server.log of every controller from that time.", begin);
    }
}
