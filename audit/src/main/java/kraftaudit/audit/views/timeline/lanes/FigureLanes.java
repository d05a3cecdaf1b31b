package kraftaudit.audit.views.timeline.lanes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.voters.Split;
import kraftaudit.audit.rules.catalogue.UndoneChanges;
import kraftaudit.audit.rules.controllers.ControllerState;
import kraftaudit.audit.rules.controllers.Controllers;
import kraftaudit.audit.rules.controllers.Leadership;
import kraftaudit.audit.rules.controllers.LostRecords;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.audit.views.timeline.BreakFigure;
import kraftaudit.audit.views.timeline.ChangeFigure;
import kraftaudit.audit.views.timeline.Clock;
import kraftaudit.audit.views.timeline.Clocks;
import kraftaudit.audit.views.timeline.Figure;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.LeaderFigure;
import kraftaudit.audit.views.timeline.StateFigure;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Symbol;
import kraftaudit.audit.views.timeline.Troubles;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.Status;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.timing.Stalls;
import kraftaudit.replay.quorum.watermark.Stall;

/** The lanes of the leader, the controllers, the voter changes and the incidents. Each item has a {@link Figure}. */
final class FigureLanes {
    private final Clocks clocks;
    private final Analysis analysis;
    private final CaptureHistory cluster;
    private final QuorumTable table;
    private final List<QuorumChange> changes;
    private final Troubles troubles;
    private final AccountLanes account;
    /** When the first split began; -1 if there was none. */
    private final long splitAt;
    private final List<Lane> lanes = new ArrayList<>();

    private FigureLanes(Analysis analysis, QuorumTable table, Clocks clocks, AccountLanes account) {
        this.account = account;
        this.clocks = clocks;
        this.table = table;
        this.analysis = analysis;
        cluster = analysis.cluster();
        changes = QuorumChanges.of(analysis.quorum()).all();
        troubles = Troubles.of(analysis);
        splitAt = analysis.lineage().breaks().stream().filter(event -> !event.kind().isSuccession()).mapToLong(Break::time).min()
            .orElse(-1);
    }

    static List<Lane> of(Analysis analysis, QuorumTable table, Clocks clocks, AccountLanes account) throws IOException {
        FigureLanes figures = new FigureLanes(analysis, table, clocks, account);
        figures.quorum(table.controllers().sides().stream().map(side -> side.dividedAt(figures.splitAt)).toList());
        figures.add(account.incidents());
        figures.breaks();
        return figures.lanes;
    }

    private void quorum(List<Controllers.Side> sides) throws IOException {
        Offsets onMain = new Offsets(cluster, sides.get(0), changes);
        for (int i = 0; i < sides.size(); i++) {
            Controllers.Side side = sides.get(i);
            Offsets offsets = i == 0 ? onMain : new Offsets(cluster, side, List.of());
            String detail = sides.size() == 1 ? "" : "side " + (char) ('A' + i);
            leaders(side, offsets, detail);
            for (Map.Entry<Integer, List<ControllerState>> controller : side.states().entrySet()) {
                String row = "controller " + controller.getKey();
                Subject subject = Subject.ofVoter(controller.getKey());
                add(subject, row, row, detail, clocks.of(side.branch()),
                    states(controller.getValue(), side.branch(), offsets));
                add(account.ofController(controller.getKey(), detail, controller.getValue()));
                add(subject, row, "voter changes of " + row, detail, clocks.main(), marks(subject.voter(), onMain));
            }
        }
        add(Subject.of(Subject.Type.VOTER), "all voters", "voter changes", "", clocks.main(),
            marks(OptionalInt.empty(), onMain));
    }

    private void leaders(Controllers.Side side, Offsets offsets, String detail) {
        long fork = side.branch().forkOffset()
            .orElseGet(() -> Split.all(cluster).stream().mapToLong(Split::offset).min().orElse(Long.MAX_VALUE));
        Optional<Break> succession = Split.succession(analysis);
        boolean ledAtOnce = succession.isEmpty();
        Map<Item, Figure> bars = new LinkedHashMap<>();
        List<Leadership> periods = side.leaders();
        for (int i = 0; i < periods.size(); i++) {
            Leadership period = periods.get(i);
            boolean isSplit = period.leader().isPresent() && offsets.after(period.until()) > fork;
            // Before the split, all sides had the same leaders.
            if (side.branch().isMain() || isSplit || !bars.isEmpty()) {
                boolean isLast = i == periods.size() - 1 && (ledAtOnce || period.until() >= succession.get().time());
                boolean goesOnInSplit = period.until() == splitAt && i + 1 < periods.size()
                    && periods.get(i + 1).leader().equals(period.leader());
                Figure figure = new LeaderFigure(period, isLast, isSplit && ledAtOnce && !goesOnInSplit,
                    !isLast && troubles.spare(period.from(), period.until()));
                bars.put(bar(figure, period.from(), period.until(), side.branch(), offsets), figure);
            }
        }
        String name = side.branch().isMain() ? "leader" : "leader, " + detail;
        add(Subject.of(Subject.Type.SILENCES, side.branch()), name, name, detail, clocks.of(side.branch()), bars);
    }

    private Map<Item, Figure> states(List<ControllerState> states, Branch branch, Offsets offsets) {
        Map<Item, Figure> bars = new LinkedHashMap<>();
        for (int i = 0; i < states.size(); i++) {
            ControllerState state = states.get(i);
            Figure figure = new StateFigure(state, i == states.size() - 1, troubles.spare(state.from(), state.until()));
            // Tables keep the outage. In a picture, the fault of the account lies over the role alone.
            bars.put(bar(figure, state.from(), state.until(), branch, offsets), !account.tells(state, i == states.size() - 1)
                ? figure
                : new StateFigure(new ControllerState(state.node(), state.from(), state.until(), state.role(), Optional.empty()),
                    i == states.size() - 1, true));
        }
        return bars;
    }

    private static Item bar(Figure figure, long from, long until, Branch branch, Offsets offsets) {
        long first = offsets.at(from);
        boolean leads = figure.symbol() == Symbol.LEADER
            || figure instanceof LeaderFigure bar && bar.period().leader().isPresent();
        long end = leads ? offsets.after(until) : offsets.at(until);
        String copy = branch.copies().stream().findFirst().orElse("");
        return new Item(figure.kind(), first, Math.max(first, end), from, until, Optional.empty(), figure.title(),
            Locator.offset(copy, offsets.isRecord(from) ? first : -1));
    }

    private Map<Item, Figure> marks(OptionalInt voter, Offsets offsets) {
        Map<Item, Figure> marks = new LinkedHashMap<>();
        for (QuorumChange change : changes) {
            if (change.voterId().equals(voter)) {
                long time = change.timestamp().orElse(-1);
                // An aborted change has no record, so it stands between those of its time.
                long offset = change.offset().orElseGet(() -> time < 0 ? -1 : offsets.at(time));
                Optional<Stall> stall = table.stallOf(change);
                Figure figure = new ChangeFigure(change, LostRecords.of(analysis).shortfallOf(change), table.effectOf(change),
                    stall, stall.map(its -> Stalls.lateVoters(analysis.quorum(), its)).orElse(List.of()),
                    table.undoing(change));
                // Without a time, only their lines tell two attempts apart.
                String where = time < 0 ? change.line().map(line -> " (" + line + ")").orElse("") : "";
                marks.put(new Item(figure.kind(), offset, change.offset().isPresent() ? offset + 1 : offset, time, time,
                    status(change), figure.title() + where, record(change)), figure);
            }
        }
        return marks;
    }

    private static Optional<Status> status(QuorumChange change) {
        return switch (change.outcome()) {
            case COMMITTED, UNDECIDED, STALLED -> Optional.of(change.isProven() ? Status.PROVEN : Status.UNPROVEN);
            case LOST -> Optional.of(Status.LOST);
            case ABORTED -> Optional.empty();
        };
    }

    /** Empty unless a copy holds it. Other copies can have another record at the same offset. */
    private Locator record(QuorumChange change) {
        long offset = change.offset().orElse(-1);
        Locator none = Locator.offset("", -1);
        if (change.source() != QuorumChange.Source.METADATA_LOG) {
            return none;
        }
        return cluster.copies().stream().filter(copy -> copy.held().epochAt(offset).equals(change.epoch()))
            .map(copy -> Locator.offset(copy.id().name(), offset)).findFirst().orElse(none);
    }

    /** A restore covers the time whose records it took back. A break outside this log is drawn at its nearer end. */
    private void breaks() throws IOException {
        Map<Item, Figure> marks = new LinkedHashMap<>();
        Branch main = cluster.main().orElseThrow();
        LogClock clock = new LogClock(cluster, main);
        long start = clock.start().orElse(0);
        long end = Math.max(start, clock.end().orElse(0));
        List<Break> own = Stream.concat(Generations.breaksOf(analysis).stream(), Generations.of(analysis).endedBy().stream())
            .toList();
        // A restored log also spans the breaks of the time that it took back.
        List<Break> shown = analysis.lineage().breaks().stream()
            .filter(event -> own.contains(event) || start < event.time() && event.time() < end).toList();
        long previous = start;
        for (Break event : shown) {
            long began = event.fork().map(Break.Fork::keptTime).filter(kept -> kept > 0).orElse(event.during().first());
            long from = Math.max(event.kind().isSuccession() ? previous : start, Math.min(end, began));
            long until = Math.max(from, Math.min(end, event.during().last()));
            previous = event.cause().isSuccession() ? until : previous;
            Figure figure = new BreakFigure(event, UndoneChanges.sentences(event, analysis));
            marks.put(new Item(figure.kind(), clock.firstAfter(from).orElse(main.held().endOffset()),
                clock.firstAfter(until).orElse(main.held().endOffset()), from, until, Optional.empty(), figure.title(),
                Locator.offset("", -1)), figure);
        }
        add(Subject.of(Subject.Type.VOTER), "breaks in the log", "breaks", "", clocks.main(), marks);
    }

    private void add(Subject subject, String row, String name, String detail, Clock clock, Map<Item, Figure> figures) {
        add(new Lane(subject, row, name, detail, clock, figures));
    }

    private void add(Lane lane) {
        if (lane.hasFigures()) {
            lanes.add(lane);
        }
    }
}
