package kraftaudit.audit.rules.start;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.settings.Releases;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.settings.MetadataVersions;
import kraftaudit.reader.settings.Release;
import kraftaudit.replay.copy.LogState;

/** C07: Kafka parses bootstrap.checkpoint at every start, even when the log has long had a metadata.version of its own. */
final class BootstrapCheck {
    private BootstrapCheck() {
    }

    /** A format with a newer release can leave a level there that the node's own release does not know. */
    static Optional<Problem> of(Analysis analysis, BrokerCopy node) {
        int inLog = Releases.levels(analysis).getOrDefault(LogState.METADATA_VERSION, Integer.MAX_VALUE);
        return BrokerCopy.history(node.node(), analysis.cluster()).stream().flatMap(copy -> copy.bootstraps().stream())
            .filter(file -> file.file().kind() == FileKind.BOOTSTRAP_CHECKPOINT)
            .flatMap(file -> Stream.ofNullable(file.features().get(LogState.METADATA_VERSION)))
            .filter(level -> level > inLog && supports(Release.NEWEST, level))
            .filter(level -> DowngradeCheck.levelInError(analysis, node, "UNSUPPORTED_LEVEL").equals(Optional.of(level))
                || Releases.of(analysis, node.id()).possible().stream().noneMatch(own -> supports(own, level)))
            .findFirst().map(level -> problem(analysis, node, level, inLog));
    }

    private static boolean supports(Release release, int level) {
        return Releases.unsupported(release, Map.of(LogState.METADATA_VERSION, level)).isEmpty();
    }

    private static Problem problem(Analysis analysis, BrokerCopy node, int level, int inLog) {
        Releases known = Releases.of(analysis, node.id());
        String release = known.possible().stream().anyMatch(own -> supports(own, level)) ? "the release of its last start"
            : known.toString();
        Problem refusal = Problem.of(RuleId.C07, Problem.Effect.REFUSES, node, "bootstrap.checkpoint has metadata.version "
            + MetadataVersions.shown(level) + ", which " + release + " cannot read",
            new DiskCommands(node, node.node().disks().get(0)).moveOut("bootstrap.checkpoint")
                .repair("Move bootstrap.checkpoint aside. Only the first start of a cluster needs it"));
        return SettingsChecks.atItsNextStart(analysis, node, refusal.assessed(one -> one.because("A newer release wrote that "
            + "file. The cluster itself is at " + MetadataVersions.shown(inLog) + ".")));
    }
}
