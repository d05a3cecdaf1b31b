package kraftaudit.audit.facts.words;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.state.Origin;

/** The course of an incident, step by step. Replicas that catch up one after the other are one step. */
public final class CourseWords {
    private CourseWords() {
    }

    /** What happened from one record on. */
    public record Step(Origin at, String words) {
    }

    /** One cause, with the episodes that it began and ended. */
    private static final class Event {
        private final Cause cause;
        private final Map<String, Integer> effects = new LinkedHashMap<>();
        private long until;

        Event(Cause cause) {
            this.cause = cause;
        }

        boolean takes(Cause other) {
            boolean gradual = cause.type() == Cause.Type.ISR_GREW || cause.type() == Cause.Type.ISR_SHRANK
                || cause.type() == Cause.Type.REASSIGNED;
            return other.type() == cause.type() && other.node() == cause.node() && other.time() - until <= (gradual ? 60_000
                : 1000);
        }

        Step step() {
            List<String> parts = new ArrayList<>();
            effects.forEach((effect, count) -> parts.add((parts.isEmpty() ? Names.count(count, "partition") : Names.number(count))
                + " " + effect));
            // The heartbeats stopped a session earlier.
            String what = cause.type() == Cause.Type.FENCED ? "broker " + cause.node() + " was fenced for missing heartbeats"
                : CauseWords.of(cause);
            return new Step(cause.at(), what + (until - cause.time() > 1000 ? " until " + Times.second(until,
                cause.time()) : "")
                + (parts.isEmpty() ? "" : ": " + String.join(", ", parts)));
        }
    }

    private record Effect(Cause cause, String words) {
    }

    public static List<Step> of(Incident incident) {
        List<Effect> effects = new ArrayList<>();
        for (Episode episode : incident.episodes()) {
            if (episode.type() != Episode.Type.LAST_LEADER_RETURNED && episode.type() != Episode.Type.CONTROLLER_RESTART) {
                effects.add(new Effect(episode.began(), began(episode)));
                episode.ended().ifPresent(cause -> effects.add(new Effect(cause, ended(episode, cause))));
            }
        }
        effects.sort(Comparator.comparingLong(effect -> effect.cause().time()));
        List<Event> events = new ArrayList<>();
        for (Effect effect : effects) {
            Event event = events.subList(Math.max(0, events.size() - 3), events.size()).stream().filter(one ->
                one.takes(effect.cause())).findFirst().orElse(null);
            if (event == null) {
                event = new Event(effect.cause());
                events.add(event);
            }
            event.until = effect.cause().time();
            if (!effect.words().isEmpty()) {
                event.effects.merge(effect.words(), 1, Integer::sum);
            }
        }
        return events.stream().map(Event::step).toList();
    }

    private static String began(Episode episode) {
        return switch (episode.type()) {
            case OFFLINE -> "offline";
            case BELOW_MIN_ISR -> "below min ISR";
            case OUT_OF_SYNC -> "not in sync since";
            case UNCLEAN_ELECTION -> "with an unclean leader";
            case REASSIGNMENT -> "moving";
            default -> "";
        };
    }

    private static String ended(Episode episode, Cause cause) {
        if (episode.type() == Episode.Type.OFFLINE && cause.type() != Cause.Type.GAP && cause.type() != Cause.Type.DELETED) {
            return "with a leader again";
        }
        return episode.type() == Episode.Type.BELOW_MIN_ISR && cause.type() == Cause.Type.ISR_GREW ? "back at min ISR" : "";
    }
}
