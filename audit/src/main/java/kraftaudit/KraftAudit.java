package kraftaudit;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import kraftaudit.audit.DiskUsage;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.Triage;
import kraftaudit.audit.answers.Answers;
import kraftaudit.audit.answers.ClusterIdSpan;
import kraftaudit.audit.answers.CommittedSpan;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.answers.LoggedChange;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.answers.QuorumAt;
import kraftaudit.audit.answers.QuorumSpan;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.disk.Usage;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.facts.voters.Reconfigurations;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.compliance.ComplianceCheck;
import kraftaudit.audit.verdict.table.AskedPeriod;
import kraftaudit.audit.verdict.table.QuorumAnswers;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.audit.views.access.ClusterAccess;
import kraftaudit.audit.views.changes.ClusterChanges;
import kraftaudit.audit.views.changes.KnownMoment;
import kraftaudit.audit.views.changes.Wanted;
import kraftaudit.audit.views.check.Checked;
import kraftaudit.audit.views.incidents.ChosenIncidents;
import kraftaudit.audit.views.incidents.PostMortemMarkdown;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.archive.ArchiveLimits;
import kraftaudit.reader.archive.Archives;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.access.AccessQuery;
import kraftaudit.replay.access.AccessSpan;
import kraftaudit.replay.access.Authorizer;
import kraftaudit.replay.cluster.Coverage;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.quorum.QuorumHistory;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.StateFold;

/**
 * A capture that was read once, and the questions to ask about it.
 *
 * <pre>{@code
 * try (KraftAudit capture = KraftAudit.read(Path.of("incident-42.tar.gz"))) {
 *     CaptureHistory cluster = capture.clusters().get(0);
 *     capture.committedVoters(cluster).forEach(System.out::println);
 *     capture.clusterIdCheck(cluster).forEach(System.out::println);
 * }
 * }</pre>
 *
 * <p>Immutable: several threads may use one instance, and any number of captures may be open. The files must stay in place until
 * it is closed, as states and changes are read from them.
 */
public final class KraftAudit implements AutoCloseable {
    private final Archives archives;
    private final CaptureInput capture;
    private volatile boolean closed;

    private KraftAudit(Archives archives, CaptureInput capture) {
        this.archives = archives;
        this.capture = capture;
    }

    /** Reads log directories, folders that hold them at any depth, single files, and archives of any of these. */
    public static KraftAudit read(Path... paths) throws NothingFound, ArchiveRefused {
        return read(List.of(paths), Pipe.Settings.defaults());
    }

    /**
     * As {@link #read(Path...)}.
     *
     * @throws NothingFound   if no path holds anything of a metadata log
     * @throws ArchiveRefused if an archive is damaged, unsafe or too large
     */
    public static KraftAudit read(List<Path> paths, Pipe.Settings settings) throws NothingFound, ArchiveRefused {
        Archives archives = new Archives(ArchiveLimits.DEFAULT);
        boolean read = false;
        try {
            CaptureInput capture = CaptureLoader.load(CaptureFinder.findGiven(archives.given(paths)), settings,
                CaptureLoader.Progress.NONE);
            read = true;
            return new KraftAudit(archives, capture);
        } finally {
            if (!read) {
                archives.close();
            }
        }
    }

    /**
     * Reads Kafka's text logs, with or without log directories beside them.
     *
     * @throws NothingFound   if no path holds a text log or anything of a metadata log
     * @throws ArchiveRefused if an archive is damaged, unsafe or too large
     */
    public static TextLogs readTextLogs(List<Path> paths, Pipe.Settings settings) throws NothingFound, ArchiveRefused {
        try (Archives archives = new Archives(ArchiveLimits.DEFAULT)) {
            return CaptureLoader.load(CaptureFinder.findWithTextLogs(archives.given(paths)), settings,
                CaptureLoader.Progress.NONE).textLogs();
        }
    }

    /** What the text logs in the capture say about each node's processes and their trouble. */
    public TextLogs textLogs() {
        return capture().textLogs();
    }

    /** The clusters that were found. */
    public List<CaptureHistory> clusters() {
        return capture().clusters();
    }

    /**
     * The committed voters (KIP-1204) at every high watermark for which the copies prove them, in ascending order. Static
     * voters come from each epoch's leader, and can also be known only by its settings or by the operator's statement.
     * The note of {@link #quorum(CaptureHistory)} marks those spans.
     *
     * @throws IOException if a file can no longer be read
     */
    public List<CommittedSpan> committedVoters(CaptureHistory cluster) throws IOException {
        return table(cluster).committed();
    }

    /**
     * The node ids of the committed voters at one high watermark; empty if the copies do not prove them. Static voters can be
     * known only by a setting, as in {@link #committedVoters(CaptureHistory)}.
     *
     * @throws IOException if a file can no longer be read
     */
    public Optional<List<Integer>> committedVoters(CaptureHistory cluster, long highWatermark) throws IOException {
        return table(cluster).committedAt(highWatermark);
    }

    /**
     * The check of the ClusterIdRecord (KIP-1262) at every high watermark, in ascending order and without a hole.
     *
     * @throws IOException if a file can no longer be read
     */
    public List<ClusterIdSpan> clusterIdCheck(CaptureHistory cluster) throws IOException {
        return table(cluster).clusterIdCheck();
    }

    /**
     * The voters, their proof and the cluster id check on every branch, the main branch first. High watermarks that no copy
     * shows, and the records of a lost branch, have no span.
     *
     * @throws IOException if a file can no longer be read
     */
    public List<QuorumSpan> quorum(CaptureHistory cluster) throws IOException {
        return table(cluster).spans();
    }

    /**
     * The spans of {@link #quorum(CaptureHistory)} that have one high watermark: in a split, one for each side that reaches it.
     *
     * @throws IOException if a file can no longer be read
     */
    public List<QuorumSpan> quorum(CaptureHistory cluster, long highWatermark) throws IOException {
        return quorum(cluster).stream().filter(span -> span.first() <= highWatermark && highWatermark <= span.last()).toList();
    }

    /**
     * The quorum at a time: its committed and current voters, its leader, its high watermark and the cluster id check. There is
     * one answer for each side of a split, the main branch first. After a restore or a wipe, it comes from the log that was in
     * use then.
     *
     * @throws IOException if a file can no longer be read
     */
    public List<QuorumAt> quorumAt(CaptureHistory cluster, Instant time) throws IOException {
        Analysis present = capture().analysis(cluster);
        Analysis then = Generations.analysisOf(present.lineage().inUseAt(time.toEpochMilli()), present);
        return QuorumHistory.of(then.quorum()).atTime(time.toEpochMilli()).stream().map(QuorumAnswers::at)
            .toList();
    }

    /** Every change of the voters with its outcome, the oldest first. Truncated and aborted ones show only in text logs. */
    public List<Reconfiguration> voterChanges(CaptureHistory cluster) {
        return Reconfigurations.of(QuorumChanges.of(capture().analysis(cluster).quorum()).all());
    }

    /**
     * The compliance verdict on each cluster, for everything that the copies cover. The list is never empty.
     *
     * @throws IOException if a file can no longer be read
     */
    public List<Compliance> check() throws IOException {
        return check(ComplianceRequest.DEFAULT);
    }

    /**
     * Like {@link #check()}, for a period or with optional controls.
     *
     * @throws IllegalArgumentException if the period ends before it begins, or an accepted change is unknown
     */
    public List<Compliance> check(ComplianceRequest request) throws IOException {
        for (CaptureHistory cluster : clusters()) {
            if (AskedPeriod.of(request, cluster).isReversed()) {
                throw new IllegalArgumentException("the period ends before it begins");
            }
        }
        AuditReport report = ComplianceCheck.applyRules(capture());
        List<Checked> all = Checked.all(report, ComplianceCheck.all(report, request));
        Optional<String> unknown = Checked.unknownId(request, all);
        if (unknown.isPresent()) {
            throw new IllegalArgumentException(unknown.get());
        }
        return all.stream().map(Checked::compliance).toList();
    }

    private QuorumTable table(CaptureHistory cluster) throws IOException {
        return QuorumTable.of(report(capture(), cluster));
    }

    private static ClusterReport report(CaptureInput input, CaptureHistory cluster) {
        return Rules.checkQuorum(input).stream().filter(report -> report.cluster() == cluster).findFirst()
            .orElseThrow(() -> new IllegalArgumentException("the cluster is not one of this capture"));
    }

    /** Applies every rule. Each call does all the work again, so keep the result. */
    AuditReport audit() {
        return Rules.check(capture());
    }

    /** What people want to know first, as the command line prints it. */
    public Answers answers() {
        return KeptValues.answers(audit());
    }

    /** What is wrong, the most urgent first; the one plan for it; and what was examined. */
    public Triage triage() {
        return answers().triage();
    }

    /**
     * The metadata of a cluster at a moment: topics, partitions, settings, ACLs, users and nodes. For a time whose records no
     * copy holds (see {@link #coverage}), it is the last known state before it.
     *
     * @throws IOException if a file can no longer be read
     */
    public ClusterState state(CaptureHistory cluster, Moment at) throws IOException {
        Branch main = cluster.main().orElseThrow(() -> new IllegalArgumentException("no copy of this cluster holds a log"));
        try (StateFold fold = capture().analysis(cluster).replay(main, true)) {
            long high = at.time(cluster).isPresent() ? KnownMoment.committed(capture().analysis(cluster), at).highWatermark()
                : Long.MAX_VALUE;
            fold.advance(Math.min(high, at.highWatermark(cluster)), Change.Listener.NONE);
            return fold.state();
        }
    }

    /**
     * Every change of a cluster's metadata in a period, in the order of the log.
     *
     * @param since included
     * @param until excluded
     * @throws IOException if a file can no longer be read
     */
    public void changes(CaptureHistory cluster, Moment since, Moment until, Consumer<LoggedChange> listener) throws IOException {
        long end = until.equals(Moment.END) ? Moment.end(cluster) : until.highWatermark(cluster);
        new ClusterChanges(capture(), cluster, Wanted.ALL, Period.ofOffsets(since.firstOffset(cluster), end)).each(listener);
    }

    /**
     * What went wrong in a cluster, worst first, and then the routine. {@link #coverage} says what could not be examined.
     *
     * @throws IOException if a file can no longer be read
     */
    public List<Incident> incidents(CaptureHistory cluster) throws IOException {
        return capture().analysis(cluster).orThrow().incidents();
    }

    /**
     * The post-mortem of each incident in a cluster, worst first, as Markdown.
     *
     * @throws IOException if a file can no longer be read
     */
    public String postMortems(CaptureHistory cluster) throws IOException {
        return PostMortemMarkdown.render(List.of(ChosenIncidents.of(capture().analysis(cluster).orThrow())));
    }

    /**
     * Who could do what at a moment.
     *
     * @param settings take precedence over the server.properties in the capture; {@link Authorizer#UNKNOWN} adds nothing
     * @throws IOException if a file can no longer be read
     */
    public List<AccessSpan> access(CaptureHistory cluster, AccessQuery query, Authorizer settings, Moment at) throws IOException {
        return ClusterAccess.at(capture().analysis(cluster), query, settings, at).spans();
    }

    /** Like {@link #access(CaptureHistory, AccessQuery, Authorizer, Moment)}, from when until when in a period. */
    public List<AccessSpan> access(CaptureHistory cluster, AccessQuery query, Authorizer settings, Moment since, Moment until)
        throws IOException {
        return ClusterAccess.during(capture().analysis(cluster), query, settings,
            Period.between(Optional.of(since), Optional.of(until), cluster)).spans();
    }

    /**
     * What fills each log directory of a cluster, and what Kafka deletes if it starts at the time of the copy.
     *
     * @throws IOException if a file can no longer be read
     */
    public List<DiskUsage> disk(CaptureHistory cluster) throws IOException {
        return Usage.of(capture().analysis(cluster).orThrow(), OptionalLong.empty());
    }

    /** Like {@link #disk(CaptureHistory)}, for a start at another time. */
    public List<DiskUsage> disk(CaptureHistory cluster, Instant start) throws IOException {
        return Usage.of(capture().analysis(cluster).orThrow(), OptionalLong.of(start.toEpochMilli()));
    }

    /** How much of a cluster's history the copies show. */
    public Coverage coverage(CaptureHistory cluster) {
        return capture().analysis(cluster).coverage();
    }

    private CaptureInput capture() {
        if (closed) {
            throw new IllegalStateException("the capture is closed");
        }
        return capture;
    }

    /**
     * Frees its files at once, and deletes those that were unpacked from archives. The answers that it has given stay valid. A
     * further question throws an {@link IllegalStateException}.
     */
    @Override
    public void close() {
        closed = true;
        archives.close();
    }
}
