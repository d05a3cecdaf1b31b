package kraftaudit.audit.views.partitions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.replicas.Fate;
import kraftaudit.audit.facts.replicas.Outlook;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.audit.facts.replicas.Why;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Table;
import kraftaudit.audit.print.Table.Within;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.start.LeaderAdvice;
import kraftaudit.audit.rules.start.NextStart;
import kraftaudit.audit.rules.start.Problem;
import kraftaudit.audit.verdict.diagnosis.DiagnosisEntry;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.audit.views.audit.TriageTables;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.MessageCount;
import kraftaudit.reader.node.PartitionFolder;

/** The JSON of {@code partitions}, and its rows as CSV. */
public record PartitionsDocument(int schemaVersion, List<DiagnosisEntry> diagnoses, List<PlanStep> plan,
                                 List<ClusterPartitions> clusters) {
    public static final Table<Within<String, ReplicaEntry>> TABLE = Table.of(ReplicaEntry.class).inCluster();

    /** @param offline the steps that give offline partitions a leader */
    public record ClusterPartitions(String clusterId, List<NodeEntry> nodes, List<ProblemEntry> problems,
        List<Problem.Step> offline, List<ReplicaEntry> replicas, List<String> limits) {
    }

    /** What the next start of a node leads to. */
    public record NodeEntry(OptionalInt node, NextStart.Result atNextStart, List<NextStart.Unexamined> notExamined) {
    }

    /** A problem with its fix. */
    public record ProblemEntry(String rule, Problem.Effect effect, OptionalInt node, String message, List<Problem.Step> fix) {
    }

    /**
     * A folder, or an assigned replica without one.
     *
     * @param exact false if the last epoch and the end are lower bounds
     */
    public record ReplicaEntry(String partition, OptionalInt broker, Optional<String> copy, Optional<String> folder,
        OptionalInt lastEpoch, OptionalLong logEnd, OptionalLong highWatermark, boolean best, Fate atNextStart,
        OptionalLong discardFrom, OptionalLong lostAtLeast, OptionalLong lostAtMost, Why why, boolean exact,
        Optional<String> lostFrom, Optional<String> lostUntil, Optional<String> logDirectory) {
    }

    public static PartitionsDocument of(List<ChosenPartitions> clusters, Triage triage) {
        return new PartitionsDocument(Product.SCHEMA_VERSION, TriageTables.entries(triage), triage.plan(),
            clusters.stream().map(chosen -> cluster(chosen, triage)).toList());
    }

    private static ClusterPartitions cluster(ChosenPartitions chosen, Triage triage) {
        Analysis analysis = chosen.analysis();
        NextStart start = NextStart.of(analysis).under(triage.plan(), analysis.cluster());
        Map<Integer, String> copies = new HashMap<>();
        analysis.nodes().forEach(node -> copies.put(node.id(), BrokerCopy.history(node, analysis.cluster())
            .map(copy -> copy.id().name()).orElse(node.id() < 0 ? null : "node" + node.id())));
        List<ReplicaEntry> rows = new ArrayList<>();
        for (Outlook outlook : chosen.partitions()) {
            Replica best = BestFolders.of(analysis).in(outlook).orElse(null);
            outlook.replicas().forEach(one -> rows.add(entry(one, Optional.ofNullable(copies.get(one.broker())), one == best)));
        }
        return new ClusterPartitions(String.join(";", analysis.cluster().clusterIds()), start.nodes().stream()
            .map(node -> new NodeEntry(known(node.id()), node.result(), List.copyOf(node.unexamined()))).toList(),
            start.problems().stream().map(one -> new ProblemEntry(one.rule().name(), one.effect(), known(one.node()),
                    start.words(one),
                one.fix())).toList(), LeaderAdvice.of(analysis, chosen.partitions()), rows, chosen.limits());
    }

    private static OptionalInt known(int number) {
        return number < 0 ? OptionalInt.empty() : OptionalInt.of(number);
    }

    private static ReplicaEntry entry(Replica replica, Optional<String> copy, boolean best) {
        Optional<MessageCount> lost = replica.discard().map(Replica.Discard::messages);
        OptionalLong none = OptionalLong.empty();
        boolean read = replica.folder().isPresent() && replica.why() != Why.UNREAD;
        return new ReplicaEntry(replica.partition(), known(replica.broker()), copy,
            Optional.of(replica.folderName()).filter(name -> !name.isEmpty()), known(replica.log().lastEpoch()),
            read ? OptionalLong.of(replica.log().end()) : none, replica.folder().map(PartitionFolder::highWatermark).orElse(none),
            best, replica.why().fate(), replica.discard().map(one -> OptionalLong.of(one.from())).orElse(none),
            lost.map(one -> OptionalLong.of(one.committed())).orElse(none), lost.map(MessageCount::all).orElse(none),
            replica.why(), read && replica.log().exact(), lost.flatMap(one -> Times.iso(one.firstTime())),
            lost.flatMap(one -> Times.iso(one.lastTime())), replica.disk().map(Disk::label));
    }

    public String csv(CsvForm form) {
        return TABLE.csv(form, clusters.stream().flatMap(cluster -> Within.each(cluster.clusterId(), cluster.replicas())));
    }
}
