package kraftaudit.gui.selection;

import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.answers.ClusterIdSpan;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.audit.facts.account.Glance;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.Need;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.ChangeFigure;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.SpanFigure;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Symbol;
import kraftaudit.audit.views.timeline.drawing.Spotlight;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.audit.views.timeline.lanes.FindingItems;
import kraftaudit.gui.explore.Explorer;
import kraftaudit.gui.explore.LogEntry;
import kraftaudit.gui.explore.LogReferences;
import kraftaudit.gui.explore.PartitionEntry;
import kraftaudit.gui.explore.SelectedMoment;
import kraftaudit.gui.explore.Story;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.replay.Status;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.textlog.LogLine;

/** Connects diagnoses, incidents and rows with their marks on the timeline, in both directions. */
public final class Landmarks {
    /** The rule that no two quorums committed different records. */
    private static final RuleId SPLIT = RuleId.R01;
    /** The least margin around an incident, in milliseconds and in records. */
    private static final double MARGIN_MS = 30_000;
    private static final double MARGIN_RECORDS = 60;

    private final Explorer explorer;
    private final ClusterViewModel model;
    /** One for each finding of the cluster. */
    private final List<Item> findingMarks;

    Landmarks(Explorer explorer, ClusterViewModel model) {
        this.explorer = explorer;
        this.model = model;
        // The timeline gives a place to the findings that have only a time.
        Map<List<Object>, Item> drawn = new HashMap<>();
        model.whole().lanes().stream().filter(lane -> lane.subject().is(Subject.Type.FINDINGS))
            .forEach(lane -> lane.items().forEach(mark -> drawn.put(identity(mark), mark)));
        findingMarks = FindingItems.of(model.report()).stream().map(mark -> drawn.getOrDefault(identity(mark), mark)).toList();
        model.placeCursorBy(this::holdsAt);
    }

    private static List<Object> identity(Item finding) {
        return List.of(finding.label(), finding.locator(), finding.timestampFrom());
    }

    /**
     * A finding about the cluster id holds at the high watermark at which the check fails, which can be later than its record.
     * Empty for any other mark.
     */
    private OptionalLong holdsAt(Item mark) {
        Optional<Finding> finding = mark.kind().isFinding() ? findingOf(mark) : Optional.empty();
        long next = mark.offsetFrom() + 1;
        if (finding.filter(Landmarks::isAboutClusterId).isPresent()) {
            Optional<ClusterIdSpan> failing = explorer.table().stream().flatMap(table -> table.clusterIdCheck().stream())
                .filter(span -> span.result() == ClusterIdSpan.Result.FAIL && span.last() >= mark.offsetFrom()).findFirst();
            if (failing.isPresent()) {
                return OptionalLong.of(Math.max(failing.get().first(), Math.min(next, failing.get().last())));
            }
        }
        return OptionalLong.empty();
    }

    private static boolean isAboutClusterId(Finding finding) {
        return finding.rule().needs().contains(Need.PROFILE) && finding.severity() != Severity.NOTE;
    }

    // ---- what belongs together ----

    /** The lines of text logs among its evidence. */
    public List<LogEntry> linesOf(Diagnosis diagnosis) {
        return explorer.references().evidenceOf(diagnosis);
    }

    public List<LogEntry> linesOf(ChangeFigure mark) {
        LogReferences references = explorer.references();
        return Stream.concat(references.citedIn(mark.evidence()).stream(), references.showing(mark.change()).stream()).distinct()
            .toList();
    }

    /** The lines that a diagnosis or the selected voter change rests on. */
    public Set<LogLine> evidence(Story story) {
        Stream<Item> marks = Stream.concat(model.selected().get().stream(),
            story.diagnosis().flatMap(explorer.quorumMarks()::changeOf).stream());
        Stream<LogEntry> ofChanges = marks.flatMap(mark -> explorer.quorumMarks().figure(mark).stream())
            .filter(ChangeFigure.class::isInstance).flatMap(figure -> linesOf((ChangeFigure) figure).stream());
        Stream<LogEntry> ofDiagnosis = story.diagnosis().stream().flatMap(diagnosis -> Stream.concat(linesOf(diagnosis).stream(),
            diagnosis.why().stream().flatMap(sentence -> explorer.references().citedIn(sentence).stream())));
        return Stream.concat(ofDiagnosis, ofChanges)
            .map(entry -> entry.row().line()).collect(Collectors.toSet());
    }

    Optional<Item> markOf(Finding finding) {
        int at = model.report().findings().indexOf(finding);
        return at < 0 ? Optional.empty() : Optional.of(findingMarks.get(at));
    }

    public Optional<Finding> findingOf(Item mark) {
        int at = findingMarks.indexOf(mark);
        return at < 0 ? Optional.empty() : Optional.of(model.report().findings().get(at));
    }

    public Optional<LogEntry> lineOf(Item mark) {
        return explorer.logs().stream().filter(entry -> entry.mark().equals(Optional.of(mark))).findFirst();
    }

    /** The diagnosis or incident that a mark is part of. */
    Story storyOf(Item mark) {
        if (isSplit(mark)) {
            return told(diagnosis -> diagnosis.rules().contains(SPLIT)).orElse(Story.NONE);
        }
        if (model.lane(mark).filter(lane -> lane.shows(SpanFigure.class)).isPresent()) {
            boolean isTrouble = model.lane(mark).orElseThrow().figure(mark).orElseThrow().symbol() != Symbol.PLAIN;
            return explorer.stories().during(new Interval(mark.timestampFrom(), mark.timestampTo())).filter(_ -> isTrouble)
                .orElse(Story.NONE);
        }
        if (!mark.kind().isFailure() && explorer.quorumMarks().figure(mark).isPresent()) {
            return Stream.concat(explorer.diagnoses().stream().map(explorer.stories()::of),
                explorer.analysis().incidents().stream().map(explorer.stories()::of))
                .filter(story -> explorer.quorumMarks().isPartOf(story, mark)).findFirst().orElse(Story.NONE);
        }
        Optional<Story> story = switch (mark.kind()) {
            case VIOLATION, IRREGULAR, NOTE -> findingOf(mark).flatMap(finding -> told(one -> one.findings().contains(finding)));
            case STARTED, STOPPED, LOGGED_ERROR -> lineOf(mark)
                .flatMap(entry -> told(one -> linesOf(one).contains(entry)));
            case LEADERLESS -> during(mark, Episode.Type.OFFLINE);
            case UNDER_MIN_ISR -> during(mark, Episode.Type.BELOW_MIN_ISR);
            case UNCLEAN_LEADER -> during(mark, Episode.Type.UNCLEAN_ELECTION);
            case FENCED, STARTING_OR_STOPPING -> during(mark, Episode.Type.BROKER_DOWN);
            case DAMAGE, CHECK_FAILED -> told(diagnosis -> isMarkOf(diagnosis, mark));
            case SILENCE -> during(mark, Episode.Type.NO_QUORUM_LEADER);
            default -> mark.status().equals(Optional.of(Status.LOST)) ? lost(mark) : Optional.empty();
        };
        return story.orElse(Story.NONE);
    }

    /** Whether a red bar is that of a diagnosis: on one of its nodes, or on the cluster id check. */
    private boolean isMarkOf(Diagnosis diagnosis, Item bar) {
        Optional<Subject> subject = model.lane(bar).map(Lane::subject);
        if (subject.filter(its -> its.is(Subject.Type.CLUSTER_ID)).isPresent()) {
            return diagnosis.findings().stream().anyMatch(Landmarks::isAboutClusterId);
        }
        return explorer.marksOnNodes(diagnosis).stream().anyMatch(own -> own == bar);
    }

    private Optional<Item> barOf(Diagnosis diagnosis) {
        if (!diagnosis.rules().contains(SPLIT)) {
            // A quorum without a leader says more than the mark on one of its nodes.
            return explorer.quorumMarks().lostQuorumOf(diagnosis).filter(bar -> diagnosis.incident().isEmpty())
                .or(() -> explorer.marksOnNodes(diagnosis).stream().findFirst());
        }
        return model.whole().lanes().stream().filter(Lane::hasFigures).flatMap(lane -> lane.items().stream())
            .filter(this::isSplit).min(Comparator.comparingLong(Item::timestampFrom));
    }

    private boolean isSplit(Item bar) {
        return explorer.quorumMarks().figure(bar).filter(figure -> figure.symbol() == Symbol.SPLIT).isPresent();
    }

    private Optional<Story> told(Predicate<Diagnosis> tells) {
        return explorer.diagnoses().stream().filter(tells).findFirst().map(explorer.stories()::of);
    }

    private Optional<Story> during(Item mark, Episode.Type type) {
        Origin end = explorer.analysis().last();
        return explorer.analysis().incidents().stream().filter(incident -> incident.planned() == mark.planned())
            .filter(incident -> incident.of(type).stream().anyMatch(episode -> episode.from().offset() <= mark.offsetFrom()
                && mark.offsetFrom() <= episode.until(end).offset())).findFirst().map(explorer.stories()::of);
    }

    private Optional<Story> lost(Item mark) {
        return told(diagnosis -> explorer.quorumMarks().changeOf(diagnosis)
            .filter(change -> change.offsetFrom() == mark.offsetFrom()).isPresent())
            .or(() -> explorer.analysis().unplanned().stream().filter(incident -> incident.lost().stream()
                .anyMatch(change -> change.at().offset() == mark.offsetFrom())).findFirst().map(explorer.stories()::of));
    }

    // ---- going there ----

    void show(Story story) {
        Optional<Diagnosis> diagnosis = story.diagnosis().filter(explorer.diagnoses()::contains);
        Optional<Item> bar = diagnosis.filter(its -> linesOf(its).isEmpty() || its.urgency() == Urgency.ACT_NOW)
            .flatMap(this::barOf);
        Optional<Item> attempt = diagnosis.flatMap(explorer.quorumMarks()::changeOf);
        Optional<Item> undone = explorer.quorumMarks().breakOf(story);
        if (undone.isPresent()) {
            // The log has no answers for the time that was undone, so the cursor goes to where it begins again.
            model.goToTime(undone.get().timestampTo() + 1, undone);
            zoomToSelection();
        } else if (story.account().filter(account -> attempt.isEmpty() || Accounts.didHarm(account)).isPresent()) {
            show(story.account().get());
            diagnosis.filter(its -> its.urgency().isPressing()).stream().flatMap(its -> linesOf(its).stream())
                .flatMap(entry -> entry.mark().stream()).filter(mark -> mark.kind() == Kind.LOGGED_ERROR).findFirst()
                .ifPresent(error -> model.selected().set(Optional.of(error)));
        } else if (attempt.isPresent()) {
            model.show(attempt.get());
            zoomToSelection();
        } else if (bar.isPresent()) {
            model.show(bar.get());
            if (isSplit(bar.get())) {
                // Its second log has only just begun where the bar does.
                model.goToTime((bar.get().timestampFrom() + bar.get().timestampTo()) / 2, bar);
            }
            model.showWithSelection(explorer.marksOnNodes(diagnosis.orElseThrow()));
            zoomToSelection();
        } else if (story.incident().isPresent() && diagnosis.equals(story.diagnosis())) {
            show(story.incident().get());
        } else if (diagnosis.isPresent()) {
            Optional<Item> logged = linesOf(diagnosis.get()).stream().flatMap(entry -> entry.mark().stream()).findFirst();
            logged.filter(mark -> mark.kind() == Kind.LOGGED_ERROR).or(() -> explorer.quorumMarks().outageOf(story))
                .or(() -> logged)
                .or(() -> diagnosis.get().findings().stream().flatMap(finding -> markOf(finding).stream()).findFirst())
                .ifPresentOrElse(model::show, () -> showTimeOf(diagnosis.get()));
            zoomToSelection();
        }
    }

    /** Zooms to it, with the cursor in the middle of the time that its headline is about. */
    private void show(IncidentAccount incident) {
        Span worst = new Glance(incident, explorer.analysis()).worst();
        Interval certain = new Interval(worst.from().latest(), worst.end().earliest());
        Interval time = certain.first() <= certain.last() ? certain : worst.core();
        long second = (time.first() + time.last()) / 2 / 1000;
        model.select(worst.lasts() ? SelectedMoment.END : new SelectedMoment.Time(second * 1000 + 999), Optional.empty());
        Interval range = Spotlight.timeOf(incident, model.whole());
        Viewport now = model.viewport().get();
        model.viewport().set(now.between(now.x(place(range.first())), now.x(place(range.last())), model.limits()));
    }

    private double place(long time) {
        return model.viewport().get().axis() == Axis.TIME ? time : model.whole().clock().offsetAt(time);
    }

    private void showTimeOf(Diagnosis diagnosis) {
        model.selected().set(Optional.empty());
        diagnosis.time().stream().filter(time -> model.whole().timeFrom() <= time && time <= model.whole().timeTo())
            .forEach(time -> model.goToTime(time, Optional.empty()));
    }

    /** Zooms to the selected item, or else to the selected moment. The overview strip keeps the whole axis. */
    private void zoomToSelection() {
        Axis axis = model.viewport().get().axis();
        Optional<Item> item = model.selected().get().filter(Item::isPlaced);
        Optional<Lane> lane = item.flatMap(model::lane);
        if (lane.isPresent()) {
            double from = lane.get().from(item.get(), axis);
            double to = lane.get().to(item.get(), axis);
            DoubleSummaryStatistics all = DoubleStream.of(from, to).summaryStatistics();
            // The incident that it is part of belongs in the picture.
            for (Lane bands : model.whole().lanes().stream().filter(Lane::hasFigures).toList()) {
                bands.between(axis, from, to).stream().filter(band -> band.kind() == Kind.INCIDENT)
                    .forEach(band -> DoubleStream.of(bands.from(band, axis), bands.to(band, axis)).forEach(all));
            }
            zoomTo(all.getMin(), all.getMax());
        } else if (model.moment().get().equals(SelectedMoment.END)) {
            model.viewport().set(Viewport.all(model.whole(), axis, model.viewport().get().width()));
        } else {
            zoomTo(model.cursorPlace(), model.cursorPlace());
        }
    }

    /** Leaves a margin on both sides, for what led to it and what followed. */
    private void zoomTo(double from, double to) {
        Viewport now = model.viewport().get();
        double margin = Math.max((to - from) / 4, now.axis() == Axis.TIME ? MARGIN_MS : MARGIN_RECORDS);
        model.viewport().set(now.between(now.x(from - margin), now.x(to + margin), model.limits()));
    }

    void show(Focus focus) {
        switch (focus) {
            case Focus.OfMark mark -> model.show(mark.item());
            case Focus.OfFinding found -> markOf(found.finding()).ifPresent(model::show);
            case Focus.OfChange changed -> showRecord(changed.change().locator());
            case Focus.OfPartition row -> show(row.partition());
            case Focus.OfLog logged -> show(logged.entry());
            case Focus.OfLine logged when model.whole().hasTimes() -> logged.line().time().utc()
                .ifPresent(time -> model.goToTime(time, Optional.empty()));
            case Focus.OfLine _, Focus.OfText _, Focus.Selection _ -> {
                // These have no place on the timeline.
            }
        }
    }

    private void show(PartitionEntry partition) {
        if (partition.since().filter(since -> since.timestamp() == partition.began()).isPresent()) {
            model.goToRecord(partition.since().get().offset());
        } else {
            model.select(partition.began() < 0 ? SelectedMoment.END : new SelectedMoment.Time(partition.began()),
                Optional.empty());
        }
    }

    private void show(LogEntry entry) {
        OptionalLong time = entry.row().first().utc();
        if (entry.mark().isPresent()) {
            model.show(entry.mark().get());
        } else if (time.isPresent() && model.whole().hasTimes()) {
            model.goToTime(time.getAsLong(), Optional.empty());
        }
    }

    /** Another branch has other records at the same offsets. Only its mark leads to the right one. */
    void showRecord(Locator place) {
        long offset = place.offset();
        String copy = place.copy();
        boolean aside = model.report().cluster().branches().stream().anyMatch(branch -> !branch.isMain()
            && branch.copies().contains(copy) && offset >= branch.forkOffset().orElse(0));
        marks(lane -> aside ? lane.subject().onlyOn().filter(copies -> copies.contains(copy)).isPresent()
            : lane.subject().onlyOn().isEmpty(), offset, offset)
            .filter(item -> item.kind().isMark() && item.offsetFrom() == offset)
            .findFirst().ifPresentOrElse(model::show, () -> model.goToRecord(offset));
    }

    private Stream<Item> marks(Predicate<Lane> lanes, long from, long to) {
        return model.timeline().get().lanes().stream()
            .filter(lane -> lane.subject().is(Subject.Type.CLUSTER) || lane.subject().is(Subject.Type.BROKER)).filter(lanes)
            .flatMap(lane -> lane.between(Axis.OFFSET, from, to).stream());
    }

    /** Zooms to it, with the cursor where it was worst. */
    private void show(Incident incident) {
        Optional<Item> worst = worst(incident);
        worst.or(() -> explorer.quorumMarks().outageOf(Story.of(incident)))
            .ifPresentOrElse(model::show, () -> model.goToRecord(incident.from().offset()));
        worst.filter(item -> !item.kind().isMark()).ifPresent(item -> model.select(middle(incident, item), worst));
        model.showWithSelection(marks(lane -> lane.subject().is(Subject.Type.BROKER), incident.from().offset(),
            incident.until().offset() + 1).filter(bar -> bar.kind() == Kind.FENCED && bar.planned() == incident.planned())
            .toList());
        Origin first = incident.before().stream().limit(1).map(Change::at).findFirst().orElse(incident.from());
        if (model.viewport().get().axis() == Axis.TIME) {
            zoomTo(Math.min(first.timestamp(), incident.began()),
                incident.lasts() ? model.whole().timeTo() : incident.until().timestamp());
        } else {
            zoomTo(first.offset(), incident.until().offset());
        }
    }

    private SelectedMoment middle(Incident incident, Item bar) {
        if (incident.lasts()) {
            return SelectedMoment.END;
        }
        return model.whole().hasTimes() ? new SelectedMoment.Time((bar.timestampFrom() + bar.timestampTo()) / 2)
            : new SelectedMoment.HighWatermark(bar.offsetTo());
    }

    private Optional<Item> worst(Incident incident) {
        if (incident.type() == Incident.Type.LOST_CHANGES || incident.type() == Incident.Type.SPLIT) {
            long from = incident.lost().stream().findFirst().map(Change::at).orElse(incident.from()).offset();
            return marks(lane -> lane.subject().onlyOn().isPresent(), from, Long.MAX_VALUE).findFirst();
        }
        Kind kind = worstKind(incident);
        if (kind == Kind.FENCED && incident.of(Episode.Type.BROKER_DOWN).isEmpty()) {
            return Optional.empty();
        }
        return marks(lane -> true, incident.from().offset(), incident.until().offset() + 1)
            .filter(item -> item.kind() == kind && item.planned() == incident.planned())
            .max(Comparator.comparingInt(item -> item.fact() instanceof Fact.Partitions partitions ? partitions.count() : 0));
    }

    private static Kind worstKind(Incident incident) {
        if (!incident.offline().isEmpty()) {
            return Kind.LEADERLESS;
        }
        if (!incident.belowMinIsr().isEmpty()) {
            return Kind.UNDER_MIN_ISR;
        }
        return incident.unclean().isEmpty() ? Kind.FENCED : Kind.UNCLEAN_LEADER;
    }
}
