package kraftaudit.audit.views.changes;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import kraftaudit.audit.answers.LoggedChange;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.facts.words.PartitionSentences;
import kraftaudit.audit.facts.words.PartitionSentences.Event;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.Status;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.state.Action;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;

/**
 * Folds routine on its way to the text: a rolling restart, replicas that catch up, and blocks of producer ids take one line
 * each.
 */
public final class FoldedChanges implements Consumer<ChangeGroup> {
    private static final Set<Event> MINOR = EnumSet.of(Event.ISR_GREW, Event.ISR_SET, Event.LEADER_CHANGED, Event.ELIGIBLE,
        Event.DIRECTORIES, Event.RECOVERED, Event.OTHER);
    /** Kafka elects preferred leaders every five minutes, which is the last step of a restart. */
    private static final long PAUSE_MS = 6 * 60_000;
    private static final int FEWEST = 3;

    private final ChangesText text;
    private final Deque<Incident> restarts;
    private boolean told;
    /** The first groups of the current run of minor changes, and the partitions of all of them. */
    private final List<ChangeGroup> run = new ArrayList<>();
    private final Map<Event, Set<Entity>> partitions = new EnumMap<>(Event.class);
    private long runEnd;
    private long producerIds;
    private boolean any;

    /** A rolling restart is folded only if the period holds all of it. */
    public FoldedChanges(ChangesText text, Analysis analysis, Period period) {
        this.text = text;
        this.restarts = new ArrayDeque<>(analysis.incidents().stream().filter(one -> one.type() == Incident.Type.ROLLING_RESTART
            && one.brokers().size() > 1
            && one.from().offset() >= period.from() && one.until().offset() < period.to()
            && analysis.unplanned().stream().noneMatch(incident -> incident.from().timestamp() <= one.until().timestamp()
            + PAUSE_MS
                && incident.until().offset() >= one.from().offset() && !(incident.lasts() && incident.from().offset() < one.from()
                .offset()))).toList());
    }

    @Override
    public void accept(ChangeGroup group) {
        Change first = group.first().change();
        boolean plain = !first.at().checkpoint() && group.first().status() == Status.PROVEN && !group.first().isOfOtherQuorum();
        if (plain && first.entity().kind() == Kind.CLUSTER && first.has("nextProducerId") && producerIds++ > 0 || plain
            && isOfRestart(group, first)) {
            any = true;
            return;
        }
        List<Event> events = plain && group.cause().isEmpty() ? events(group) : List.of();
        boolean minor = !events.isEmpty() && MINOR.containsAll(events);
        if (!minor || first.at().timestamp() - runEnd > PAUSE_MS) {
            endRun();
        }
        if (!minor) {
            text.accept(group);
            return;
        }
        runEnd = first.at().timestamp();
        if (run.size() < FEWEST) {
            run.add(group);
        }
        for (int i = 0; i < events.size(); i++) {
            partitions.computeIfAbsent(events.get(i), event -> new HashSet<>()).add(group.effects().get(i).change().entity());
        }
    }

    private static List<Event> events(ChangeGroup group) {
        return group.effects().stream().map(effect -> PartitionSentences.event(effect.change())).toList();
    }

    private boolean isOfRestart(ChangeGroup group, Change first) {
        while (!restarts.isEmpty() && first.at().timestamp() > restarts.peek().until().timestamp() + PAUSE_MS) {
            restarts.remove();
            told = false;
        }
        Incident restart = restarts.peek();
        if (restart == null || first.at().offset() < restart.from().offset() || first.action() != Action.CHANGED) {
            return false;
        }
        boolean belongs = switch (first.entity().kind()) {
            // A new address is more than a restart.
            case BROKER, CONTROLLER -> first.at().offset() <= restart.until().offset() && !(first.has("endPoints")
                && first.of("endPoints").before().isGiven());
            case CLUSTER -> first.has("quorumLeader");
            case PARTITION -> events(group).stream().allMatch(event -> event == Event.ISR_SHRUNK || MINOR.contains(event));
            default -> false;
        };
        if (belongs && !told) {
            endRun();
            told = true;
            text.folded(group.first(), "until " + Times.second(restart.until().timestamp(), first.at().timestamp()) + ": "
                + IncidentWords.summary(restart));
        }
        return belongs;
    }

    private void endRun() {
        if (run.size() < FEWEST) {
            run.forEach(text);
        } else {
            Map<Event, Integer> counts = new EnumMap<>(Event.class);
            partitions.forEach((event, some) -> counts.put(event, some.size()));
            LoggedChange first = run.get(0).first();
            text.folded(first, "until " + Times.second(runEnd, first.change().at().timestamp()) + ": "
                + PartitionSentences.summary(counts));
            any = true;
        }
        run.clear();
        partitions.clear();
    }

    /** Writes what is left, and returns a sentence about what was folded. */
    public Optional<String> finish() {
        endRun();
        return !any ? Optional.empty() : Optional.of("Routine is folded" + (producerIds < 2 ? "" : ", with "
            + Names.count(producerIds - 1, "more block") + " of producer ids")
            + ". --details lists every change.");
    }
}
