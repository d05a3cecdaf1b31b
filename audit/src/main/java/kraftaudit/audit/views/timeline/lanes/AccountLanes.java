package kraftaudit.audit.views.timeline.lanes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.audit.facts.account.FaultWords;
import kraftaudit.audit.facts.account.PostMortem;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.rules.controllers.ControllerState;
import kraftaudit.audit.rules.controllers.Outage;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Clock;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Figure;
import kraftaudit.audit.views.timeline.IncidentFigure;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.SpanFigure;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Symbol;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.replay.account.Account;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.facts.NodeState;
import kraftaudit.replay.account.facts.QuorumSpell;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.facts.Trigger;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.Interval;

/** The lanes of the account for the quorum and the nodes. {@link TopicLanes} has those of the partitions. */
final class AccountLanes {
    private static final int MOST_STATES = 3;

    private final Analysis analysis;
    private final Account account;
    private final SpanBars bars;
    private final Map<Integer, List<Fault>> byNode = new HashMap<>();
    private final Set<Fault> causes = new HashSet<>();
    private final Set<Fault> inIncidents = new HashSet<>();

    AccountLanes(Analysis analysis, Clock clock) {
        this.analysis = analysis;
        account = Accounts.of(analysis);
        bars = new SpanBars(clock, account.filesEnd());
        account.faults()
            .forEach(fault -> fault.nodes().forEach(node -> byNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(fault)));
        account.incidents().forEach(incident -> causes.addAll(Trigger.faults(incident.triggers())));
        account.incidents().forEach(incident -> inIncidents.addAll(incident.faults()));
    }

    Lane incidents() {
        Map<Item, Figure> strips = new LinkedHashMap<>();
        for (IncidentAccount incident : Accounts.incidents(analysis)) {
            Figure figure = new IncidentFigure(incident, PostMortem.headline(incident, analysis), account.filesEnd());
            strips.put(bars.item(figure, incident.span(), Locator.offset("", -1)), figure);
        }
        return new Lane(Subject.of(Subject.Type.CLUSTER), "incidents", "incidents", "", bars.clock(), strips);
    }

    // ---- the quorum ----

    Lane commits() {
        return bars.lane(Subject.of(Subject.Type.COMMITS), "commits", "commits", "",
            account.quorum().stream().filter(QuorumSpell::holdsUpWrites).map(this::heldUp).toList());
    }

    private SpanFigure heldUp(QuorumSpell spell) {
        boolean isLate = spell.state() == QuorumSpell.State.LATE_COMMITS;
        String what = isLate ? "commits late" : "nothing committed";
        String briefly = isLate ? "late" : "none";
        String length = " " + bars.length(spell.span());
        return new SpanFigure(Kind.COMMITS_HELD_UP, isLate ? Symbol.DEGRADED : Symbol.DOWN, spell.span(), true,
            List.of(what + length, briefly + length, what, briefly),
            "Quorum: " + what + length, bars.fields(spell.span(), spell.evidence()), Optional.of(spell.evidence()));
    }

    /** A number stands only where no voter is known to have been away, and the quorum was in no trouble. */
    Lane margin(Lane committed) {
        List<SpanFigure> figures = new ArrayList<>();
        for (Item set : committed.items()) {
            if (set.fact() instanceof Fact.Voters voters && !voters.isOpen()) {
                Stream<Span> away = voters.ids().stream().flatMap(node -> ofController(node).stream()).map(Fault::span);
                String spare = Integer.toString((voters.ids().size() - 1) / 2);
                without(new Interval((long) committed.from(set, Axis.TIME), (long) committed.to(set, Axis.TIME)),
                    Stream.concat(away, account.quorum().stream().map(QuorumSpell::span)).map(bars::drawn)).forEach(time ->
                    figures.add(SpanBars.usual(Kind.VOTERS_TO_SPARE, time, List.of(spare), "Voters to spare: " + spare
                        + ", unless one was away without a trace")));
            }
        }
        committed.items().stream().map(Item::fact).filter(Fact.Voters.class::isInstance)
            .flatMap(voters -> ((Fact.Voters) voters).ids().stream()).distinct().flatMap(node -> ofController(node).stream())
            .filter(inIncidents::contains).distinct().forEach(fault -> figures.add(inDoubt(fault)));
        account.quorum().stream().filter(spell -> !spell.holdsUpWrites())
            .forEach(spell -> figures.add(margin(spell, Symbol.DEGRADED, "none to spare", "0")));
        account.quorum().stream().filter(QuorumSpell::lackedMajority)
            .forEach(spell -> figures.add(margin(spell, Symbol.DOWN, "no working majority", "no majority")));
        return bars.lane(Subject.of(Subject.Type.MARGIN), "voters to spare", "voters to spare", "", figures);
    }

    /** Where the account has counted the voters, its bars lie on top of this one. */
    private SpanFigure inDoubt(Fault fault) {
        return new SpanFigure(Kind.VOTERS_TO_SPARE, Symbol.UNKNOWN, fault.span(), false, List.of(),
            "Voters to spare: perhaps fewer, because a controller failed", bars.fields(fault.span(), fault.evidence()),
            Optional.of(fault.evidence()));
    }

    private SpanFigure margin(QuorumSpell spell, Symbol symbol, String words, String briefly) {
        return new SpanFigure(Kind.VOTERS_TO_SPARE, symbol, spell.span(), true, List.of(words, briefly), "Voters: " + words,
            bars.fields(spell.span(), spell.evidence()), Optional.of(spell.evidence()));
    }

    private static List<Interval> without(Interval whole, Stream<Interval> holes) {
        List<Interval> parts = new ArrayList<>();
        long free = whole.first();
        for (Interval hole : holes.filter(whole::overlaps).sorted(Comparator.comparingLong(Interval::first)).toList()) {
            parts.add(new Interval(free, hole.first()));
            free = Math.max(free, hole.last());
        }
        parts.add(new Interval(free, whole.last()));
        return parts.stream().filter(part -> part.first() < part.last()).toList();
    }

    // ---- the nodes ----

    /** A combined node can fail as a broker alone. */
    private List<Fault> ofController(int node) {
        return byNode.getOrDefault(node, List.of()).stream().filter(fault -> fault.takesVote()
            || fault.reach().brokers().isEmpty() && !fault.states().equals(Set.of(NodeState.DIRECTORY_FAILED))).toList();
    }

    /** Whether the account has a fault for an outage of a controller. Its bar then says when and how the node failed. */
    boolean tells(ControllerState state, boolean isLast) {
        return state.outage().isPresent() && !state.is(Outage.Type.UNKNOWN) && !state.is(Outage.Type.NOT_FOLLOWING)
            && ofController(state.node()).stream().map(Fault::span).anyMatch(span -> (span.lasts() || !isLast)
                && span.possible().overlaps(new Interval(state.from(), state.until())));
    }

    /** @param states they give the role that it had when a fault began */
    Lane ofController(int node, String detail, List<ControllerState> states) {
        String row = "controller " + node;
        return bars.lane(Subject.ofVoter(node), row, "faults of " + row, detail, ofController(node).stream()
            .map(fault -> figure(fault, node, roleAt(states, fault.span().from().latest()))).toList());
    }

    private static String roleAt(List<ControllerState> states, long time) {
        int after = Sorted.first(states.size(), i -> states.get(i).from() > time);
        return switch (after == 0 ? ControllerState.Role.UNKNOWN : states.get(after - 1).role()) {
            case LEADER, VOTER -> " (voter)";
            case OBSERVER -> " (observer)";
            case UNKNOWN -> "";
        };
    }

    Lane ofBroker(int node) {
        String row = "broker " + node;
        return bars.lane(Subject.of(Subject.Type.BROKER), row, "faults of " + row, "",
            byNode.getOrDefault(node, List.of()).stream().map(fault -> figure(fault, node, "")).toList());
    }

    private SpanFigure figure(Fault fault, int node, String role) {
        String state = state(fault, node);
        Symbol symbol = symbol(fault);
        String title = IncidentWords.sentence(new FaultWords(Nodes.of(analysis.whole())).clause(fault)).replaceFirst("\\.$", "");
        return new SpanFigure(Kind.FAULT, symbol, fault.span(), true,
            symbol == Symbol.ROUTINE || fault.states().size() == 1 && fault.reason().isEmpty() ? List.of(state + role, state)
                : List.of(state + role, state, briefly(fault)),
            title, bars.fields(fault.span(), fault.evidence()), Optional.of(fault.evidence()));
    }

    private static String state(Fault fault, int node) {
        if (fault.isOfLink()) {
            return "no contact with node " + fault.nodes().stream().filter(other -> other != node).findFirst().orElse(node);
        }
        if (fault.reason().isPresent() && fault.reason().get() != CauseKind.STOPPED && fault.reason().get() != CauseKind.KILLED) {
            return fault.reason().get() == CauseKind.NOT_SHOWN ? "error"
                : fault.reason().get().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
        if (fault.states().stream().noneMatch(NodeState::isDown) && fault.reach().controllers().isEmpty()
            && !fault.reach().brokers().isEmpty()) {
            return "could not replicate";
        }
        return fault.states().size() > MOST_STATES ? "down or cut off"
            : English.and(fault.states().stream().map(AccountLanes::word).toList()).replace(" and ", " or ");
    }

    private static String word(NodeState state) {
        return switch (state) {
            case STOPPED -> "stopped";
            case DEAD -> "killed";
            case FROZEN -> "frozen";
            case CUT_OFF -> "cut off";
            case SLOW -> "slow";
            case SLOW_DISK -> "slow disk";
            case DIRECTORY_FAILED -> "log directory failed";
        };
    }

    private static String briefly(Fault fault) {
        if (fault.isDown()) {
            return "down";
        }
        return fault.states().stream().anyMatch(NodeState::isDown) ? "away" : "cut off";
    }

    private Symbol symbol(Fault fault) {
        boolean isInOrder = fault.states().equals(Set.of(NodeState.STOPPED)) || !fault.span().lasts()
            && !inIncidents.contains(fault);
        if (fault.mayBeOrderly() && isInOrder && !causes.contains(fault)) {
            return Symbol.ROUTINE;
        }
        return fault.states().stream().anyMatch(NodeState::isDown) ? Symbol.DOWN : Symbol.DEGRADED;
    }
}
