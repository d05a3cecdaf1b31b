package kraftaudit.audit.verdict.answers;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.settings.Releases;
import kraftaudit.audit.facts.words.MigrationWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.rules.start.NextStart;
import kraftaudit.audit.rules.start.Problem;
import kraftaudit.audit.rules.start.UpgradeChecks;
import kraftaudit.reader.settings.Release;
import kraftaudit.replay.quorum.clusterid.ClusterIdSpans;

/** An answer about the nodes: their next start, the migration from ZooKeeper, or an upgrade. */
public record NodeAnswer(String question, String answer, String reason) implements Answer {

    /** A row of the first screen about something that the files leave open. */
    static NodeAnswer doubt(String sentences) {
        return new NodeAnswer("Uncertain", sentences, "");
    }

    /** The next start comes first. */
    static List<NodeAnswer> of(Analysis analysis, NextStart start) {
        return Stream.of(Optional.of(start(start, analysis.replicas().areExamined())),
            analysis.migration().map(one -> new NodeAnswer("Migration", MigrationWords.phase(one), MigrationWords.progress(one))),
            analysis.upgrade().map(release -> upgrade(analysis, start, release))).flatMap(Optional::stream).toList();
    }

    private static NodeAnswer start(NextStart start, boolean folders) {
        NextStart.Result worst = start.nodes().stream().map(NextStart.NodeStart::result).min(Comparator.naturalOrder())
            .orElse(NextStart.Result.UNKNOWN);
        List<String> reasons = new ArrayList<>();
        if (worst != NextStart.Result.STARTS && !start.nodes().isEmpty()) {
            reasons.add(English.and(start.nodes().stream().filter(node -> node.result() == worst).map(NextStart.NodeStart::name)
                .toList()));
        }
        List<String> without = start.nodes().stream().filter(node -> node.unexamined().contains(NextStart.Unexamined.FOLDERS))
            .map(NextStart.NodeStart::name).toList();
        if (folders && !without.isEmpty()) {
            reasons.add("the partition folders of " + English.and(without) + " were not examined");
        }
        if (start.nodes().stream().anyMatch(node -> node.unexamined().contains(NextStart.Unexamined.CONTROLLERS))) {
            reasons.add("the controllers may know more");
        }
        List<Integer> examined = start.nodes().stream().filter(node -> !node.fates().isEmpty()).map(NextStart.NodeStart::id)
            .toList();
        reasons.add(!folders || examined.isEmpty() ? "partition folders were not examined" : "examined "
            + (start.nodes().stream().anyMatch(node -> node.unexamined().contains(NextStart.Unexamined.SOME_FOLDERS))
            ? "the copied"
                : "the") + " partition folders of " + Names.nodes("broker", examined));
        return new NodeAnswer("Next start", switch (worst) {
            case DO_NOT_START -> "DO NOT START";
            case REFUSES -> "REFUSED";
            case IMPAIRED -> "IMPAIRED";
            case UNKNOWN -> "unknown";
            case STARTS -> folders && !examined.isEmpty() ? "no obstacle found" : "not examined";
        }, String.join("; ", reasons));
    }

    private static NodeAnswer upgrade(Analysis analysis, NextStart start, Release release) {
        long obstacles = start.of(UpgradeChecks.RULE).stream().filter(one -> one.effect() != Problem.Effect.NOTE).count();
        boolean known = analysis.last().offset() >= 0 && !analysis.end().orElseThrow().isPartial();
        if (obstacles == 0 && Releases.isConfluentServer(analysis)) {
            return new NodeAnswer("Upgrade to " + release, "unknown", "Confluent Server has " + ClusterIdSpans.CONFLUENT_LEVEL
                + ", whose levels are not published");
        }
        return new NodeAnswer("Upgrade to " + release, obstacles > 0 ? "BLOCKED" : known ? "no obstacle" : "unknown",
            (obstacles > 0 ? English.count(obstacles, "obstacle") + ", see N11" : !known ? "these copies do not show all metadata"
                : "in metadata.version, registrations, migration and configs")
            + (analysis.settings().isEmpty() ? "; no server.properties was examined" : "")
            + (Release.NEWEST.isAtLeast(release) ? "" : "; configs were checked against " + Release.NEWEST));
    }
}
