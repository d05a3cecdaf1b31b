package kraftaudit.audit.rules.start;

import java.util.Map;
import java.util.Optional;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.KnownReleases;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.settings.Releases;
import kraftaudit.audit.remedy.Action;
import kraftaudit.reader.settings.MetadataVersions;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.Steps;
import kraftaudit.replay.textlog.Field;

/** N14: a node was started with an older release, which cannot read the cluster's metadata.version or an earlier one. */
final class DowngradeCheck {
    private DowngradeCheck() {
    }

    static Optional<Problem> of(Analysis analysis, BrokerCopy node) {
        return tooOld(analysis, node).or(() -> lowered(analysis, node));
    }

    /** A start that fails does not print its release, so the level in its error has to stand for that. */
    static Optional<Integer> levelInError(Analysis analysis, BrokerCopy node, String error) {
        return analysis.textLogs().lastEndings(node.id()).flatMap(ending -> ending.cause().stream())
                .filter(event -> event.is(error))
            .flatMap(event -> event.field(Field.NUMBER).stream()).filter(number -> number.matches("[0-9]{1,4}"))
            .map(Integer::valueOf).findFirst();
    }

    private static Optional<Problem> tooOld(Analysis analysis, BrokerCopy node) {
        Map<String, Integer> levels = Releases.levels(analysis);
        int inLog = levels.getOrDefault(LogState.METADATA_VERSION, 0);
        boolean isTooOld = levelInError(analysis, node, "UNSUPPORTED_LEVEL")
            .filter(unknown -> MetadataVersions.LEAST_READ <= unknown && unknown <= inLog).isPresent();
        return KnownReleases.ALL.stream().filter(release -> isTooOld && Releases.unsupported(release, levels).isEmpty())
                .findFirst()
            .map(least -> Problem.of(AdmissionChecks.RULE, Problem.Effect.REFUSES, node, "its release of Kafka is too old for "
                + "metadata.version " + MetadataVersions.shown(inLog), Action.of(Action.Type.CHANGE_SETTING, "Run Kafka " + least
                + " or later. Do not format the node: that would lose its data."))
                .assessed(one -> one.because("Kafka " + least + " is the oldest release that can read this metadata log.")));
    }

    /** The release supports today's level, but has to replay a higher one that was lowered again. */
    private static Optional<Problem> lowered(Analysis analysis, BrokerCopy node) {
        Optional<Integer> highest = levelInError(analysis, node, "LEVEL_TOO_HIGH");
        Optional<CopyHistory> copy = BrokerCopy.history(node.node(), analysis.cluster());
        Optional<Steps<Integer>> levels = copy.map(log -> log.state().metadataVersion());
        if (highest.isEmpty() || levels.flatMap(steps -> steps.at(Long.MAX_VALUE).value())
            .orElse(Integer.MAX_VALUE) > highest.get()) {
            return Optional.empty();
        }
        return levels.get().steps().stream().filter(step -> step.value().orElse(0) > highest.get())
            .reduce((earlier, later) -> later).map(step -> problem(node, highest.get(), step));
    }

    private static Problem problem(BrokerCopy node, int highest, Step<Integer> raised) {
        String release = KnownReleases.withHighestLevel(highest).stream().findFirst().map(known -> "Kafka " + known)
            .orElse("its release");
        return Problem.of(AdmissionChecks.RULE, Problem.Effect.REFUSES, node, release + " cannot replay metadata.version "
            + MetadataVersions.shown(raised.value().orElseThrow()) + " at offset " + raised.offset(),
            Action.of(Action.Type.CHANGE_SETTING, "Go back to the newer release. Run it until it has written a new .checkpoint "
                + "file in __cluster_metadata-0 (metadata.log.max.snapshot.interval.ms, an hour by default), and only then "
                + "downgrade."))
            .assessed(one -> one.because("The level was lowered again, but no checkpoint follows that, so every start replays "
                + "the higher one."));
    }
}
