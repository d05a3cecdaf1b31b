package kraftaudit.audit.verdict.answers;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.JarWords;
import kraftaudit.audit.facts.Lookalikes;
import kraftaudit.audit.facts.words.RegistrationWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.start.UpgradeChecks;
import kraftaudit.audit.verdict.table.CheckedLog;
import kraftaudit.audit.verdict.table.ClusterIdNow;
import kraftaudit.audit.verdict.table.ClusterIdWords;
import kraftaudit.reader.event.VersionRange;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.quorum.evidence.Registrations;

/**
 * Whether the cluster records its id as KIP-1262 wants. Below the first level that does, whether it can move to that level.
 *
 * @param state     what holds now
 * @param obstacles what keeps the cluster from moving to the first level that supports it, as clauses; empty if nothing is known
 *                  to
 */
public record Readiness(State state, List<String> obstacles, String reason) implements Answer {
    private static final String CHECK = "Cluster id check";

    public Readiness {
        obstacles = List.copyOf(obstacles);
    }

    /** What holds now. */
    public enum State {
        /** metadata.version is below the first level. */
        NOT_NEEDED("not yet needed"),
        /** The id is recorded, and no rule about it is broken. */
        RECORDED("recorded"),
        /** A rule about it is broken. */
        BROKEN("BROKEN"),
        /** The files do not decide it. */
        UNKNOWN("unknown");

        private final String word;

        State(String word) {
            this.word = word;
        }
    }

    /** {@link ClusterIdNow} in words. */
    static Readiness of(CheckedLog table) {
        ClusterIdNow now = ClusterIdNow.of(table);
        Analysis analysis = table.cluster().analysis();
        String level = now.level().map(analysis.profile().levels()::shown).orElse("not set");
        return switch (now.result()) {
            case FAIL -> new Readiness(State.BROKEN, List.of(), ClusterIdWords.whyItFails(table));
            case UNDECIDED -> new Readiness(State.UNKNOWN, List.of(), ClusterIdWords.whyUndecided(table));
            case NOT_APPLICABLE -> ClusterIdWords.exemption(table).map(why -> new Readiness(State.NOT_NEEDED, List.of(), why))
                .orElseGet(() -> notNeeded(level, analysis));
            case PASS -> new Readiness(State.RECORDED, List.of(), "cluster id " + now.id().orElseThrow()
                + now.level().map(known -> ", metadata.version " + level).orElse("")
                + now.bootstrap().map(file -> ", in " + file.file().ownName()).orElse("")
                + Lookalikes.found(analysis.profile()).map(numbers -> "; " + numbers).orElse(""));
        };
    }

    private static Readiness notNeeded(String level, Analysis analysis) {
        int first = analysis.profile().firstLevel();
        List<String> obstacles = obstacles(analysis, first);
        return new Readiness(State.NOT_NEEDED, obstacles, "metadata.version is " + level + "; required from " + first + " on"
            + (analysis.profile().provisional() ? " (provisional)" : JarWords.accordingTo(analysis.profile()))
            + (obstacles.isEmpty() ? "" : "; upgrade to " + first + " blocked: " + String.join(", ", obstacles)));
    }

    /** This answer in the words that {@code voters}, the report and the window use for the check. */
    public Answer asCheck() {
        return new NodeAnswer(CHECK, switch (state) {
            case NOT_NEEDED -> "not applicable";
            case RECORDED -> "passes";
            case BROKEN -> "FAILS";
            case UNKNOWN -> "undecided";
        }, reason + "; KIP-1262");
    }

    /** For the first screen: what blocks an upgrade is the same for nearly every cluster. */
    Answer brief(ClusterReport report) {
        return new NodeAnswer(CHECK, asCheck().answer(), switch (state) {
            case NOT_NEEDED -> whyNotNeeded(CheckedLog.undated(report)) + "; " + ClusterIdWords.agreement(report.analysis());
            case RECORDED -> report.cluster().clusterIds().isEmpty() ? reason
                : "the cluster id is recorded as KIP-1262 requires" + ClusterIdWords.ifCommitted(CheckedLog.undated(report));
            case BROKEN -> ClusterIdWords.whereItFails(CheckedLog.undated(report)).orElse(reason);
            case UNKNOWN -> reason + ClusterIdWords.disagreement(report.analysis()).map(nodes -> "; " + nodes).orElse("");
        });
    }

    private static String whyNotNeeded(CheckedLog table) {
        return ClusterIdWords.exemption(table).orElseGet(() -> ClusterIdNow.of(table).level()
            .map(level -> "metadata.version " + table.cluster().analysis().profile().levels().name(level))
            .orElse("no metadata.version is set yet"));
    }

    private static List<String> obstacles(Analysis analysis, int first) {
        List<String> obstacles = new ArrayList<>();
        List<Registrations.Registration> nodes = Registrations.of(analysis.quorum()).current();
        List<Registrations.Registration> behind = nodes.stream().filter(node -> {
            VersionRange range = node.features().get(LogState.METADATA_VERSION);
            return range != null && range.max() < first;
        }).toList();
        if (!behind.isEmpty()) {
            obstacles.add(behind.size() == nodes.size() ? "no node supports " + first
                : English.and(behind.stream().map(RegistrationWords::subject).toList())
                    + (behind.size() == 1 ? " does" : " do") + " not support " + first);
        }
        obstacles.addAll(UpgradeChecks.ofClusterId(analysis.cluster()));
        return obstacles;
    }

    @Override
    public String question() {
        return "KIP-1262";
    }

    @Override
    public String answer() {
        return state.word;
    }
}
