package kraftaudit.audit.views.timeline.lanes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.audit.views.timeline.Clock;
import kraftaudit.audit.views.timeline.Clocks;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.LeaderFigure;
import kraftaudit.audit.views.timeline.LogChart;
import kraftaudit.audit.views.timeline.SpanFigure;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.health.Health;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;

/** Builds every lane of a timeline once, on the finest clock that is known. */
public final class TimelineBuilder {
    private final QuorumEvidence quorum;
    private final CaptureHistory history;
    private final Clocks clocks;

    private TimelineBuilder(QuorumEvidence quorum, Clocks clocks) {
        this.quorum = quorum;
        history = quorum.cluster();
        this.clocks = clocks;
    }

    /** What the replay of the metadata log shows by itself, with the findings of a cluster. */
    public static Timeline ofLog(ClusterReport report) {
        return ofLog(report.analysis().quorum(), FindingItems.of(report));
    }

    /** @param findings as items of kind VIOLATION, IRREGULAR or NOTE */
    public static Timeline ofLog(QuorumEvidence quorum, List<Item> findings) {
        TimelineBuilder builder = new TimelineBuilder(quorum, new Clocks(quorum.cluster(), List.of()));
        List<Lane> ofLog = builder.logLanes(() -> LogChart.of(quorum, builder.clocks));
        return builder.timeline(joined(builder.findings(findings), ofLog));
    }

    /**
     * The same with the figures of the quorum and the lanes of the cluster.
     *
     * @throws IOException if a file can no longer be read
     */
    static Timeline ofAudit(CaptureInput capture, ClusterReport report) throws IOException {
        CaptureHistory history = report.cluster();
        if (history.main().isEmpty()) {
            return ofLog(report);
        }
        Analysis analysis = capture.analysis(history).orThrow();
        return new TimelineBuilder(report.analysis().quorum(), new Clocks(history, analysis.journal().times()))
            .audited(report, analysis);
    }

    private Timeline audited(ClusterReport report, Analysis analysis) throws IOException {
        QuorumTable table = QuorumTable.of(report);
        List<Item> findings = FindingItems.of(report).stream().map(this::placedByTime).toList();
        List<Lane> ofLog = logLanes(() -> LogChart.of(table, clocks));
        AccountLanes account = new AccountLanes(report.analysis(), clocks.main());
        List<Lane> ofCluster = ClusterLanes.of(analysis, ofLog, clocks.main());
        List<Lane> committed = CommittedLane.among(ofLog, table);
        List<Lane> figures = joined(ofAccount(account, report.analysis(), committed),
            FigureLanes.of(report.analysis(), table, clocks, account));
        // The axis covers the metadata log, and the trouble after it. Figures can begin earlier, by the text logs.
        long end = figures.stream().filter(lane -> lane.shows(LeaderFigure.class) || lane.shows(SpanFigure.class))
            .flatMap(lane -> lane.items().stream())
            .mapToLong(Item::timestampTo).filter(LogClock::isTime).max().orElse(0);
        Timeline axis = timeline(joined(findings(findings), ofLog, ofCluster)).until(end);

        List<QuorumChange> changes = QuorumChanges.of(report.analysis().quorum()).all();
        return axis.withLanes(joined(
            findings(findings.stream().map(finding -> FindingItems.atLostChange(finding, changes)).toList()),
            committed, ofCluster, figures,
            List.of(CheckLane.of(table, clocks.main()))));
    }

    private List<Lane> ofAccount(AccountLanes account, Analysis analysis, List<Lane> committed) {
        if (clocks.main().isEmpty()) {
            return List.of();
        }
        return joined(List.of(account.commits()),
            committed.stream().filter(lane -> lane.subject().isMain(Subject.Type.VOTER_SETS)).map(account::margin).toList(),
            new TopicLanes(analysis, clocks.main()).of(TopicOutages.of(analysis).topics()),
            analysis.health().brokers().stream().map(Health.BrokerPhase::broker).distinct().sorted().map(account::ofBroker)
                .filter(Lane::hasFigures).toList());
    }

    private List<Lane> logLanes(Supplier<LogChart> chart) {
        return joined(QuorumLanes.of(quorum, clocks, chart), VoterLanes.of(quorum, clocks), CopyLanes.of(history, clocks),
            LevelLanes.of(history, clocks, quorum.profile().levels()), RecordLanes.of(history, clocks));
    }

    private Item placedByTime(Item finding) {
        return clockOf(finding) == clocks.main() ? Timeline.placed(finding, clocks.main()) : finding;
    }

    /** One lane for each branch that has findings. */
    private List<Lane> findings(List<Item> findings) {
        Map<Clock, List<Item>> byClock = new LinkedHashMap<>(Map.of(clocks.main(), new ArrayList<>()));
        findings.forEach(finding -> byClock.computeIfAbsent(clockOf(finding), clock -> new ArrayList<>()).add(finding));
        Subject subject = Subject.of(Subject.Type.FINDINGS);
        return byClock.entrySet().stream().filter(branch -> !branch.getValue().isEmpty())
            .map(branch -> new Lane(subject, "findings", "findings", "", "", branch.getKey(), branch.getValue())).toList();
    }

    /** A finding is at the time of its own record; a copy on another branch may have the same offset at another time. */
    private Clock clockOf(Item finding) {
        return history.copy(finding.locator().copy()).flatMap(clocks::branchOf)
            .filter(branch -> finding.offsetFrom() >= branch.forkOffset().orElse(0)).map(clocks::of).orElse(clocks.main());
    }

    private Timeline timeline(List<Lane> lanes) {
        return Timeline.of(String.join(";", history.clusterIds()), lanes, clocks.main());
    }

    /** By group, and within a group in the order given. */
    @SafeVarargs
    private static List<Lane> joined(List<Lane>... parts) {
        List<Lane> lanes = new ArrayList<>();
        for (List<Lane> part : parts) {
            lanes.addAll(part);
        }
        lanes.sort(Comparator.comparing(Lane::group));
        return lanes;
    }
}
