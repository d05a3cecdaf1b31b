package kraftaudit.audit.answers;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.English;
import kraftaudit.audit.Lookalikes;
import kraftaudit.audit.MetadataVersions;
import kraftaudit.audit.Profiles;
import kraftaudit.audit.Registrations;
import kraftaudit.audit.Severity;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.start.UpgradeChecks;
import kraftaudit.audit.watermarks.UnnamedVoters;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.event.VersionRange;
import kraftaudit.reader.record.Profile;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;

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

    static Readiness of(Analysis analysis, Profile ofCapture) {
        Profile profile = Profiles.replacedBy(analysis.profile()).isPresent() ? analysis.profile() : ofCapture;
        CaptureHistory history = analysis.cluster();
        Optional<Integer> level = level(history);
        if (level.isEmpty()) {
            return new Readiness(State.UNKNOWN, List.of(), "the files do not show metadata.version");
        }
        int first = profile.firstLevel();
        String provisional = profile.provisional() ? " (provisional)" : "";
        if (level.get() >= first) {
            return supported(history, profile, level.get());
        }
        List<String> obstacles = obstacles(analysis, first);
        return new Readiness(State.NOT_NEEDED, obstacles,
            "metadata.version is " + MetadataVersions.shown(level.get()) + "; due from "
            + first + " on" + provisional + (obstacles.isEmpty() ? ""
            : "; upgrade to " + first + " blocked: " + String.join(", ", obstacles)));
    }

    private static Readiness supported(CaptureHistory history, Profile profile, int level) {
        String shown = MetadataVersions.shown(level);
        Optional<CheckpointFacts> file = loggedLevel(history).isPresent() ? Optional.empty() : levelFile(history);
        Optional<Step<String>> logged = history.main().map(main -> main.state().clusterId().at(Long.MAX_VALUE));
        Optional<String> id = file.isPresent() ? file.get().clusterIds().stream().findFirst() : logged.flatMap(Step::value);
        String source = file.map(facts -> ", in " + facts.file().ownName()).orElse("");
        if (id.isPresent() && !UnnamedVoters.of(history).isEmpty()) {
            return new Readiness(State.UNKNOWN, List.of(), "cluster id " + id.get() + " is recorded, but "
                + UnnamedVoters.WHY_UNDECIDED);
        }
        if (id.isPresent()) {
            return new Readiness(State.RECORDED, List.of(), "cluster id " + id.get() + ", metadata.version " + shown + source
                + Lookalikes.found(profile).map(numbers -> "; " + numbers).orElse(""));
        }
        boolean onlyFormatted = file.filter(facts -> facts.id().endOffset() == 0).isPresent();
        if (onlyFormatted || file.isEmpty() && logged.filter(Step::known).isEmpty()) {
            return new Readiness(State.UNKNOWN, List.of(), "metadata.version is " + shown + source
                + ", and the files do not show whether a cluster id is recorded");
        }
        if (Profiles.isGuess(profile, history)) {
            return new Readiness(State.UNKNOWN, List.of(), Profiles.whyUndecided(profile, level));
        }
        return new Readiness(State.BROKEN, List.of(), "metadata.version is " + shown + ", and no cluster id is recorded"
            + (profile.provisional() ? " (provisional)" : ""));
    }

    private static Optional<Integer> level(CaptureHistory history) {
        return loggedLevel(history).or(() -> levelFile(history).map(file -> file.features().get(LogState.METADATA_VERSION)));
    }

    private static Optional<Integer> loggedLevel(CaptureHistory history) {
        return history.main().flatMap(branch -> Optional.ofNullable(branch.state().features().get(LogState.METADATA_VERSION)))
            .map(steps -> steps.at(Long.MAX_VALUE)).filter(Step::known).flatMap(Step::value);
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
    Answer brief(CaptureHistory history) {
        return new NodeAnswer(CHECK, asCheck().answer(), switch (state) {
            case NOT_NEEDED -> "metadata.version " + MetadataVersions.name(level(history).orElseThrow())
                + " has no cluster id record, see KIP-1262";
            case RECORDED -> history.clusterIds().isEmpty() ? reason : "the cluster id is recorded as KIP-1262 requires";
            case BROKEN -> "the metadata log does not meet KIP-1262";
            case UNKNOWN -> reason;
        });
    }

    /** The newest checkpoint with a level, for copies whose log has none. Until a node has run, its bootstrap file counts. */
    private static Optional<CheckpointFacts> levelFile(CaptureHistory history) {
        boolean hasRun = history.copies().stream().anyMatch(copy -> copy.scan().hadLog());
        Stream<CheckpointFacts> withoutLog = history.others().stream().filter(other -> !hasRun && !hasServed(other))
            .flatMap(other -> other.bootstraps().stream());
        return Stream.concat(withoutLog,
                history.copies().stream().flatMap(copy -> (hasRun ? copy.checkpoints() : copy.bootstraps()).stream()))
            .filter(file -> file.usable() && file.features().containsKey(LogState.METADATA_VERSION))
            .max(Comparator.comparing(CheckpointFacts::id));
    }

    private static boolean hasServed(CaptureHistory.OtherDirectory directory) {
        return directory.scan().directory().one(FileKind.BROKER_CHECKPOINT).isPresent();
    }

    private static List<String> obstacles(Analysis analysis, int first) {
        List<String> obstacles = new ArrayList<>();
        List<Registrations.Registration> nodes = analysis.cluster().main().isEmpty() ? List.of()
            : Registrations.of(analysis).current();
        List<Registrations.Registration> behind = nodes.stream().filter(node -> {
            VersionRange range = node.features().get(LogState.METADATA_VERSION);
            return range != null && range.max() < first;
        }).toList();
        if (!behind.isEmpty()) {
            obstacles.add(behind.size() == nodes.size() ? "no node supports " + first
                : English.and(behind.stream().map(Registrations.Registration::subject).toList())
                    + (behind.size() == 1 ? " does" : " do") + " not support " + first);
        }
        obstacles.addAll(UpgradeChecks.ofClusterId(analysis.cluster()));
        return obstacles;
    }

    /** This answer, unless the findings have a broken rule about the cluster id: that decides. */
    Readiness beside(List<FindingLine> findings) {
        List<FindingLine> about = findings.stream().filter(found -> found.ruleId().matches("M1[0-7]")).toList();
        if (about.isEmpty() || state == State.BROKEN) {
            return this;
        }
        String rules = English.and(about.stream().map(FindingLine::ruleId).distinct().toList());
        return about.stream().allMatch(found -> found.severity() == Severity.NOTE) ? new Readiness(state, obstacles, reason
            + "; with a note, " + rules)
            : new Readiness(State.BROKEN, obstacles, "see " + rules + "; " + reason);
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
