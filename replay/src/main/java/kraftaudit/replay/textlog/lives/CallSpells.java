package kraftaudit.replay.textlog.lives;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.reader.text.Stamp;
import kraftaudit.replay.textlog.FailedCalls;
import kraftaudit.replay.textlog.FailedCalls.Purpose;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.catalogue.Catalogue;

/** The failed calls of one run. Events fold ten minutes into one, which is too coarse to tell when a node was out of touch. */
final class CallSpells {
    /** Nodes retry each other more often than this. */
    private static final long GAP = 5_000;
    /** The oldest go first. */
    private static final int MOST = 200;
    private static final Map<String, Purpose> CONTEXTS = Map.of("[RaftManager ", Purpose.QUORUM,
        "[NodeToControllerChannelManager ", Purpose.CONTROLLER, "[BrokerToControllerChannelManager ", Purpose.CONTROLLER,
        "[ReplicaFetcher ", Purpose.REPLICATION);
    private static final String GREETING = Standstills.CANCELLED + "API_VERSIONS ";
    private static final Pattern WAITED = Pattern.compile("due to node ([0-9]{1,9}) .{1,100}?" + Standstills.WAITED);
    private static final String VOTE_LOST = "Insufficient remaining votes to become ";
    static final List<String> OPENINGS = List.of(VOTE_LOST);
    /** Kafka 3 lists the voters that said no, and Kafka 4 the state of each. */
    private static final Pattern REJECTED = Pattern.compile("rejected by \\[([0-9, ]{1,200})]"
        + "|([0-9]{1,9})=VoterState\\([^=]{0,20}=ReplicaKey\\([^)]{0,80}\\), state=REJECTED");

    private final List<Spell> spells = new ArrayList<>();
    /** When each voter refused its vote, unless a call to it has timed out since. */
    private final Map<Integer, Stamp> answered = new HashMap<>();

    private record Call(int peer, Purpose purpose, boolean timedOut) {
    }

    private record Spell(Call call, Stamp first, Stamp last, long line, int answers, long waited) {
    }

    /**
     * @param from    where the text of the entry begins, after its context
     * @param message null if the catalogue does not know the entry
     */
    void accept(String text, int from, Stamp stamp, long line, Catalogue.Match message) {
        if (message != null) {
            boolean timedOut = message.known().id().equals(Life.REQUEST_TIMED_OUT);
            if (timedOut || message.known().id().equals(Life.NODE_UNREACHABLE)) {
                int peer = Context.number(message.fields().getOrDefault(Field.NODE, ""), 0);
                purpose(text).ifPresent(purpose -> add(new Call(peer, purpose, timedOut), stamp, line));
            }
        } else if (text.startsWith(Standstills.CANCELLED, from)) {
            Matcher cancelled = WAITED.matcher(text);
            purpose(text).filter(any -> cancelled.find()).ifPresent(purpose -> {
                int peer = Integer.parseInt(cancelled.group(1));
                long waited = Long.parseLong(cancelled.group(2));
                boolean timedOut = waited >= Long.parseLong(cancelled.group(3));
                if (text.startsWith(GREETING, from)) {
                    greeting(peer, purpose, timedOut).ifPresent(call -> add(call, stamp, line));
                }
                if (timedOut) {
                    noteWait(new Call(peer, purpose, true), stamp, waited);
                }
            });
        } else if (text.startsWith(VOTE_LOST, from) && stamp.isKnown()) {
            answered.clear();
            REJECTED.matcher(text).results().map(found -> found.group(found.group(1) == null ? 2 : 1))
                .flatMap(ids -> Stream.of(ids.split(", "))).forEach(id -> answered.put(Context.number(id, 0), stamp));
        }
    }

    /** A proxy in front of a voter that is down accepts the connection, and closes it before the first answer. */
    private static Optional<Call> greeting(int peer, Purpose purpose, boolean timedOut) {
        if (purpose == Purpose.QUORUM && !timedOut) {
            return Optional.of(new Call(peer, purpose, false));
        }
        return Optional.of(new Call(peer, Purpose.GREETING, true)).filter(any -> purpose == Purpose.CONTROLLER && timedOut);
    }

    private static Optional<Purpose> purpose(String text) {
        return Optional.ofNullable(CONTEXTS.get(text.substring(0, text.indexOf(' ') + 1)));
    }

    private void add(Call call, Stamp stamp, long line) {
        if (!stamp.isKnown()) {
            return;
        }
        Stamp answer = call.purpose() == Purpose.QUORUM && call.timedOut() ? answered.remove(call.peer()) : null;
        int answers = answer != null && Math.abs(stamp.written() - answer.written()) < GAP ? 1 : 0;
        int open = indexOfOpen(call, stamp);
        if (open >= 0) {
            Spell spell = spells.get(open);
            spells.set(open, new Spell(call, spell.first(), stamp, spell.line(), spell.answers() + answers, spell.waited()));
            return;
        }
        if (spells.size() == MOST) {
            spells.remove(0);
        }
        spells.add(new Spell(call, stamp, stamp, line, answers, 0));
    }

    /** The line that says how long a request has waited follows the one about its timeout. */
    private void noteWait(Call call, Stamp stamp, long waited) {
        int open = indexOfOpen(call, stamp);
        if (open >= 0) {
            Spell spell = spells.get(open);
            long beforeFirst = waited - (stamp.written() - spell.first().written());
            spells.set(open, new Spell(call, spell.first(), spell.last(), spell.line(), spell.answers(),
                Math.max(spell.waited(), beforeFirst)));
        }
    }

    private int indexOfOpen(Call call, Stamp stamp) {
        for (int i = spells.size() - 1; i >= 0 && stamp.isKnown(); i--) {
            if (Math.abs(stamp.written() - spells.get(i).last().written()) < GAP && spells.get(i).call().equals(call)) {
                return i;
            }
        }
        return -1;
    }

    Stream<FailedCalls> calls(String file, Function<Stamp, LogTime> clock) {
        return spells.stream().map(spell -> new FailedCalls(spell.call().peer(), spell.call().purpose(),
            spell.call().timedOut(), clock.apply(spell.first()), clock.apply(spell.last()), new LogLine(file, spell.line()),
            spell.answers(), spell.waited()));
    }
}
