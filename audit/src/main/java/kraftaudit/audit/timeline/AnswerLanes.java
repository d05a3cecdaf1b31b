package kraftaudit.audit.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import kraftaudit.audit.Locator;
import kraftaudit.audit.MetadataVersions;
import kraftaudit.audit.quorum.rows.QuorumRow;
import kraftaudit.audit.quorum.QuorumTable;
import kraftaudit.audit.quorum.QuorumWords;
import kraftaudit.audit.quorum.Split;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.LogState;

/** The lanes that show the central table and a split. They have the same high watermarks as {@code voters}. */
final class AnswerLanes {
    private final Timeline timeline;
    private final QuorumTable table;
    private final CaptureHistory cluster;

    AnswerLanes(Timeline timeline, QuorumTable table) {
        this.timeline = timeline;
        this.table = table;
        cluster = table.cluster().cluster();
    }

    /** What a row shows on a lane. Rows in a line that show the same are one item. */
    private record Shown(Kind kind, String label) {
    }

    Lane metadataVersion() {
        return lane(Subject.Type.METADATA_VERSION, LogState.METADATA_VERSION, row -> {
            Optional<Integer> level = row.facts().flatMap(QuorumRow.Facts::level);
            if (level.isEmpty() && row.facts().flatMap(QuorumRow.Facts::required).isEmpty()) {
                return Optional.of(new Shown(Kind.UNKNOWN, "unknown"));
            }
            return level.map(known -> new Shown(Kind.LEVEL, MetadataVersions.shown(known)));
        });
    }

    Lane clusterIdCheck() {
        return lane(Subject.Type.CLUSTER_ID, "cluster id check", row -> Optional.of(new Shown(switch (row.clusterIdResult()) {
            case PASS -> Kind.CLUSTER_ID;
            case FAIL -> Kind.DAMAGE;
            case NOT_APPLICABLE -> Kind.LEVEL;
            case UNDECIDED -> Kind.UNKNOWN;
        }, QuorumWords.check(row))));
    }

    private Lane lane(Subject.Type type, String name, Function<QuorumRow, Optional<Shown>> view) {
        String copy = cluster.main().flatMap(main -> main.copies().stream().findFirst()).orElse("");
        List<Item> items = new ArrayList<>();
        Optional<Shown> previous = Optional.empty();
        for (QuorumRow row : table.rows()) {
            boolean onAxis = row.place() == QuorumRow.Place.IN_LOG || row.place() == QuorumRow.Place.GAP;
            Optional<Shown> shown = onAxis ? view.apply(row) : Optional.empty();
            if (shown.isPresent()) {
                Optional<Item> begun = shown.equals(previous) ? Optional.of(items.remove(items.size() - 1)) : Optional.empty();
                long from = begun.map(Item::offsetFrom).orElse(Math.max(0, row.first().orElseThrow() - 1));
                items.add(new Item(shown.get().kind(), from, row.last().orElseThrow(),
                    begun.map(Item::timestampFrom).orElse(row.from()), row.until(), Optional.empty(), shown.get().label(),
                    Locator.offset(copy, from)));
            }
            previous = shown;
        }
        return new Lane(Subject.of(type), name, name, "", "", timeline.clock(), items);
    }

    /** A lane for each side, from the moment at which the first of them went its own way. */
    List<Lane> splits() {
        List<Lane> lanes = new ArrayList<>();
        Clocks clocks = new Clocks(cluster);
        for (Split split : Split.all(cluster)) {
            List<Split.Side> sides = List.of(split.other(), split.main());
            long began = (long) sides.stream().mapToDouble(side -> clocks.of(side.branch()).timeAt(split.offset())).min()
                .orElseThrow();
            for (Split.Side side : sides) {
                Branch branch = side.branch();
                String name = "split, " + side.name();
                Item span = new Item(Kind.DAMAGE, split.offset(), Math.max(split.offset(), branch.held().endOffset()), began,
                    timeline.timeTo(), Optional.empty(), side.name(),
                    Locator.offset(branch.holders().stream().findFirst().orElse(""), split.offset()));
                if (lanes.stream().noneMatch(lane -> lane.row().equals(name))) {
                    lanes.add(new Lane(Subject.of(Subject.Type.FINDINGS, branch), name, name, side.name(), "", clocks.of(branch),
                        List.of(span)));
                }
            }
        }
        return lanes;
    }
}
