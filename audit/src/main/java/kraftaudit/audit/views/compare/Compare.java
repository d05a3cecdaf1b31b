package kraftaudit.audit.views.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import kraftaudit.audit.facts.copies.Recovering;
import kraftaudit.audit.facts.copies.Recovery;
import kraftaudit.audit.remedy.members.KeptInstead;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.Tip;

/** Compares the copies of clusters. */
public final class Compare {
    private Compare() {
    }

    /** The same for an audited cluster, where text logs can show that a restore undid a branch. */
    public static Comparison compare(ClusterReport report, Schemas schemas) {
        return compare(report.cluster(), schemas, Recovering.recovery(report.analysis(), report.wrongCheckpoints()),
            KeptInstead.of(report.analysis()));
    }

    public static Comparison compare(CaptureHistory history, Schemas schemas, Recovery recovery) {
        return compare(history, schemas, recovery, Optional.empty());
    }

    private static Comparison compare(CaptureHistory history, Schemas schemas, Recovery recovery, Optional<KeptInstead> instead) {
        Forks forks = Forks.read(history, schemas);
        return new Comparison(history, Pairs.of(history), forks.branches(), forks.clashes(), claimedTwice(history), recovery,
            instead);
    }

    private static List<Comparison.ClaimedTwice> claimedTwice(CaptureHistory history) {
        SortedMap<Integer, List<Comparison.Claim>> claims = new TreeMap<>();
        for (CopyHistory copy : history.series().newest()) {
            copy.id().nodeId().ifPresent(id -> claims.computeIfAbsent(id, i -> new ArrayList<>())
                .add(new Comparison.Claim(copy.id().name(), copy.id().directoryId(),
                    copy.id().directoryId().map(directory -> votes(history, id, directory)).orElse(false))));
        }
        return claims.entrySet().stream().filter(e -> e.getValue().size() > 1)
            .map(e -> new Comparison.ClaimedTwice(e.getKey(), e.getValue())).toList();
    }

    private static boolean votes(CaptureHistory history, int id, DirectoryId directory) {
        return Recovering.everAppended(history).stream().anyMatch(v -> v.id() == id && v.directoryId().equals(directory));
    }

    /** Cluster ids that several histories share although they have no record in common. */
    public static List<Comparison.Unrelated> unrelated(List<CaptureHistory> clusters) {
        SortedMap<String, List<CaptureHistory>> byId = new TreeMap<>();
        clusters.forEach(cluster -> cluster.clusterIds()
            .forEach(id -> byId.computeIfAbsent(id, i -> new ArrayList<>()).add(cluster)));
        return byId.entrySet().stream().filter(e -> e.getValue().size() > 1)
            .map(e -> new Comparison.Unrelated(e.getKey(), e.getValue().stream().map(Compare::told).toList())).toList();
    }

    private static Comparison.Told told(CaptureHistory cluster) {
        Tip tip = cluster.copies().stream().map(Tip::of).max(Tip::compareTo).orElse(new Tip(-1, 0));
        TreeSet<Integer> voters = new TreeSet<>();
        cluster.main().ifPresent(main -> main.state().voters().at(main.knownEnd() - 1).value()
            .ifPresentOrElse(set -> voters.addAll(set.ids()), () -> voters.addAll(main.staticVoters().ids())));
        return new Comparison.Told(cluster.copies().stream().map(r -> r.id().label()).toList(),
            cluster.copies().stream().flatMap(r -> r.id().nodeId().stream().boxed()).distinct().toList(), tip.epoch(),
            tip.endOffset(), List.copyOf(voters));
    }
}
