package kraftaudit.gui.explore;

import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.account.PostMortem;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.replicas.Outlook;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.print.Zone;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.verdict.compliance.ClusterVerdict;
import kraftaudit.audit.verdict.compliance.ComplianceCheck;
import kraftaudit.audit.verdict.compliance.Decision;
import kraftaudit.audit.verdict.compliance.WholeHistory;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.audit.verdict.table.AskedPeriod;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.audit.views.loglines.LogLines;
import kraftaudit.audit.views.logs.ChosenLogs;
import kraftaudit.audit.views.logs.LogRow;
import kraftaudit.audit.views.partitions.PartitionsText;
import kraftaudit.audit.views.timeline.IncidentFigure;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.lanes.ClusterLanes;
import kraftaudit.audit.views.timeline.lanes.EarlierLogs;
import kraftaudit.audit.views.timeline.lanes.TopicLanes;
import kraftaudit.audit.views.timeline.lanes.TopicOutages;
import kraftaudit.audit.views.timeline.lanes.WindowLanes;
import kraftaudit.replay.Branch;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.QuorumHistory;
import kraftaudit.replay.quorum.clusterid.ClusterIdCheck;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.StateFold;
import kraftaudit.replay.textlog.LogLine;

/** One cluster, prepared so that every question of the window has a quick answer. Immutable. */
public final class Explorer {
    private static final Style WIDE = new Style(false, Integer.MAX_VALUE);
    /** So many topics, losses and factors are on the page of an incident. */
    private static final int LISTED = 8;
    private static final int KEPT_LANES = 32;

    private final CaptureInput capture;
    private final AuditReport whole;
    private final ClusterReport report;
    private final List<Diagnosis> diagnoses;
    private final Map<Episode, Incident> incidents = new IdentityHashMap<>();
    private final Map<Incident, Set<String>> reached = new IdentityHashMap<>();
    private final Map<String, Outlook> folders = new HashMap<>();
    private final List<LogEntry> logs;
    private final NodeNames names;
    private final LogLines lines;
    private final Timeline timeline;
    private final Directory directory;
    private final QuorumMarks quorumMarks;
    private final LogReferences references;
    private final Optional<QuorumTable> table;
    private final Optional<QuorumTable> history;
    private final boolean checksClusterId;
    private final PeriodVerdict verdict;
    private final QuorumAnswer present;
    private final IncidentSheets sheets;
    private final Stories stories;
    private final Map<IncidentAccount, PostMortem> pages = Collections.synchronizedMap(new IdentityHashMap<>());
    private final Map<List<String>, Optional<Lane>> otherTopics = new ConcurrentHashMap<>();
    private final Map<String, Lane> topicLanes = new ConcurrentHashMap<>();
    private final AtomicReference<List<PartitionEntry>> allPartitions = new AtomicReference<>();
    private final List<Emergencies.Mark> emergencies;

    public Explorer(CaptureInput capture, AuditReport whole, ClusterReport report, Triage triage, ComplianceRequest request) {
        this.capture = capture;
        this.whole = whole;
        this.report = report;
        for (Incident incident : analysis().incidents()) {
            incident.episodes().forEach(episode -> incidents.putIfAbsent(episode, incident));
            reached.put(incident, incident.episodes().stream().flatMap(episode -> episode.partition().stream()).map(Entity::name)
                .collect(Collectors.toSet()));
        }
        diagnoses = triage.diagnoses().stream().filter(diagnosis -> isAbout(whole, diagnosis)).toList();
        if (analysis().replicas().areExamined()) {
            analysis().replicas().outlooks().forEach(outlook -> folders.putIfAbsent(outlook.name(), outlook));
        }
        Timeline printed = EarlierLogs.addedTo(ClusterLanes.of(capture, report), capture, analysis(), this::reportOn);
        names = new NodeNames(analysis(), printed);
        Timeline plain = printed.withLanes(printed.lanes().stream().filter(lane -> !names.isRepeat(lane)).toList());
        Map<LogLine, Absence> faults = new HashMap<>();
        Histories.of(analysis()).chronicle().faults()
            .forEach(fault -> fault.ending().ifPresent(ending -> faults.put(ending.line(), fault)));
        logs = LogEntry.all(report.textLogs(), names::of).stream().map(entry -> entry.marked(plain, faults)).toList();
        references = new LogReferences(report.textLogs(), logs, names);
        lines = new LogLines(capture, report.textLogs(), names::of);
        Map<Branch, List<Change>> aside = changesAside();
        table = table(report);
        history = history(whole);
        verdict = verdict(request);
        present = QuorumHistory.of(analysis().quorum()).present();
        emergencies = Emergencies.of(report, diagnoses);
        Map<String, Item> onNodes = new LinkedHashMap<>();
        emergencies.forEach(mark -> onNodes.put(names.row(mark.node()), mark.item()));
        Timeline withLogs = WindowLanes.with(plain, report.cluster(), marks(), aside);
        Timeline answered = table.map(known -> WindowLanes.withAnswers(withLogs, known, onNodes)).orElse(withLogs);
        checksClusterId = history.filter(Explorer::neverApplies).isEmpty();
        timeline = checksClusterId ? answered : WindowLanes.withoutCheck(answered);
        quorumMarks = new QuorumMarks(timeline);
        stories = new Stories(analysis(), diagnoses, quorumMarks);
        sheets = new IncidentSheets(analysis(), stories);
        directory = new Directory(analysis(), aside.values().stream().flatMap(List::stream).toList(), logs, folders.keySet());
    }

    /** The same table across all generations, with the breaks between them. */
    public Optional<QuorumTable> history() {
        return history;
    }

    /** Whether the cluster id check applies, or may apply, to any copied record. */
    public boolean checksClusterId() {
        return checksClusterId;
    }

    private static boolean neverApplies(QuorumTable history) {
        return history.parts().stream().flatMap(part -> Stream.concat(part.rows().stream(), part.others().stream()))
            .filter(row -> row.facts().isPresent()).map(QuorumRow::clusterIdResult).collect(Collectors.toSet())
            .equals(Set.of(ClusterIdCheck.Result.NOT_APPLICABLE));
    }

    private Optional<QuorumTable> history(AuditReport whole) {
        try {
            return Optional.of(WholeHistory.of(whole, table.orElseThrow(IOException::new)));
        } catch (IOException gone) {
            return table;
        }
    }

    private static Optional<QuorumTable> table(ClusterReport report) {
        try {
            return Optional.of(QuorumTable.of(report));
        } catch (IOException gone) {
            // The timeline has a lane that says so.
            return Optional.empty();
        }
    }

    /** The page of an incident. It is kept, because a large incident takes too long to work out after a click. */
    public PostMortem postMortem(IncidentAccount incident) {
        return pages.computeIfAbsent(incident, _ -> PostMortem.of(incident, analysis(), LISTED));
    }

    /** The lane for the topics that have none of their own. It is kept too, because there can be thousands of them. */
    public Optional<Lane> otherTopics(List<String> topics) {
        if (otherTopics.size() > KEPT_LANES) {
            otherTopics.clear();
        }
        return otherTopics.computeIfAbsent(List.copyOf(topics), new TopicLanes(analysis(), timeline.clock())::others);
    }

    /** The lane of one topic. It is kept too, because a topic can have thousands of outages. */
    public Lane topicLane(String topic) {
        if (topicLanes.size() > KEPT_LANES) {
            topicLanes.clear();
        }
        return topicLanes.computeIfAbsent(topic, new TopicLanes(analysis(), timeline.clock())::topic);
    }

    /** The longest table of partitions. It is kept, because each filter that is dropped leads back to it. */
    List<PartitionEntry> allPartitions(Supplier<List<PartitionEntry>> finder) {
        return allPartitions.updateAndGet(known -> known == null ? finder.get() : known);
    }

    public Stories stories() {
        return stories;
    }

    public IncidentSheets sheets() {
        return sheets;
    }

    /** What {@code check} answers. Only the records near the bounds of the period are read. */
    public PeriodVerdict verdict(ComplianceRequest request) {
        AskedPeriod period = AskedPeriod.UNBOUNDED;
        try {
            period = AskedPeriod.of(request, report.cluster());
            if (period.isReversed()) {
                return new PeriodVerdict(request, period,
                    Decision.unreadable("the period ends before it begins.", "Choose another period."), history, List.of());
            }
            ClusterVerdict decided = ComplianceCheck.of(whole, table.orElseThrow(IOException::new), request);
            return new PeriodVerdict(request, period, decided.decision(),
                period.equals(AskedPeriod.UNBOUNDED) ? history : Optional.of(decided.history()), decided.acceptable());
        } catch (IOException gone) {
            return new PeriodVerdict(request, period,
                Decision.unreadable("a file could not be read a second time.", Decision.COPY_AGAIN), history, List.of());
        }
    }

    /** Several histories can have one cluster id, so findings and incidents decide first. */
    private boolean isAbout(AuditReport whole, Diagnosis diagnosis) {
        if (diagnosis.incident().isPresent()) {
            return reached.containsKey(diagnosis.incident().get());
        }
        Optional<ClusterReport> owner = diagnosis.findings().stream().findFirst().flatMap(first -> whole.clusters().stream()
            .filter(cluster -> cluster.findings().stream().anyMatch(finding -> finding == first)).findFirst());
        return owner.map(cluster -> cluster == report)
            .orElse(diagnosis.clusterId().isEmpty() || diagnosis.clusterId().equals(report.clusterId()));
    }

    private Map<Branch, List<Change>> changesAside() {
        Map<Branch, List<Change>> aside = new LinkedHashMap<>();
        for (Branch branch : report.cluster().branches().stream().filter(one -> !one.isMain()).toList()) {
            List<Change> changes = new ArrayList<>();
            try (StateFold fold = analysis().replay(branch, true)) {
                fold.advance(branch.forkOffset().orElse(0), Change.Listener.NONE);
                fold.advance(Long.MAX_VALUE, changes::add);
            } catch (IOException gone) {
                // Reading the index of changes meets the same file, and reports it.
                continue;
            }
            changes.removeIf(change -> change.at().checkpoint());
            if (!changes.isEmpty()) {
                aside.put(branch, changes);
            }
        }
        return aside;
    }

    private Map<String, List<Item>> marks() {
        Map<String, List<Item>> marks = new TreeMap<>();
        for (LogEntry entry : logs) {
            OptionalInt id = entry.node().nodeId();
            String row = id.isPresent() ? names.row(id.getAsInt()) : entry.nodeName();
            // The bars of a controller already show when it started and stopped.
            boolean onlyErrors = id.stream().anyMatch(names::isOnlyController);
            entry.mark().filter(mark -> !onlyErrors || mark.kind() == Kind.LOGGED_ERROR)
                .ifPresent(mark -> marks.computeIfAbsent(row, any -> new ArrayList<>()).add(mark));
        }
        return marks;
    }

    /** The lines of the text logs themselves. */
    public LogLines lines() {
        return lines;
    }

    public NodeNames names() {
        return names;
    }

    public CaptureInput capture() {
        return capture;
    }

    public ClusterReport report() {
        return report;
    }

    public Analysis analysis() {
        return report.analysis();
    }

    /** Those about this cluster or about the whole capture, in the order of the audit. */
    public List<Diagnosis> diagnoses() {
        return diagnoses;
    }

    /** All lanes, those of the text logs included. */
    public Timeline timeline() {
        return timeline;
    }

    /** The answer to the request that this was prepared with. */
    public PeriodVerdict verdict() {
        return verdict;
    }

    /** A date without a year is the last such date up to this one. A period can reach a quarter beyond the evidence. */
    public static LocalDate latestDate(Timeline timeline) {
        Instant end = timeline.hasTimes() ? Instant.ofEpochMilli(timeline.timeTo()) : Instant.now();
        return LocalDate.ofInstant(end, Zone.current()).plusMonths(3);
    }

    public QuorumMarks quorumMarks() {
        return quorumMarks;
    }

    public LogReferences references() {
        return references;
    }

    public Directory directory() {
        return directory;
    }

    /** In the order of time. */
    public List<LogEntry> logs() {
        return logs;
    }

    /** The row of the central table that has the upper bound of an answer. */
    public Optional<QuorumRow> rowOf(QuorumAnswer answer) {
        return history.stream().flatMap(all -> all.parts().stream()).flatMap(part -> part.allRows().stream())
            .filter(row -> row.has(answer)).findFirst();
    }

    /** The answer for the end of the files. */
    public QuorumAnswer present() {
        return present;
    }

    /** The report on any generation of this cluster. */
    public ClusterReport reportOn(Analysis generation) {
        return generation == analysis() ? report : WholeHistory.reportOn(generation, whole).clusters().stream()
            .filter(one -> one.cluster() == generation.cluster()).findFirst().orElseThrow();
    }

    /** The central table; empty if a file could no longer be read. */
    public Optional<QuorumTable> table() {
        return table;
    }

    /** The marks that a diagnosis has on its nodes. */
    public List<Item> marksOnNodes(Diagnosis diagnosis) {
        return emergencies.stream().filter(mark -> mark.diagnosis() == diagnosis).map(Emergencies.Mark::item).toList();
    }

    public Optional<Incident> incidentOf(Episode episode) {
        return Optional.ofNullable(incidents.get(episode));
    }

    boolean hasEpisode(Incident incident, String partition) {
        return reached.getOrDefault(incident, Set.of()).contains(partition);
    }

    Optional<Outlook> folders(String partition) {
        return Optional.ofNullable(folders.get(partition));
    }

    /** What {@code partitions} says about each replica, line by line; empty if no folders were examined. */
    public List<String> replicas(String partition) {
        return folders(partition).stream().flatMap(outlook -> {
            Page page = new Page(WIDE);
            PartitionsText.write(page, analysis(), outlook);
            return page.toString().strip().lines().map(line -> line.strip().replaceAll(" +", " "));
        }).toList();
    }

    /**
     * Reads every change. On a large log that takes longer than the audit, so it then asks each kind of question once: otherwise
     * the user's first one would wait for the compiler.
     *
     * @param stop asked regularly; a {@link CancellationException} ends the work when it says so
     */
    public ChangeIndex readChanges(BooleanSupplier stop) throws IOException {
        ChangeIndex index = ChangeIndex.read(capture, report.cluster(), stop);
        stories.incidents().forEach(this::postMortem);
        excerpt(Scope.ALL, Optional.of(index)).partitions(Story.NONE, Span.ALL);
        directory.find("").stream().collect(Collectors.toMap(Scope::type, scope -> scope, (first, later) -> first)).values()
            .forEach(scope -> excerpt(scope, Optional.of(index)).partitions(Story.NONE, Span.ALL));
        return index;
    }

    /** @param index empty while the changes are being read */
    public Excerpt excerpt(Scope scope, Optional<ChangeIndex> index) {
        Optional<List<ChangeEntry>> changes = index.map(all -> all.of(scope));
        if (scope.isAll()) {
            return new Excerpt(this, scope, timeline, analysis().health().episodes(), changes, logs);
        }
        List<Episode> episodes = analysis().health().episodes().stream().filter(scope::includes).toList();
        Set<LogLine> lines = ChosenLogs.of(report.textLogs(), List.of(), scope.ofLogs()).nodes().stream()
            .flatMap(node -> node.rows().stream()).map(LogRow::line).collect(Collectors.toSet());
        List<LogEntry> chosen = logs.stream().filter(entry -> lines.contains(entry.row().line())).toList();
        Set<Item> logged = chosen.stream().flatMap(entry -> entry.mark().stream()).collect(Collectors.toSet());
        List<Item> marks = new ArrayList<>();
        Set<Locator> aside = new HashSet<>();
        for (ChangeEntry change : changes.orElse(List.of())) {
            if (change.aside()) {
                change.parts().forEach(part -> aside.add(Locator.offset(change.copy(), part.offset())));
            } else {
                marks.add(WindowLanes.mark(change.at(), change.copy(), Optional.empty(), change.words()));
            }
        }
        Set<String> rows = Set.of("broker " + scope.name(), "node " + scope.name());
        Timeline narrowed = WindowLanes.narrowed(timeline, analysis(), episodes, marks,
            row -> scope.broker().isEmpty() || rows.contains(row),
            mark -> logged.contains(mark) || aside.contains(mark.locator())
                || quorumMarks.figure(mark).orElse(null) instanceof IncidentFigure band
                    && scope.isIn(band.incident(), TopicOutages.of(analysis())));
        return new Excerpt(this, scope, narrowed, episodes, changes, chosen);
    }
}
