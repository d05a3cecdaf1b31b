package kraftaudit.replay.account.faults;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.replay.account.facts.Evidence;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.Inference;
import kraftaudit.replay.account.facts.NodeState;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.nodes.Absences;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.Term;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Dependencies;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Health;
import kraftaudit.replay.state.Origin;

/** What the metadata log shows about the faults of nodes. */
final class RecordedTraces {
    /** The controller looks for expired sessions eight times in each. */
    private static final int CHECKS_PER_SESSION = 8;
    /** A thread can run this late, and a record is written a little after its request. */
    private static final long LATE_MS = 1_500;
    /** The changes for one fencing can fill several batches, and the record of the broker comes last. */
    private static final long SAME_FENCING_MS = 2_000;

    private final Health health;
    private final Leadership leadership;
    private final Timeouts timeouts;
    private final Signs signs;
    private final Map<Integer, NavigableMap<Long, Health.BrokerPhase>> phases = new HashMap<>();

    RecordedTraces(Health health, Leadership leadership, Timeouts timeouts, Signs signs) {
        this.health = health;
        this.leadership = leadership;
        this.timeouts = timeouts;
        this.signs = signs;
        for (Health.BrokerPhase phase : health.brokers()) {
            phases.computeIfAbsent(phase.broker(), _ -> new TreeMap<>()).put(phase.from().timestamp(), phase);
            if ((phase.phase() == Broker.Phase.ONLINE || phase.phase() == Broker.Phase.STARTING) && !phase.from().checkpoint()) {
                signs.heard(phase.broker(), phase.from().timestamp(), Evidence.proven(phase.from().offset()));
            }
        }
    }

    private Stream<Episode> downs() {
        return health.episodes().stream().filter(episode -> episode.type() == Episode.Type.BROKER_DOWN);
    }

    /** The controlled shutdowns and the failed log directories. */
    List<Fault> faults() {
        Stream<Fault> stops = downs().filter(down -> down.began().type() == Cause.Type.CONTROLLED_SHUTDOWN)
            .map(down -> fault(down, NodeState.STOPPED, Leadership.PATIENCE_MS));
        Stream<Fault> directories = Episode.only(Episode.Type.DIRECTORY_FAILED, health.episodes()).stream()
            .map(failed -> fault(failed, NodeState.DIRECTORY_FAILED, Leadership.PATIENCE_MS));
        return Stream.concat(stops, directories).toList();
    }

    private Fault fault(Episode episode, NodeState state, long noticedWithin) {
        long time = episode.began().time();
        When from = episode.from().checkpoint() ? When.by(time) : new When(leadership.before(time, noticedWithin), time);
        return Fault.of(episode.node(), Set.of(state), new Span(from, until(episode)), Evidence.proven(episode.from().offset()),
            back(episode));
    }

    /** A broker that is unregistered has not come back, but nothing misses it any more. */
    private Optional<When> until(Episode down) {
        return down.ended().map(end -> {
            if (end.type() != Cause.Type.UNFENCED && end.type() != Cause.Type.REGISTERED) {
                return When.after(down.began().time());
            }
            Map.Entry<Long, Health.BrokerPhase> before = phases.get(down.node()).lowerEntry(end.time());
            boolean isNew = before != null && before.getValue().phase() == Broker.Phase.STARTING;
            // A broker can be back in touch well before it has caught up, and a fencing can be committed after its end.
            return new When(isNew ? before.getKey() : down.began().time() - timeouts.heartbeat().most() - LATE_MS, end.time());
        });
    }

    private static Optional<Evidence> back(Episode down) {
        return down.ended().filter(end -> end.type() == Cause.Type.UNFENCED || end.type() == Cause.Type.REGISTERED)
            .map(end -> Evidence.proven(end.at().offset()));
    }

    /** A controller's new process. If it led and has not been seen since, its term dates the end of the old one. */
    Fault restart(Episode registration) {
        int node = registration.node();
        long time = registration.began().time();
        Optional<Term> led = leadership.terms().stream().filter(term -> term.leader() == node && term.last() < time)
            .reduce((_, later) -> later).filter(term -> term.successor().isPresent() && time - term.last() <= 10 * 60_000);
        // It can vote, and even lead, before it has registered.
        long seen = signs.lastAlive(node, Math.min(time - Absences.SLACK_MS, led.map(Term::last).orElse(time)));
        Evidence record = Evidence.proven(registration.from().offset());
        return Fault.of(node, Set.of(NodeState.STOPPED, NodeState.DEAD), Span.of(new When(seen, time), new When(seen, time)),
            record.by(Inference.NEW_PROCESS), Optional.of(record));
    }

    List<Silence> silences() {
        return Stream.concat(downs().filter(Episode::isFailure).filter(down -> !down.from().checkpoint()).map(this::fencing),
            drops().stream()).toList();
    }

    private Silence fencing(Episode down) {
        long fenced = down.began().time();
        long session = timeouts.session().most();
        boolean mayBeStop = down.began().type() == Cause.Type.STOPPED && !down.isStall();
        // A new process cannot register before the session of the old one has expired either.
        long latest = mayBeStop || down.began().type() == Cause.Type.RESTARTED ? fenced
            : fenced - Math.max(0, timeouts.session().least() - timeouts.heartbeat().most() - LATE_MS / 3);
        // Over a link that has become slow, one more heartbeat can arrive.
        long slow = down.isStall() ? timeouts.heartbeat().most() : 0;
        When from = new When(leadership.before(fenced, session + session / CHECKS_PER_SESSION + LATE_MS) - slow, latest);
        Silence.Sign sign =
            down.isStall() ? Silence.Sign.FENCED : mayBeStop ? Silence.Sign.FENCED_OR_STOPPED : Silence.Sign.FENCED_FOR_GOOD;
        Span span = new Span(from, until(down));
        return new Silence(down.node(), leadership.at(fenced).map(Term::leader).filter(id -> id != down.node()).orElse(-1),
            Silence.Channel.QUORUM, sign, span, new Interval(Math.max(from.earliest(), latest - session), span.end().latest()),
            Evidence.proven(down.from().offset()), back(down));
    }

    /** One for each follower and leader, however many partitions they share. */
    private List<Silence> drops() {
        record Link(int follower, int leader) {
        }
        Map<Link, List<List<Dependencies.Share>>> rows = new LinkedHashMap<>();
        for (Dependencies.Share share : health.dependencies().relieved()) {
            if (isDrop(share)) {
                List<List<Dependencies.Share>> own =
                    rows.computeIfAbsent(new Link(share.broker(), share.before().leader()), _ -> new ArrayList<>());
                if (own.isEmpty() || time(share) - time(own.getLast().getFirst()) > timeouts.lag().least()) {
                    own.add(new ArrayList<>());
                }
                own.getLast().add(share);
            }
        }
        return rows.values().stream().flatMap(List::stream).map(this::drop).toList();
    }

    private static long time(Dependencies.Share share) {
        return share.relief().orElseThrow().timestamp();
    }

    private boolean isDrop(Dependencies.Share share) {
        return share.isDrop() && !share.relief().orElseThrow().checkpoint()
            && phases.getOrDefault(share.broker(), Collections.emptyNavigableMap())
                .subMap(time(share), true, time(share) + SAME_FENCING_MS, true).values().stream()
                .noneMatch(phase -> phase.phase().isDown() && phase.from().offset() > share.relief().orElseThrow().offset());
    }

    /** A leader looks for followers that are behind twice in each replica.lag.time.max.ms. */
    private Silence drop(List<Dependencies.Share> row) {
        Dependencies.Share first = row.getFirst();
        long time = time(first);
        When from =
            new When(leadership.before(time, timeouts.lag().most() * 3 / 2 + LATE_MS), time - timeouts.lag().least() + LATE_MS);
        List<Dependencies.Return> returns =
            row.stream().flatMap(share -> health.dependencies().returnOf(share).stream()).toList();
        Optional<Origin> caughtUp = returns.stream().filter(Dependencies.Return::isCaughtUp).map(Dependencies.Return::at)
            .min(Comparator.comparingLong(Origin::offset));
        // The record can have waited for the quorum.
        long asked = Math.max(from.latest(), leadership.before(time, LATE_MS));
        Optional<When> until = caughtUp.map(at -> new When(asked, at.timestamp()))
            .or(() -> returns.size() == row.size() ? Optional.of(When.after(asked)) : Optional.empty());
        return new Silence(first.broker(), first.before().leader(), Silence.Channel.REPLICATION, Silence.Sign.FELL_BEHIND,
            new Span(from, until), new Interval(from.latest(), caughtUp.map(Origin::timestamp).orElse(time)),
            Evidence.proven(first.relief().orElseThrow().offset()), caughtUp.map(at -> Evidence.proven(at.offset())));
    }

    /** Whether a broker was online throughout a period that is longer than its session, in which it could have been fenced. */
    boolean keptSession(int broker, long from, long asked) {
        long until = Math.min(asked, leadership.at(When.NEVER).map(Term::last).orElse(When.LONG_AGO));
        NavigableMap<Long, Health.BrokerPhase> own = phases.getOrDefault(broker, Collections.emptyNavigableMap());
        Map.Entry<Long, Health.BrokerPhase> last = own.floorEntry(until);
        return last != null && last.getKey() <= from && last.getValue().phase() == Broker.Phase.ONLINE
            && leadership.before(until, 2 * timeouts.session().most()) >= from;
    }
}
