package kraftaudit.audit.views.incidents;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.audit.facts.history.Discard;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.words.DiscardWords;
import kraftaudit.audit.facts.words.LateWords;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Means;
import kraftaudit.audit.print.Table;
import kraftaudit.audit.print.Table.Within;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.replay.Branch;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.Status;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.timing.LateSpell;
import kraftaudit.replay.quorum.watermark.LogEnds;
import kraftaudit.replay.quorum.watermark.Stall;

/** Incidents and routine as a table, worst first, and then the faults that left no record. */
public final class IncidentsCsv {
    public static final Table<Within<String, Row>> TABLE = Table.of(Row.class).inCluster();

    private IncidentsCsv() {
    }

    public record Row(
        @Means("1 is the worst, in the order of the text. Routine events follow, and then the other faults.") int rank,
        @Means("The type of incident, such as BELOW_MIN_ISR. An UNRECORDED fault is not in the metadata log, so its partitions "
            + "are not counted, its offsets are those that the log had reached, and its status is UNPROVEN. RESTORE, WIPE, "
            + "RESTORE_OR_WIPE, CLONE and LEFTOVER are breaks in the history. During a STALLED_VOTER_CHANGE, the quorum "
            + "committed nothing, and during LATE_COMMITS, its leader waited for the followers. DISCARDED_WRITES are "
            + "records that a leader wrote and the next one did not have.") String kind,
        @Means("true for a routine event, such as a rolling restart.") boolean planned,
        Optional<String> from,
        @Means("When it ended; empty if it is ongoing when the log ends.") Optional<String> until,
        long fromOffset,
        @Means("The offset at which it ended.") OptionalLong untilOffset,
        @Means("PROVEN if its records are final, otherwise UNPROVEN or LOST.") Status status,
        @Means("The ids of the brokers concerned.") List<Integer> brokers,
        @Means("How many partitions had no leader.") long partitionsOffline,
        @Means("How many other partitions had too few replicas in sync for safe writes.") long partitionsBelowMinIsr,
        @Means("How often a replica that was not in sync became leader, which can lose messages.") long uncleanLeaders,
        @Means("What happened.") String summary,
        @Means("How often a partition's last leader came back and led it again.") long lastLeadersReturned,
        @Means("What ended it.") Optional<String> endedBy,
        @Means("The causes that the text logs state, each with its file and line.") List<String> causes,
        @Means("When its node went down or became unreachable, if the files show that. Otherwise the time of its first "
            + "record.") Optional<String> began,
        @Means("The ids of the brokers and controllers that an UNRECORDED fault or a break affected, or that a leader "
                          + "waited for.")
        List<Integer> unrecordedNodes,
        @Means("How many partitions had a leader that was down, before Kafka moved the lead.") long partitionsLeaderDown,
        @Means("How many other partitions had writes with acks=all wait for a replica that was down.") long partitionsWaiting,
        @Means("The longest of those times, with any time offline that followed it, in milliseconds. Without a text log, it "
            + "is a lower bound.")
        OptionalLong longestClientOutageMs,
        @Means("The milliseconds from began to until; empty if it is ongoing.")
        OptionalLong lastedMs,
        @Means("The number of its incident in the text, which several rows can share; empty if it has none.") OptionalInt number,
        @Means("How many messages are known to be lost in that incident. Only its first row has them.") long messagesLost) {
    }

    /**
     * A fault that is no incident of the metadata log.
     *
     * @param until -1 if it has no end
     */
    private record Other(Object entry, String kind, long from, long until, long fromOffset, OptionalLong untilOffset,
        boolean isProven, List<Integer> brokers, String summary, List<Integer> nodes) {
        /** A program that reads incidents finds in each column what it finds there for them. */
        Row row(IncidentPages pages) {
            return new Row(pages.rankOf(entry), kind, false, Times.iso(from), Times.iso(until), fromOffset, untilOffset,
                isProven ? Status.PROVEN : Status.UNPROVEN, brokers, 0, 0, 0, summary, 0, Optional.empty(), List.of(),
                Times.iso(from), nodes, 0, 0, OptionalLong.empty(),
                from < 0 || until < from ? OptionalLong.empty() : OptionalLong.of(until - from), pages.numberOf(entry),
                pages.messagesLost(entry));
        }
    }

    public static String render(List<ChosenIncidents> clusters, CsvForm form) throws IOException {
        List<Within<String, Row>> rows = new ArrayList<>();
        for (ChosenIncidents cluster : clusters) {
            IncidentPages pages = new IncidentPages(cluster);
            Stream.concat(IncidentsDocument.entries(cluster, pages).stream().map(IncidentsCsv::row),
                    others(cluster, pages).stream().map(other -> other.row(pages)))
                .sorted(Comparator.comparingInt(Row::rank))
                        .forEach(row -> rows.add(new Within<>(Words.clusterId(cluster.cluster()), row)));
        }
        return TABLE.csv(form, rows.stream());
    }

    private static Row row(IncidentsDocument.IncidentEntry entry) {
        List<String> causes = entry.causes().stream()
            .map(cause -> cause.summary().replace(';', ',') + " (" + cause.file() + ":" + cause.line() + ")").toList();
        return new Row(entry.rank(), entry.kind().name(), entry.planned(), entry.from(), entry.until(), entry.fromOffset(),
            entry.untilOffset(), entry.status(), entry.brokers(), entry.partitionsOffline(), entry.partitionsBelowMinIsr(),
            entry.uncleanLeaders(), entry.summary(), entry.lastLeadersReturned(), entry.endedBy(), causes, entry.began(),
            List.of(), count(entry.leaderDown()), count(entry.waiting()), entry.longestClientOutageMs(), entry.lastedMs(),
            entry.number(), entry.messagesLost());
    }

    private static long count(List<IncidentsDocument.TopicReach> topics) {
        return topics.stream().mapToLong(IncidentsDocument.TopicReach::partitions).sum();
    }

    private static List<Other> others(ChosenIncidents cluster, IncidentPages pages) throws IOException {
        List<Other> others = new ArrayList<>();
        List<Map.Entry<Object, Unrecorded>> unrecorded = pages.unrecordedRows();
        Map<Long, Long> offsets = offsets(cluster, unrecorded.stream().map(Map.Entry::getValue).toList());
        for (Map.Entry<Object, Unrecorded> row : unrecorded) {
            Unrecorded fault = row.getValue();
            long end = fault.during().hasEnd() ? fault.during().last() : -1;
            others.add(new Other(row.getKey(), "UNRECORDED", fault.time(), end, offsets.get(fault.time()),
                end < 0 ? OptionalLong.empty() : OptionalLong.of(offsets.get(end)), false,
                fault.nodes().stream().filter(cluster.brokers()::contains).toList(), fault.clause(), fault.nodes()));
        }
        for (Break event : cluster.breaks().keySet()) {
            long offset = event.fork().map(Break.Fork::offset).orElse(0L);
            boolean isOver = event.during().hasEnd();
            others.add(new Other(event, event.cause().name(), event.time(), isOver ? event.during().last() : -1,
                offset, isOver ? OptionalLong.of(offset) : OptionalLong.empty(), event.isCertain(), List.of(),
                BreakWords.clause(event), event.nodes()));
        }
        for (Stall stall : cluster.stalls()) {
            Branch main = cluster.cluster().main().orElseThrow();
            OptionalLong untilOffset = stall.isOngoing() ? OptionalLong.empty()
                : OptionalLong.of(new LogEnds(cluster.cluster(), main).at(stall.until() - 1));
            others.add(new Other(stall, FaultFilter.Own.STALLED_VOTER_CHANGE.name(), stall.record().timestamp(),
                stall.isOngoing() ? -1 : stall.until(), stall.record().offset(), untilOffset, stall.isFinal(), List.of(),
                StallWords.outage(stall), List.of()));
        }
        for (LateSpell spell : cluster.late()) {
            long until = spell.isOngoing() ? -1 : spell.time().until();
            Branch main = cluster.cluster().main().orElseThrow();
            others.add(new Other(spell, FaultFilter.Own.LATE_COMMITS.name(), spell.time().from(), until,
                    spell.offset(),
                until < 0 ? OptionalLong.empty() : OptionalLong.of(new LogEnds(cluster.cluster(), main).at(until)),
                main.isProven(spell.offset()), List.of(), LateWords.outage(spell), spell.followers()));
        }
        for (Discard lost : cluster.discards()) {
            others.add(new Other(lost, FaultFilter.Own.DISCARDED_WRITES.name(), lost.from(),
                lost.until().orElse(lost.from()), lost.offset(), OptionalLong.of(lost.offset() + lost.count()), true, List.of(),
                DiscardWords.clause(lost), lost.leader().stream().boxed().toList()));
        }
        return others;
    }

    /** The offset that the log had reached at each time of the unrecorded faults; its end for a time that is unknown. */
    private static Map<Long, Long> offsets(ChosenIncidents cluster, List<Unrecorded> faults) throws IOException {
        Optional<Branch> main = cluster.cluster().main();
        long end = main.map(branch -> Math.max(0, branch.held().endOffset())).orElse(0L);
        Map<Long, Long> offsets = new HashMap<>(Map.of(-1L, end));
        long[] times = faults.stream().flatMapToLong(fault -> LongStream.of(fault.time(), fault.during().last()))
            .filter(time -> time >= 0).sorted().distinct().toArray();
        Optional<LogClock> clock = main.map(branch -> new LogClock(cluster.cluster(), branch));
        long reached = 0;
        for (long time : times) {
            reached = clock.isPresent() ? clock.get().firstAfter(time, reached).orElse(end) : end;
            offsets.put(time, reached);
        }
        return offsets;
    }
}
