package kraftaudit.audit.views.access;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.print.Rows;
import kraftaudit.audit.print.Suggestions;
import kraftaudit.audit.verdict.table.StalledMoments;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.access.AccessQuery;
import kraftaudit.replay.access.AccessRequest;
import kraftaudit.replay.access.AccessSpan;
import kraftaudit.replay.access.AccessSpan.Point;
import kraftaudit.replay.access.AccessTable;
import kraftaudit.replay.access.Authorizer;
import kraftaudit.replay.access.Resource;
import kraftaudit.replay.access.ResourceType;
import kraftaudit.replay.access.Ruling;
import kraftaudit.replay.access.Stages;
import kraftaudit.replay.quorum.watermark.Stall;
import kraftaudit.replay.state.Origin;

/** Who could do what in one cluster, at a moment or in a period. */
public record ClusterAccess(Analysis analysis, AccessQuery query, Authorizer authorizer, AccessTable table,
                            Predicate<AccessSpan> isCommitted) {
    /** @param given settings that take precedence over those in the capture */
    public static ClusterAccess at(Analysis analysis, AccessQuery query, Authorizer given, Moment moment) throws IOException {
        CaptureHistory cluster = analysis.orThrow().cluster();
        boolean present = moment.equals(Moment.END);
        long asked = moment.highWatermark(cluster);
        long highWatermark = StalledMoments.at(analysis, moment).map(Stall::highWatermark)
            .orElse(present ? analysis.last().offset() + 1 : asked);
        Point point = new Point(highWatermark, moment.time(cluster).orElse(-1));
        Authorizer settings = given.over(Authorizer.of(analysis.settingsFiles(present)));
        long committed = Math.min(highWatermark, StalledMoments.committedEnd(analysis, moment));
        Predicate<AccessSpan> isCommitted = any -> true;
        if (StalledMoments.doubt(cluster, committed, highWatermark, !present).isPresent()) {
            // A deletion leaves no ACL to mark, so the decisions are compared with those at the lower bound.
            Map<AccessRequest, Ruling.Decision> earlier = new HashMap<>();
            table(analysis, query, settings, new Point(committed, point.time()), Optional.empty())
                .each(span -> earlier.put(span.request(), span.ruling().decision()));
            isCommitted = span -> earlier.get(span.request()) == span.ruling().decision();
        }
        return new ClusterAccess(analysis, query, settings, table(analysis, query, settings, point, Optional.empty()),
            isCommitted);
    }

    /** A period without a beginning begins with the log. */
    public static ClusterAccess during(Analysis analysis, AccessQuery query, Authorizer given, Period period) throws IOException {
        CaptureHistory cluster = analysis.orThrow().cluster();
        long end = analysis.last().offset() + 1;
        long from = period.from() > 0 ? period.from() : analysis.coverage().from().map(Origin::offset).orElse(end);
        long since = period.timeFrom().orElse(0);
        long until = period.timeTo().orElse(Long.MAX_VALUE);
        for (Branch main : cluster.main().stream().toList()) {
            LogClock clock = new LogClock(cluster, main);
            since = since > 0 ? since : clock.timeAt(from);
            until = until < Long.MAX_VALUE || period.to() >= end ? until : clock.timeAt(period.to() - 1);
        }
        Authorizer settings = given.over(Authorizer.of(analysis.settingsFiles(false)));
        long committed = StalledMoments.committedEnd(analysis, Moment.END);
        return new ClusterAccess(analysis, query, settings, table(analysis, query, settings, new Point(from, since > 0 ? since
                : -1),
            Optional.of(new Point(Math.min(end, period.to()), until == Long.MAX_VALUE ? -1 : until))),
            span -> span.from().highWatermark() <= Math.max(from, committed));
    }

    private static AccessTable table(Analysis analysis, AccessQuery query, Authorizer settings, Point from,
        Optional<Point> until) {
        Stages stages = new Stages(analysis.cluster(), analysis.acls(), analysis.coverage(), analysis.last(), from, until);
        return new AccessTable(stages, settings, query);
    }

    /** All rows. */
    public List<AccessSpan> spans() {
        List<AccessSpan> spans = new ArrayList<>();
        table.each(spans::add);
        return spans;
    }

    public void write(Rows<AccessRow> rows) {
        String clusterId = Words.clusterId(analysis.cluster());
        table.each(span -> rows.addAll(Stream.of(AccessRow.of(clusterId, span, isCommitted.test(span)))));
    }

    /** Sentences about names in the query that the capture does not know. They get an answer, but may be mistyped. */
    public List<String> unknownNames() {
        List<String> sentences = new ArrayList<>();
        List<String> principals = table.knownPrincipals();
        query.principalAmong(principals).filter(name -> !principals.contains(name))
            .ifPresent(name -> sentences.add("No ACL names '" + name + "'" + Suggestions.endOfSentence(name, principals)));
        Set<String> topics = analysis.acls().topics();
        query.resources().stream().filter(resource -> resource.type() == ResourceType.TOPIC).map(Resource::name)
            .filter(name -> topics.stream().noneMatch(Resource.glob(name).asMatchPredicate()))
            .forEach(name -> sentences.add("These copies have no topic '" + name + "'" + Suggestions.endOfSentence(name,
                    topics)));
        return sentences;
    }
}
