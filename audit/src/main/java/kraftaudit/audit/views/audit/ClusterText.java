package kraftaudit.audit.views.audit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.settings.LevelNames;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.CopyId;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.Steps;
import kraftaudit.replay.quorum.clusterid.ClusterIdRequirement;
import kraftaudit.replay.quorum.clusterid.ClusterIdWrites;
import kraftaudit.replay.quorum.watermark.Leader;
import kraftaudit.replay.quorum.watermark.Leaders;

/** A cluster and its copies as text. */
public final class ClusterText {
    /** How many changes of one value are shown; the timeline has all. */
    private static final int SHOWN = 8;

    private ClusterText() {
    }

    static void render(Page page, AuditReport report, ClusterReport of) {
        CaptureHistory cluster = of.cluster();
        page.table(2, copies(cluster));
        cluster.others().forEach(other -> page.line(2, 6, other.id().name() + ": no metadata log in " + other.id().label()));
        Words.tiedByIdOnly(cluster).ifPresent(line -> page.line(2, 6, line + ": they share no offset"));
        page.blank();
        page.table(2, facts(report, cluster));
    }

    /** A header, then a row for each copy. */
    public static List<List<String>> copies(CaptureHistory cluster) {
        List<List<String>> copies = new ArrayList<>();
        copies.add(List.of("copy", "directory id", "offsets", "last epoch", "checkpoints", "folder"));
        cluster.copies().forEach(copy -> copies.add(copy(copy)));
        return copies;
    }

    /** Facts about a cluster, as names and values. */
    static List<List<String>> facts(AuditReport report, CaptureHistory cluster) {
        List<List<String>> facts = new ArrayList<>();
        facts.add(List.of("cluster id", identity(cluster)));
        cluster.main().ifPresent(branch -> facts(facts, cluster, branch, report.profile().levels()));
        String numbers = ClusterIdRequirement.isWaived(report.profile()) ? "the operator stated that no ClusterIdRecord is needed"
            : ClusterIdRequirement.isNeverNeeded(report.profile()) ? "its jars define no ClusterIdRecord"
            : "ClusterIdRecord is key " + report.profile().apiKey() + ", from metadata.version " + report.profile().firstLevel()
                + " on";
        facts.add(List.of("profile", report.profile().name() + (report.profile().provisional() ? ", provisional" : "") + ": "
            + numbers));
        return facts;
    }

    private static List<String> copy(CopyHistory copy) {
        CopyId id = copy.id();
        String offsets = copy.held().isEmpty() ? "none" : copy.held().startOffset() + " to " + (copy.endOffset() - 1);
        long whole = copy.checkpoints().stream().filter(c -> c.scan().isPresent()).count();
        return List.of(id.name(), id.directoryId().map(Object::toString).orElse("unknown"), offsets,
            copy.held().lastEpoch().isPresent() ? Integer.toString(copy.held().lastEpoch().getAsInt()) : "-",
            Long.toString(whole), id.label());
    }

    private static String identity(CaptureHistory cluster) {
        Map<String, List<String>> byId = new LinkedHashMap<>();
        cluster.directories()
            .forEach(r -> byId.computeIfAbsent(r.clusterId().orElse("none"), id -> new ArrayList<>()).add(r.name()));
        return byId.entrySet().stream().map(e -> e.getKey() + " in meta.properties of " + String.join(", ", e.getValue()))
            .collect(Collectors.joining("; "));
    }

    private static void facts(List<List<String>> facts, CaptureHistory cluster, Branch branch, LevelNames names) {
        LogState state = branch.state();
        facts.add(List.of("ClusterIdRecord", recorded(state)));
        facts.add(List.of("metadata.version", levels(state.metadataVersion(), names::shown, "not recorded")));
        String formatted = formatted(cluster, names);
        if (!formatted.isEmpty()) {
            facts.add(List.of("formatted at", formatted));
        }
        facts.add(List.of("kraft.version", levels(state.kraftVersion())));
        String others = features(state);
        if (!others.isEmpty()) {
            facts.add(List.of("other features", others));
        }
        facts.add(List.of("leaders", leaders(cluster, branch)));
    }

    private static String recorded(LogState state) {
        ClusterIdWrites all = new ClusterIdWrites(state);
        List<LogState.Sourced> records = all.applied();
        if (records.isEmpty()) {
            return "none";
        }
        Event.ClusterId first = (Event.ClusterId) records.get(0).event();
        OptionalInt writer = all.writer(first.at());
        String later = records.size() == 1 ? "" : "; again at " + records.stream().skip(1).limit(SHOWN)
            .map(r -> r.event().at().offset() + (((Event.ClusterId) r.event()).clusterId().equals(first.clusterId()) ? ""
                : " (" + ((Event.ClusterId) r.event()).clusterId() + ")")).collect(Collectors.joining(", "))
                + more(records.size() - 1);
        return first.clusterId() + " at offset " + first.at().offset() + ", epoch " + first.at().epoch()
            + (writer.isPresent() ? ", written by leader " + writer.getAsInt() : "") + later;
    }

    /** Features that changed at the same offset share an entry. */
    private static String features(LogState state) {
        Map<String, List<String>> byChanges = new LinkedHashMap<>();
        state.features().forEach((name, steps) -> {
            if (!name.equals(LogState.METADATA_VERSION)) {
                List<Level> changes = changes(steps, String::valueOf);
                boolean once = changes.size() == 1;
                byChanges.computeIfAbsent(once ? changes.get(0).since() : " " + levels(steps), c -> new ArrayList<>())
                    .add(name + (once ? " " + changes.get(0).level() : ""));
            }
        });
        return byChanges.entrySet().stream().map(e -> String.join(", ", e.getValue()) + e.getKey())
            .collect(Collectors.joining("; "));
    }

    private record Level(String level, String since) {
    }

    private static String levels(Steps<Integer> steps) {
        return levels(steps, String::valueOf, "0, not recorded");
    }

    private static String levels(Steps<Integer> steps, Function<Integer, String> shown, String none) {
        if (steps == null) {
            return "not recorded";
        }
        List<Level> changes = changes(steps, shown);
        return changes.isEmpty() ? none
            : changes.stream().limit(SHOWN).map(change -> change.level() + change.since()).collect(Collectors.joining(", "))
            + more(changes.size());
    }

    /** The changes of a level, without records that repeat it. */
    private static List<Level> changes(Steps<Integer> steps, Function<Integer, String> shown) {
        List<Level> changes = new ArrayList<>();
        String last = "";
        for (Step<Integer> step : steps.steps()) {
            String level = !step.known() ? "unknown"
                : step.value().map(shown).orElse("");
            if (!level.equals(last) && !(level.isEmpty() && changes.isEmpty())) {
                changes.add(new Level(level.isEmpty() ? "none" : level,
                    step.offset() < 0 ? " from the start" : " from high watermark " + (step.offset() + 1)));
            }
            last = level;
        }
        return changes;
    }

    private static String more(int count) {
        return count > SHOWN ? " and " + (count - SHOWN) + " more" : "";
    }

    private static String formatted(CaptureHistory cluster, LevelNames names) {
        Map<String, List<String>> byLevel = new LinkedHashMap<>();
        for (CopyHistory copy : cluster.copies()) {
            for (CheckpointFacts bootstrap : copy.bootstraps()) {
                Integer level = bootstrap.features().get(LogState.METADATA_VERSION);
                if (level != null) {
                    byLevel.computeIfAbsent(names.shown(level), l -> new ArrayList<>()).add(copy.id().name());
                }
            }
        }
        return byLevel.entrySet().stream().map(e -> e.getKey() + " ("
            + e.getValue().stream().distinct().collect(Collectors.joining(", ")) + ")")
            .collect(Collectors.joining("; "));
    }

    private static String leaders(CaptureHistory cluster, Branch branch) {
        List<Leader> changes = List.copyOf(new TreeMap<>(Leaders.all(cluster, branch)).values());
        if (changes.isEmpty()) {
            return "none recorded";
        }
        int from = Math.max(0, changes.size() - SHOWN);
        return (from > 0 ? from + " before, then " : "") + changes.stream().skip(from)
            .map(leader -> leader.id() + (leader.offset().isPresent() ? " from offset " + leader.offset().getAsLong()
                : " according to the quorum-state of " + leader.copy()) + " (epoch " + leader.epoch() + ")")
            .collect(Collectors.joining(", "));
    }
}
