package kraftaudit.audit.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.English;
import kraftaudit.audit.Locator;
import kraftaudit.audit.quorum.QuorumLines;
import kraftaudit.audit.quorum.QuorumTable;
import kraftaudit.audit.quorum.rows.QuorumRow;
import kraftaudit.audit.quorum.rows.QuorumRow.Place;
import kraftaudit.audit.timing.TookEffect;
import kraftaudit.audit.watermarks.Standing;
import kraftaudit.replay.Status;

/** The lane of the committed voters, with the high watermarks, times and outcomes of the rows that {@code voters} prints. */
final class CommittedLane {
    private static final Set<Place> ON_AXIS = Set.of(Place.IN_LOG, Place.GAP, Place.DIVERGED);

    private CommittedLane() {
    }

    /** @param sets the sets of voters on the main branch, which give each bar its label, its colour and its record */
    static Lane of(QuorumTable table, Lane sets) {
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
            if (set.isPresent() && set.equals(previousSet) && !becomesUndecided) {
                bars.add(extended(bars.remove(bars.size() - 1), row));
            } else if (row.standing() == Standing.STALLED && set.isPresent() && !bars.isEmpty()) {
                bars.add(stalled(bar(row, set), bars.get(bars.size() - 1)));
            } else {
                boolean followsOtherSet = previousSet.isPresent() && !set.equals(previousSet);
                add(bars, bar(row, set), followsOtherSet ? table.delayOf(row) : Optional.empty());
            }
            previousSet = set;
            previous = row.standing();
        }
        return new Lane(sets.subject(), sets.row(), sets.name(), sets.detail(), sets.copy(), sets.clock(), bars);
    }

    /** While a change waits for a majority, the voters before it stay committed. */
    private static void add(List<Item> bars, Item next, Optional<TookEffect> delay) {
        long from = Math.max(next.timestampFrom(), delay.map(TookEffect::from).orElse(OptionalLong.empty()).orElse(-1));
        if (from == next.timestampFrom()) {
            bars.add(next);
            return;
        }
        Item before = bars.remove(bars.size() - 1);
        bars.add(during(before, before.offsetTo(), before.timestampFrom(), from));
        bars.add(during(next, next.offsetTo(), from, Math.max(from, next.timestampTo())));
    }

    /** While a change is still stalled, its bar has the voters before it. */
    private static Item stalled(Item bar, Item before) {
        if (!(before.fact() instanceof Fact.Voters committed && bar.fact() instanceof Fact.Voters written)) {
            return bar;
        }
        String label = "{" + English.list(committed.ids()) + "}, change to {" + English.list(written.ids()) + "} stalled";
        return new Item(bar.kind(), bar.offsetFrom(), bar.offsetTo(), bar.timestampFrom(), bar.timestampTo(), bar.status(), label,
            bar.locator()).with(committed);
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
            status, set.label(), set.locator()).with(set.fact());
    }

    private static Item extended(Item bar, QuorumRow row) {
        return during(bar, row.last().orElseThrow(), bar.timestampFrom(), row.until());
    }

    private static Item during(Item bar, long offsetTo, long from, long until) {
        return new Item(bar.kind(), bar.offsetFrom(), offsetTo, from, until, bar.status(), bar.label(), bar.locator())
            .with(bar.fact());
    }
}
