package kraftaudit.audit.facts.words;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.reader.settings.MetadataVersions;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.health.Reach;
import kraftaudit.replay.state.Action;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Kind;

/** Routine in words. It is folded, but what it did to partitions is always said. */
public final class RoutineWords {
    private RoutineWords() {
    }

    /** One piece of routine. */
    static String of(Incident routine) {
        List<String> nodes = new ArrayList<>();
        if (!routine.of(Episode.Type.CONTROLLER_RESTART).isEmpty()) {
            nodes.add(Names.nodes("controller", routine.nodes(Episode.Type.CONTROLLER_RESTART)));
        }
        if (!routine.of(Episode.Type.BROKER_DOWN).isEmpty()) {
            nodes.add(Names.nodes("broker", routine.nodes(Episode.Type.BROKER_DOWN)));
        }
        String who = String.join(", and ", nodes);
        return switch (routine.type()) {
            case UPGRADE -> "metadata.version set to " + MetadataVersions.shown((int) routine.episodes().getFirst().amount());
            case REASSIGNMENT -> "reassignment of " + IncidentWords.partitions(routine.reach(Episode.Type.REASSIGNMENT), "")
                + (routine.episodes().stream().allMatch(move -> move.wasEndedBy(Cause.Type.CANCELLED)) ? ", cancelled" : "");
            case CATCH_UP -> Names.nodes("broker", routine.brokers()) + " catching up on "
                + IncidentWords.partitions(routine.reach(Episode.Type.OUT_OF_SYNC), "");
            case BROKER_ADDED -> who + " joined";
            case BROKER_REMOVED -> who + " shut down and unregistered";
            default -> noun(routine.type()) + " of " + who;
        } + effects(routine);
    }

    /** @param names says what to call some brokers */
    public static Optional<String> line(List<Incident> incidents, List<Change> changes, Function<List<Integer>, String> names) {
        return joined(incidents, changes, Optional.of(names));
    }

    /** For a screen that has rows of its own for the changes, and for the nodes that are down. */
    public static Optional<String> besideNodeStates(List<Incident> incidents) {
        return joined(incidents, List.of(), Optional.empty());
    }

    /** @param names empty if the brokers that are still down are left out */
    private static Optional<String> joined(List<Incident> incidents, List<Change> changes,
        Optional<Function<List<Integer>, String>> names) {
        Map<Incident.Type, List<Incident>> alike = new EnumMap<>(Incident.Type.class);
        incidents.stream().filter(Incident::planned).forEach(one -> alike.computeIfAbsent(one.type(), type -> new ArrayList<>())
            .add(one));
        List<String> parts = new ArrayList<>();
        alike.forEach((type, all) -> parts.add(counted(type, all)));
        long deleted = changes.stream().filter(change -> change.entity().kind() == Kind.TOPIC
            && change.action() == Action.DELETED).count();
        if (deleted > 0) {
            parts.add(Names.count(deleted, "topic") + " deleted");
        }
        List<String> effects = alike.values().stream().flatMap(all -> sentences(all, names).stream()).distinct().toList();
        String rest = effects.isEmpty() ? "" : ". " + English.sentences(effects) + ".";
        return parts.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", parts) + rest);
    }

    /** What routine of one type did to partitions, and what it has left unfinished. */
    private static List<String> sentences(List<Incident> all, Optional<Function<List<Integer>, String>> names) {
        Incident last = all.getLast();
        List<String> sentences = new ArrayList<>();
        String work = "the " + (keptQuorum(all) ? "shutdown" : noun(last.type()));
        outages(all).forEach(outage -> sentences.add(work + (all.size() > 1 ? "s" : "") + " left " + outage));
        List<Integer> down = stillDown(last);
        if (!down.isEmpty()) {
            names.ifPresent(name -> sentences.add(name.apply(down) + Names.verb(down.size(), "is", "are")
                + " still down at the end of the metadata log"));
        } else if (last.lasts()) {
            sentences.add(work + " has not finished yet");
        }
        return sentences;
    }

    private static String counted(Incident.Type type, List<Incident> all) {
        return switch (type) {
            case BROKER_ADDED, BROKER_REMOVED -> Names.count(all.stream().flatMap(one -> one.brokers().stream()).distinct()
                .count(), "broker")
                + (type == Incident.Type.BROKER_ADDED ? " joined" : " removed");
            default -> keptQuorum(all) ? Names.count(all.size(), "shutdown") + " of all brokers"
                : Names.count(all.size(), noun(type));
        };
    }

    /** Whether these are full shutdowns during which one controller went on leading. */
    private static boolean keptQuorum(List<Incident> all) {
        return all.stream().allMatch(one -> one.type() == Incident.Type.FULL_SHUTDOWN && !one.lasts()
            && one.from().epoch() == one.until().epoch());
    }

    private static String noun(Incident.Type type) {
        return switch (type) {
            case CATCH_UP -> "replica resync";
            case BROKER_ADDED -> "expansion";
            case BROKER_REMOVED -> "removal";
            default -> type.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        };
    }

    private static List<String> outages(List<Incident> all) {
        Incident last = all.getLast();
        List<Episode> offline = over(all, Episode.Type.OFFLINE);
        List<Episode> below = over(all, Episode.Type.BELOW_MIN_ISR);
        List<String> parts = new ArrayList<>();
        if (!offline.isEmpty()) {
            Reach reach = Reach.of(offline, last.until());
            boolean single = last.type() != Incident.Type.FULL_SHUTDOWN && offline.stream().allMatch(one ->
                one.state().replicaCount() == 1);
            parts.add((single ? Names.count(reach.topics().size(), "unreplicated topic") : topics(reach))
                + " offline for up to " + Times.lasted(reach.longest()));
        }
        if (!below.isEmpty() && last.type() != Incident.Type.FULL_SHUTDOWN) {
            Reach reach = Reach.of(below, last.until());
            parts.add(Names.count(reach.partitions(), "partition") + " below min ISR for up to "
                + Times.lasted(reach.longest()));
        }
        return parts;
    }

    private static List<Integer> stillDown(Incident routine) {
        return routine.of(Episode.Type.BROKER_DOWN).stream().filter(Episode::lasts).map(Episode::node).sorted().toList();
    }

    private static String effects(Incident routine) {
        List<String> parts = outages(List.of(routine));
        List<Integer> down = stillDown(routine);
        if (routine.lasts()) {
            String state = down.isEmpty() ? "still under way" : Names.nodes("broker", down) + " still down";
            parts.add(state + " at the end of the log");
        }
        return parts.isEmpty() ? "" : " (" + String.join(", ", parts) + ")";
    }

    /** A bare name such as {@code keep} would read as a word of the sentence. */
    static String topics(Reach reach) {
        if (reach.topics().size() > 2) {
            return Names.count(reach.topics().size(), "topic");
        }
        String noun = reach.topics().size() == 2 ? "topics " : "topic ";
        return (reach.topics().getFirst().topic().isNamed() ? noun : "") + Names.topics(reach);
    }

    private static List<Episode> over(List<Incident> all, Episode.Type type) {
        List<Episode> found = new ArrayList<>();
        for (Incident one : all) {
            found.addAll(one.of(type));
        }
        found.removeIf(episode -> episode.lasts() && type == Episode.Type.OFFLINE);
        return found;
    }
}
