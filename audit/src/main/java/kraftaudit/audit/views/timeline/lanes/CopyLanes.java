package kraftaudit.audit.views.timeline.lanes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.views.timeline.Clock;
import kraftaudit.audit.views.timeline.Clocks;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.reader.batch.Damage;
import kraftaudit.reader.batch.Region;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.batch.Zeros;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.quorum.LogParts;

/** For every copy: what it holds and on which branch, its segments, checkpoints and damage. */
final class CopyLanes {
    private CopyLanes() {
    }

    static List<Lane> of(CaptureHistory history, Clocks clocks) {
        List<Lane> lanes = new ArrayList<>();
        for (CopyHistory copy : history.copies()) {
            String name = copy.id().name();
            HeldOffsets line = copy.held();
            String detail = line.isEmpty() ? "no record" : line.startOffset() + " … " + (line.endOffset() - 1);
            Optional<Branch> branch = clocks.branchOf(copy);
            Clock clock = branch.map(clocks::of).orElse(new Clock.Builder().build());
            // A collector begins a new copy every month. They share a row, so that only real gaps show.
            boolean isOneOfMany = !CopyDates.isDisk(copy) && history.series().of(copy.id().nodeId().orElse(-1)).size() > 1;
            String row = isOneOfMany ? "node" + copy.id().nodeId().orElseThrow() : name;
            detail = isOneOfMany ? "collected" : detail;
            lanes.add(new Lane(Subject.of(Subject.Type.LOG), row, "log", detail, name, clock, log(history, copy, branch)));
            lanes.add(new Lane(Subject.of(Subject.Type.FILES), row, "segments", detail, name, clock, segments(copy)));
            lanes.add(new Lane(Subject.of(Subject.Type.FILES), row, "checkpoints", detail, name, clock, checkpoints(copy)));
            lanes.add(new Lane(Subject.of(Subject.Type.FILES), row, "damage", detail, name, clock, damage(copy)));
        }
        return lanes;
    }

    // ---- what is held ----

    private static List<Item> log(CaptureHistory history, CopyHistory copy, Optional<Branch> branch) {
        List<Item> items = new ArrayList<>();
        HeldOffsets line = copy.held();
        if (line.isEmpty()) {
            return items;
        }
        String name = copy.id().name();
        OptionalLong parts = history.main().map(main -> main.held().divergence(line)).orElse(OptionalLong.empty());
        long fork = parts.orElse(line.endOffset());
        long proven = LogParts.finalEndOf(history, copy, branch);
        long last = copy.epochs().isEmpty() ? -1 : copy.epochs().get(copy.epochs().size() - 1).lastTimestamp();
        for (EpochRange piece : pieces(line)) {
            held(items, Kind.LOG, name, piece.baseOffset(), Math.min(piece.endOffset(), Math.min(fork, proven)), Status.PROVEN,
                last, line);
            held(items, Kind.LOG, name, Math.max(piece.baseOffset(), proven), Math.min(piece.endOffset(), fork), Status.UNPROVEN,
                last, line);
            if (piece.endOffset() > fork) {
                long from = Math.max(piece.baseOffset(), fork);
                Status status = LogParts.ofTail(history, line, from, piece.endOffset());
                held(items, Kind.DEAD_BRANCH, name, from, piece.endOffset(), status, last, line);
            }
        }
        for (EpochRange gap : line.gaps()) {
            items.add(new Item(Kind.GAP, gap.baseOffset(), gap.endOffset(), -1, -1, Optional.empty(),
                "offsets " + gap.baseOffset() + " to " + (gap.endOffset() - 1) + " are missing or damaged",
                Locator.offset(name, gap.baseOffset())));
        }
        return items;
    }

    private static void held(List<Item> items, Kind kind, String name, long from, long to, Status status, long last,
        HeldOffsets line) {
        if (to > from) {
            String label = kind == Kind.LOG ? from + " to " + (to - 1) + (status == Status.PROVEN ? " final" : " written")
                : (status == Status.LOST ? "dead branch from " : "leaves the main branch at ") + from;
            items.add(new Item(kind, from, to, -1, to == line.endOffset() ? last : -1, Optional.of(status), label,
                Locator.offset(name, from)));
        }
    }

    /** The ranges without their epochs, with neighbours joined. */
    private static List<EpochRange> pieces(HeldOffsets line) {
        List<EpochRange> pieces = new ArrayList<>();
        for (EpochRange range : line.ranges()) {
            EpochRange last = pieces.isEmpty() ? null : pieces.get(pieces.size() - 1);
            if (last != null && last.endOffset() == range.baseOffset()) {
                pieces.set(pieces.size() - 1, new EpochRange(last.baseOffset(), range.endOffset(), -1));
            } else {
                pieces.add(new EpochRange(range.baseOffset(), range.endOffset(), -1));
            }
        }
        return pieces;
    }

    // ---- files ----

    private static List<Item> segments(CopyHistory copy) {
        List<Item> items = new ArrayList<>();
        for (Scan segment : copy.scan().segments()) {
            List<Run> runs = segment.regions().stream().filter(Run.class::isInstance).map(Run.class::cast).toList();
            if (!runs.isEmpty()) {
                Run first = runs.get(0);
                Run last = runs.get(runs.size() - 1);
                long from = runs.stream().mapToLong(Run::baseOffset).min().getAsLong();
                long to = runs.stream().mapToLong(Run::endOffset).max().getAsLong();
                items.add(new Item(Kind.SEGMENT, from, to, from == first.baseOffset() ? first.firstBatch().timestamp() : -1,
                    to == last.endOffset() ? last.lastTimestamp() : -1, Optional.empty(),
                    Places.baseName(segment.file().name()) + ", " + segment.length() + " bytes",
                    Places.file(copy.id().name(), segment.file())));
            }
        }
        return items;
    }

    private static List<Item> checkpoints(CopyHistory copy) {
        List<Item> items = new ArrayList<>();
        for (CheckpointFacts checkpoint : copy.checkpoints()) {
            String label = "checkpoint " + checkpoint.id().endOffset() + " of epoch " + checkpoint.id().epoch()
                + (checkpoint.usable() || checkpoint.whyNot().isEmpty() ? "" : ", " + checkpoint.whyNot());
            items.add(new Item(Kind.CHECKPOINT, checkpoint.id().endOffset(), checkpoint.id().endOffset(), checkpoint.timestamp(),
                checkpoint.timestamp(), Optional.of(Status.PROVEN), label, Places.file(copy.id().name(), checkpoint.file())));
        }
        for (CheckpointFacts bootstrap : copy.bootstraps()) {
            items.add(new Item(Kind.BOOTSTRAP, 0, 0, -1, -1, Optional.empty(), Places.baseName(bootstrap.file().name()),
                Places.file(copy.id().name(), bootstrap.file())));
        }
        return items;
    }

    private static List<Item> damage(CopyHistory copy) {
        List<Item> items = new ArrayList<>();
        for (Scan segment : copy.scan().segments()) {
            long next = copy.held().startOffset();
            for (Region region : segment.regions()) {
                switch (region) {
                    case Run run -> next = run.endOffset();
                    case Damage damage -> {
                        long from = Math.max(0, damage.baseOffset().orElse(next));
                        long to = Math.max(from, damage.endOffset().orElse(from));
                        items.add(damage(copy, segment, damage, from, to));
                    }
                    case Zeros _ -> { }
                }
            }
        }
        for (CheckpointFacts checkpoint : copy.checkpoints()) {
            checkpoint.scan().ifPresent(scan -> scan.regions().forEach(region -> {
                if (region instanceof Damage damage) {
                    items.add(damage(copy, scan, damage, checkpoint.id().endOffset(), checkpoint.id().endOffset()));
                }
            }));
        }
        return items;
    }

    private static Item damage(CopyHistory copy, Scan scan, Damage damage, long from, long to) {
        String label = damage.reason() + " at position " + damage.position() + ", " + damage.length() + " bytes"
            + (damage.field().isEmpty() ? "" : ": " + damage.field() + " " + damage.found() + ", expected " + damage.expected());
        return new Item(Kind.DAMAGE, from, to, -1, -1, Optional.empty(), label,
            new Locator(copy.id().name(), -1, Places.baseName(scan.file().name()), damage.position()));
    }
}
