package kraftaudit.audit.views.timeline;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.Discard;
import kraftaudit.audit.facts.history.DiscardedWrites;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.rules.controllers.LostRecords;
import kraftaudit.audit.rules.controllers.LostTail;
import kraftaudit.audit.rules.controllers.Shortfall;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.Status;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.lineage.Generation;
import kraftaudit.replay.quorum.HighWatermarks;
import kraftaudit.replay.quorum.QuorumAnswer.HighWatermark;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.timing.Stalls;
import kraftaudit.replay.quorum.watermark.Stall;

/**
 * What the chart of the metadata log shows: how far the log went, and what is known of its high watermark. Kafka does not store
 * the high watermark, so the files only give bounds. Times are in milliseconds since 1970.
 *
 * @param levels       the range of the high watermark at a time
 * @param present      the same at the end of the copies
 * @param sides        records that are not in the present log
 */
public record LogChart(Stretch log, Levels levels, HighWatermark present, List<Stalled> stalls, List<Side> sides,
    List<Drop> drops) {
    interface Levels {
        /** @param logEnd the end of the log at a time, as the chart draws it */
        HighWatermark at(long time, LongUnaryOperator logEnd);
    }

    /** A place on both axes. */
    public record Place(double time, double offset) {
        public double on(Axis axis) {
            return axis == Axis.TIME ? time : offset;
        }
    }

    /** A part of one log. Its end stays the same from its last record until {@code until}. */
    public record Stretch(Clock clock, LongPredicate holds, Place from, Place until) {
        /** The log end at a place; NaN if the files do not show it. */
        public double endAt(Axis axis, double place) {
            if (place < from.on(axis) || place > until.on(axis)) {
                return Double.NaN;
            }
            double end = axis == Axis.OFFSET ? place : writtenBy(place);
            return holds.test((long) Math.max(0, Math.ceil(end) - 1)) ? end : Double.NaN;
        }

        long writtenBy(double time) {
            return (long) Math.min(Math.floor(clock.offsetAt(time)) + 1, until.offset());
        }
    }

    /** Between two places, the high watermark was at most this. */
    public record Stalled(Place from, Place until, long highWatermark) {
        public boolean covers(Axis axis, double place) {
            return from.on(axis) <= place && place <= until.on(axis);
        }
    }

    /**
     * @param captions  the first one that fits is drawn
     * @param isRoutine whether it is a tail that an ordinary election has truncated
     */
    public record Side(Stretch log, List<String> captions, boolean isRoutine) {
    }

    /**
     * A restore or a wipe took the log back. The present log says nothing about the time since its last kept record.
     *
     * @param keptTime when that record was written; the time of the drop if none is known
     * @param from     an offset that the earlier log is known to have reached
     */
    public record Drop(Place at, double keptTime, long from) {
        boolean undid(Axis axis, double place) {
            return axis == Axis.TIME && keptTime < place && place < at.time();
        }
    }

    /** The main branch must exist. */
    public static LogChart of(QuorumEvidence quorum, Clocks clocks) {
        CaptureHistory history = quorum.cluster();
        Branch main = history.main().orElseThrow();
        Clock clock = clocks.main();
        Stretch log = stretch(main, clock, main.held().startOffset(), clock.last());
        HighWatermarks ranges = new HighWatermarks(quorum, main);
        return new LogChart(log, ranges::at, ranges.present(),
            Stalls.of(quorum).all().stream().map(stall -> stalled(stall, log)).toList(),
            sides(history, clocks, List.of(), new Troubles(List.of(Interval.ALWAYS))), List.of());
    }

    /** The same, with what only the audit shows. */
    public static LogChart of(QuorumTable table, Clocks clocks) {
        Analysis analysis = table.cluster().analysis();
        LogChart copied = of(analysis.quorum(), clocks);
        List<Side> sides = new ArrayList<>(
            sides(analysis.cluster(), clocks, LostRecords.of(analysis).shortfalls(), Troubles.of(analysis)));
        sides.addAll(truncated(analysis));
        List<Drop> drops = new ArrayList<>();
        for (Break event : Generations.breaksOf(analysis)) {
            if (event.kind().isSuccession() && LogClock.isTime(event.time())) {
                Optional<Side> undone = undone(event, analysis);
                undone.ifPresent(sides::add);
                drops.add(drop(event, undone));
            }
        }
        return new LogChart(copied.log, copied.levels, copied.present, copied.stalls, sides, drops);
    }

    /** The records below it are committed by now, even if no file says since when. */
    public long committedEnd() {
        return present.atLeast();
    }

    /** The end of the present log at a place; NaN if the files do not show it. */
    public double logEnd(Axis axis, double place) {
        for (Drop drop : drops) {
            if (drop.undid(axis, place)) {
                return Double.NaN;
            }
        }
        return log.endAt(axis, place);
    }

    /** What is known of the high watermark at a place. At the end of the log, that is the answer for the present. */
    public HighWatermark highWatermark(Axis axis, double place) {
        if (place >= log.until().on(axis)) {
            return present;
        }
        long time = (long) (axis == Axis.TIME ? place : log.clock().timeAt(Math.floor(place) - 1));
        long end = axis == Axis.TIME ? log.writtenBy(time) : (long) place;
        return levels.at(time, other -> other == time ? end : log.writtenBy(other));
    }

    // ---- the present log ----

    private static Stretch stretch(Branch branch, Clock clock, long from, double until) {
        HeldOffsets held = branch.held();
        return new Stretch(clock, offset -> held.epochAt(offset).isPresent(),
            new Place(clock.timeAt(Math.max(from - 1, held.startOffset())), from), new Place(until, held.endOffset()));
    }

    private static Stalled stalled(Stall stall, Stretch log) {
        long last = stall.until() - 1;
        Place until = stall.isOngoing() ? log.until() : new Place(last, log.clock().offsetAt(last) + 1);
        long offset = stall.record().offset();
        return new Stalled(new Place(log.clock().timeAt(offset), offset), until, stall.highWatermark());
    }

    // ---- other logs ----

    /** @param shortfalls they name the nodes that have truncated a tail since */
    private static List<Side> sides(CaptureHistory history, Clocks clocks, List<Shortfall> shortfalls, Troubles troubles) {
        return history.branches().stream().filter(branch -> !branch.isMain() && !branch.held().isEmpty())
            .map(branch -> side(history, branch, clocks, shortfalls, troubles)).toList();
    }

    /** A lost tail lasts until the next leader writes another record at its first offset. */
    private static Side side(CaptureHistory history, Branch branch, Clocks clocks, List<Shortfall> shortfalls,
        Troubles troubles) {
        HeldOffsets held = branch.held();
        long fork = Math.max(branch.forkOffset().orElse(0), held.startOffset());
        Clock clock = clocks.of(branch);
        Stream<Integer> holders = history.named(branch.holders())
            .filter(copy -> copy.held().endOffset() > fork).flatMapToInt(copy -> copy.id().nodeId().stream()).boxed();
        Stream<Integer> formerHolders = shortfalls.stream().filter(shortfall -> shortfall.tail()
            .filter(tail -> holds(branch, tail)).isPresent()).flatMap(shortfall -> shortfall.holders().stream());
        String nodes = nodes(Stream.concat(holders, formerHolders).toList());
        OptionalInt epoch = held.epochAt(fork);
        if (epoch.isEmpty() || history.conflict() || history.status(fork, epoch.getAsInt()) != Status.LOST) {
            return new Side(stretch(branch, clock, fork, clock.last()), List.of("another log" + nodes, "another log"), false);
        }
        String lost = Names.count(held.endOffset() - fork, "record") + " lost";
        Stretch tail = stretch(branch, clock, fork, Math.max(clock.last(), clocks.main().timeAt(fork)));
        boolean keepsVoters = branch.state().voters().at(held.endOffset() - 1).offset() < fork;
        return new Side(tail, List.of(lost + nodes, lost, "lost"),
            keepsVoters && troubles.spare((long) tail.from().time(), (long) tail.until().time()));
    }

    /** The tails that every copy has truncated. The text logs show that they reached at least a lost voter change. */
    private static List<Side> truncated(Analysis analysis) {
        Map<LostTail, Side> sides = new LinkedHashMap<>();
        for (Shortfall shortfall : LostRecords.of(analysis).shortfalls()) {
            OptionalLong time = shortfall.change().timestamp();
            if (shortfall.tail().isEmpty() || time.isEmpty() || isCopied(shortfall.tail().get(), analysis.cluster())) {
                continue;
            }
            LostTail tail = shortfall.tail().get();
            long end = shortfall.change().offset().orElseThrow() + 1;
            Clock.Builder clock = new Clock.Builder();
            clock.add(tail.offset() - 1, tail.lastKept());
            clock.add(end - 1, time.getAsLong());
            long count = DiscardedWrites.of(analysis).all().stream().filter(discard -> discard.offset() == tail.offset())
                .mapToLong(Discard::count).reduce(end - tail.offset(), Math::max);
            String lost = "at least " + Names.count(count, "record") + " lost";
            sides.put(tail, new Side(new Stretch(clock.build(), offset -> true, new Place(tail.lastKept(), tail.offset()),
                new Place(Math.max(tail.elected(), time.getAsLong()), end)),
                List.of(lost + nodes(shortfall.holders()), lost, "lost"), false));
        }
        return List.copyOf(sides.values());
    }

    private static boolean isCopied(LostTail tail, CaptureHistory history) {
        return history.branches().stream().anyMatch(branch -> holds(branch, tail));
    }

    private static boolean holds(Branch branch, LostTail tail) {
        return branch.held().has(tail.offset(), tail.epoch());
    }

    private static String nodes(List<Integer> ids) {
        List<Integer> sorted = ids.stream().distinct().sorted().toList();
        return sorted.isEmpty() ? "" : ", on " + English.and(sorted);
    }

    /** The end of the log that a break took back, if a copy has it. */
    private static Optional<Side> undone(Break event, Analysis analysis) {
        long fork = event.fork().map(Break.Fork::offset).orElse(0L);
        return analysis.lineage().earlier().stream().filter(earlier -> earlier.endedBy().equals(Optional.of(event)))
            .map(Generation::history).filter(history -> history.main().filter(main -> main.held().endOffset() > fork).isPresent())
            .findFirst().map(history -> {
                Clock clock = new Clocks(history, List.of()).main();
                return new Side(stretch(history.main().orElseThrow(), clock, fork, clock.last()), List.of(), false);
            });
    }

    private static Drop drop(Break event, Optional<Side> undone) {
        long fork = event.fork().map(Break.Fork::offset).orElse(0L);
        long keptTime = event.fork().map(Break.Fork::keptTime).filter(LogClock::isTime).orElse(event.time());
        long copiedEnd = undone.map(side -> (long) side.log().until().offset()).orElse(0L);
        return new Drop(new Place(event.time(), fork), keptTime, event.reached() > fork ? event.reached() : copiedEnd);
    }
}
