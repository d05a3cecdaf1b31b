package kraftaudit.audit.views.changes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.facts.words.ChangeSentences;
import kraftaudit.audit.facts.words.PartitionSentences;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.Value;

/**
 * The state as text, a table for each kind. Each setting has a row of its own; other entities have one row, with the record that
 * changed them last.
 *
 * @param committedEnd values that were set from this offset on are marked
 * @param details whether every value gets a row of its own
 */
public record StateText(CaptureHistory cluster, Consumer<String> out, Style style, boolean details, long committedEnd) {
    /** Attributes that most readers do not need; {@code --details} shows them. */
    private static final Set<String> LEFT_OUT = Set.of("incarnationId", "brokerEpoch", "features", "logDirs");
    private static final Pattern RANGE_ABOVE_ZERO = Pattern.compile("(\\S+) (?:\\d+-)?[1-9]\\d*");
    /** Its level is in a control record, and not in the state. */
    private static final String KRAFT_VERSION = "kraft.version";
    /** How many rows are laid out as one table. */
    private static final int TABLE = 1000;

    /**
     * Writes the wanted part of a state.
     *
     * @return whether there was anything
     */
    public boolean write(ClusterState state, Wanted wanted) {
        boolean any = false;
        for (Kind kind : Kind.values()) {
            List<List<String>> rows = new ArrayList<>();
            boolean[] begun = {false};
            try (Stream<Entity> entities = state.entities(kind).filter(wanted::wants)) {
                entities.forEach(entity -> {
                    rows.addAll(rows(entity));
                    if (rows.size() >= TABLE) {
                        table(kind, begun, rows);
                    }
                });
            }
            table(kind, begun, rows);
            any |= begun[0];
            if (kind == Kind.FEATURE && begun[0] && state.entities(kind).allMatch(wanted::wants)) {
                writeUnusedFeatures(state);
            }
        }
        return any;
    }

    /** A feature at level 0 has no record. Raising metadata.version leaves the other features as they are. */
    private void writeUnusedFeatures(ClusterState state) {
        List<List<String>> supported = Stream.concat(state.entities(Kind.BROKER), state.entities(Kind.CONTROLLER))
            .map(StateText::supportedFeatures).toList();
        List<String> unused = supported.stream().limit(1).flatMap(List::stream)
            .filter(name -> !name.equals(KRAFT_VERSION) && supported.stream().allMatch(names -> names.contains(name)))
            .filter(name -> state.entities(Kind.FEATURE).noneMatch(feature -> feature.name().equals(name))).sorted().toList();
        if (!unused.isEmpty() && !state.isPartial()) {
            out.accept(new Page(style).line(2, 2, "Supported by all registered nodes, but off (level 0): " + English.and(unused)
                + ".").toString());
        }
    }

    /** The features for which a node has registered a level above 0. */
    private static List<String> supportedFeatures(Entity node) {
        List<String> ranges = node.names("features");
        return ranges.stream().map(RANGE_ABOVE_ZERO::matcher).filter(Matcher::matches).map(range -> range.group(1)).toList();
    }

    private void table(Kind kind, boolean[] begun, List<List<String>> rows) {
        if (!rows.isEmpty()) {
            Page page = new Page(style);
            if (!begun[0]) {
                page.heading(heading(kind));
                if (kind == Kind.ACL) {
                    page.line(2, 2, "Not in the log: super users, and what brokers allow without an ACL (super.users, "
                        + "allow.everyone.if.no.acl.found).");
                }
                rows.add(0, List.of("set at", "time", "name", "value"));
            }
            begun[0] = true;
            out.accept(page.table(2, rows).toString());
            rows.clear();
        }
    }

    private static String heading(Kind kind) {
        return switch (kind) {
            case CLUSTER -> "Cluster";
            case FEATURE -> "Features";
            case CONTROLLER -> "Controllers";
            case BROKER -> "Brokers";
            case TOPIC -> "Topics";
            case PARTITION -> "Partitions";
            case CONFIG -> "Dynamic configs";
            case ACL -> "ACLs";
            case QUOTA -> "Client quotas";
            case USER -> "SCRAM users";
            case TOKEN -> "Delegation tokens";
            case UNKNOWN -> "Not understood";
        };
    }

    private List<List<String>> rows(Entity entity) {
        int[] given = IntStream.range(0, entity.size()).filter(i -> entity.value(i) != Value.NONE).toArray();
        if (given.length == 0) {
            // Only later records show it.
            return entity.kind().hasLooseAttributes() ? List.of() : List.of(List.of("", "", entity.name(),
                entity.isNamed() ? "unknown, and it may not exist yet" : "only this id is known"));
        }
        if (details || entity.kind().hasLooseAttributes()) {
            return IntStream.of(given).mapToObj(i -> row(entity, entity.origin(i), entity.attribute(i) + " = " + entity.value(i)))
                .toList();
        }
        Origin last = IntStream.of(given).mapToObj(entity::origin).max(Comparator.comparingLong(Origin::offset)).orElseThrow();
        if (entity.kind() == Kind.TOPIC) {
            return List.of(row(entity, last, English.count(entity.partitionCount(), "partition")));
        }
        if (entity.kind() == Kind.PARTITION) {
            return List.of(row(entity, last, PartitionSentences.state(entity)));
        }
        return List.of(row(entity, last, String.join("; ",
            IntStream.of(given).filter(i -> !LEFT_OUT.contains(entity.attribute(i)))
            .mapToObj(i -> entity.attribute(i) + " " + ChangeSentences.shown(entity.attribute(i), entity.value(i))).toList())));
    }

    private List<String> row(Entity entity, Origin origin, String value) {
        Status status = origin.checkpoint() ? Status.PROVEN : cluster.status(origin.offset(), origin.epoch());
        String doubt = origin.checkpoint() || origin.offset() < committedEnd ? "" : " (perhaps not committed yet)";
        return List.of(origin.checkpoint() ? "before " + (origin.offset() + 1) : Long.toString(origin.offset()),
            origin.checkpoint() ? "" : Times.local(origin.timestamp()).orElse("no time"), entity.name(),
            value + (status == Status.PROVEN ? doubt : " (" + status + ")"));
    }
}
