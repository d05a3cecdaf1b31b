package kraftaudit.audit.views.timeline.lanes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.voters.Standing;
import kraftaudit.audit.print.English;
import kraftaudit.audit.verdict.table.QuorumLines;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumRow.Place;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.audit.views.timeline.Clock;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.Status;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.timing.SilentEnd;
import kraftaudit.replay.quorum.watermark.Stall;

/** The lane of the committed voters, with the high watermarks, times and outcomes of the rows that {@code voters} prints. */
final class CommittedLane {
    private static final Set<Place> ON_AXIS = Set.of(Place.IN_LOG, Place.GAP, Place.DIVERGED);

    private CommittedLane() {
    }

    /** The same lanes, with the committed voters in place of the written ones. */
    static List<Lane> among(List<Lane> lanes, QuorumTable table) {
        Optional<Lane> main = lanes.stream().filter(lane -> lane.subject().isMain(Subject.Type.VOTER_SETS)).findFirst()
            .map(sets -> of(table, sets));
        return lanes.stream().map(lane -> !lane.subject().is(Subject.Type.VOTER_SETS) || main.isEmpty() ? lane
            : lane.subject().onlyOn().isEmpty() ? main.get() : lane.mapped(bar -> afterChange(bar, main.get()))).toList();
    }

    /** The other side of a split can begin while a change of their common past is still taking effect. */
    private static Item afterChange(Item bar, Lane main) {
        double from = LogClock.isTime(bar.timestampFrom()) ? bar.timestampFrom() : Double.NEGATIVE_INFINITY;
        return main.items().stream().filter(change -> change.fact() instanceof Fact.Changing changing
                && bar.fact() instanceof Fact.Voters voters && voters.ids().equals(changing.to())
                && change.offsetFrom() < bar.offsetFrom() && from < change.timestampTo()
                && main.clock().timeAt(bar.offsetFrom() - 1) < change.timestampTo())
            .findFirst().map(change -> during(bar, bar.offsetTo(), change.timestampTo(),
                Math.max(change.timestampTo(), bar.timestampTo()))).orElse(bar);
    }

    /** @param sets the sets of voters on the main branch, which give each bar its label, its number and its record */
    private static Lane of(QuorumTable table, Lane sets) {
        Set<OptionalLong> printed = QuorumLines.ofVoters(table).stream().flatMap(line -> line.row().stream())
            .map(QuorumRow::first).collect(Collectors.toSet());
        List<Item> bars = new ArrayList<>();
        Optional<Item> previousSet = Optional.empty();
        Standing previous = Standing.NOT_EXAMINED;
        for (QuorumRow row : table.rows()) {
            if (!ON_AXIS.contains(row.place()) || row.last().orElseThrow() == 0) {
                continue;
            }
            Optional<Item> set = row.facts().flatMap(any -> setAt(sets, row.last().orElseThrow()));
            boolean becomesUndecided = printed.contains(row.first()) && row.standing() == Standing.UNDECIDED
                && previous != Standing.UNDECIDED;
            boolean followsBar = previousSet.isPresent() && set.isPresent();
            if (followsBar && set.equals(previousSet) && !becomesUndecided) {
                extend(bars, row);
            } else if (followsBar && !row.facts().orElseThrow().nodesAreKnown() && row.standing() != Standing.SPLIT) {
                addOpenChange(bars, row, bar(row, set));
            } else if (followsBar) {
                addCommittedChange(bars, row, bar(row, set));
            } else {
                bars.add(bar(row, set));
            }
            previousSet = set;
            previous = row.standing();
        }
        long silent = SilentEnd.until(table.cluster().analysis().quorum());
        if (!bars.isEmpty() && silent > bars.getLast().timestampTo()) {
            Item last = bars.removeLast();
            bars.add(during(last, last.offsetTo(), last.timestampFrom(), silent));
        }
        Analysis analysis = table.cluster().analysis();
        List<Break> breaks = Generations.breaksOf(analysis).stream().filter(event -> hidesVoters(event, analysis)).toList();
        return new Lane(sets.subject(), sets.row(), sets.name(), sets.detail(), sets.copy(), sets.clock(),
            bars.stream().flatMap(bar -> withoutUndoneTime(bar, breaks, sets.clock()).stream()).toList());
    }

    /** The present log does not show the voters of a time that a restore took back, or in which another log was in use. */
    private static boolean hidesVoters(Break event, Analysis analysis) {
        long last = event.during().last() - 1;
        return event.kind() == Break.Kind.INTERLUDE || event.kind().isSuccession()
            && LogClock.isTime(event.undoneTime().first()) && analysis.quorum().lacksRecordsOf(last);
    }

    private static List<Item> withoutUndoneTime(Item bar, List<Break> breaks, Clock clock) {
        List<Item> parts = new ArrayList<>();
        Item rest = bar;
        for (Break event : breaks) {
            boolean isRestore = event.kind().isSuccession();
            Interval undone = isRestore ? event.undoneTime() : event.during();
            long from = Math.max(rest.timestampFrom(), undone.first());
            long until = Math.min(rest.timestampTo(), undone.last());
            if (from < until && LogClock.isTime(rest.timestampFrom())) {
                long kept = isRestore ? event.undoneFrom() : clock.endAt(from);
                long cut = Math.max(rest.offsetFrom(), Math.min(rest.offsetTo(), kept));
                parts.add(during(rest, cut, rest.timestampFrom(), from));
                parts.add(new Item(Kind.UNKNOWN, cut, cut, from, until, Optional.empty(), "unknown", Locator.offset("", -1)));
                rest = rest.over(cut, rest.offsetTo(), until, rest.timestampTo());
            }
        }
        parts.add(rest);
        parts.removeIf(part -> part != bar && part.offsetFrom() == part.offsetTo() && part.timestampFrom() == part.timestampTo());
        return parts;
    }

    /** New voters are drawn from the time by which they had taken effect. The interval before it gets a bar of its own. */
    private static void addCommittedChange(List<Item> bars, QuorumRow row, Item bar) {
        Item before = bars.getLast();
        if (row.settled() > row.from() && before.fact() instanceof Fact.Voters old
            && bar.fact() instanceof Fact.Voters next && !old.ids().equals(next.ids())) {
            bars.add(new Item(Kind.UNKNOWN, bar.offsetFrom(), bar.offsetFrom(), row.from(), row.settled(), Optional.empty(),
                "changing to " + English.list(next.ids()), Locator.offset("", -1)).with(new Fact.Changing(next.ids())));
        }
        bars.add(during(bar, bar.offsetTo(), row.settled(), Math.max(row.settled(), bar.timestampTo())));
    }

    /** The bar of a change that is not known to be committed has the voters before it. */
    private static void addOpenChange(List<Item> bars, QuorumRow row, Item bar) {
        Item before = bars.getLast();
        if (!(before.fact() instanceof Fact.Voters committed && bar.fact() instanceof Fact.Voters written)) {
            bars.add(bar);
            return;
        }
        Optional<Stall> stall = row.ongoingStall();
        long from = stall.map(ongoing -> Math.max(before.timestampFrom(), ongoing.record().timestamp())).orElse(row.from());
        String label = "{" + English.list(committed.ids()) + "}, change to {" + English.list(written.ids()) + "} "
            + (stall.isPresent() ? "stalled" : "undecided");
        bars.set(bars.size() - 1, during(before, before.offsetTo(), before.timestampFrom(), from));
        bars.add(new Item(bar.kind(), bar.offsetFrom(), bar.offsetTo(), from, bar.timestampTo(),
            stall.isPresent() ? before.status() : Optional.of(Status.UNPROVEN), label, bar.locator())
            .with(committed.open(stall.isEmpty())));
    }

    private static Optional<Item> setAt(Lane sets, long highWatermark) {
        int index = sets.firstAt(highWatermark) - 1;
        return index < 0 ? Optional.empty() : Optional.of(sets.items().get(index)).filter(set -> highWatermark <= set.offsetTo());
    }

    private static Item bar(QuorumRow row, Optional<Item> known) {
        long from = Math.max(0, row.first().orElseThrow() - 1);
        if (known.isEmpty()) {
            return new Item(Kind.UNKNOWN, from, row.last().orElseThrow(), row.from(), row.until(), Optional.empty(),
                row.standing().word(), Locator.offset("", from));
        }
        Item set = known.get();
        Optional<Status> status = set.status().map(own -> row.standing() == Standing.UNDECIDED ? Status.UNPROVEN : own);
        long since = set.fact().fromZeroCheckpoint() ? -1 : row.from();
        return new Item(set.kind(), from, row.last().orElseThrow(), since, row.until(),
            status, set.label(), set.locator())
            .with(set.fact() instanceof Fact.Voters voters ? voters.open(row.standing() == Standing.UNDECIDED) : set.fact());
    }

    /** A change that has no known end is still taking effect during the later rows of the same voters. */
    private static void extend(List<Item> bars, QuorumRow row) {
        Item bar = bars.removeLast();
        long from = bar.timestampFrom();
        if (row.settled() > Math.max(from, row.from()) && !bars.isEmpty() && bars.getLast().fact() instanceof Fact.Changing) {
            from = row.settled();
            Item change = bars.removeLast();
            bars.add(during(change, change.offsetTo(), change.timestampFrom(), from));
        }
        bars.add(during(bar, row.last().orElseThrow(), from, Math.max(from, row.until())));
    }

    private static Item during(Item bar, long offsetTo, long from, long until) {
        return bar.over(bar.offsetFrom(), offsetTo, from, until);
    }
}
