package kraftaudit.audit.facts.words;

import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.history.CommonClock;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.Status;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.health.Reach;
import kraftaudit.replay.state.Origin;

/** An incident as a headline, followed by the sentences that say when and why. */
final class IncidentStory {
    static final String UNPROVEN = "The files do not show whether the quorum committed the newest metadata records.";
    /** Nodes that fail together are missed within this time. */
    private static final long TOGETHER_MS = 3_000;

    private final Incident incident;
    private final Naming naming;
    private final CommonClock clock;
    private final IncidentCauses causes;
    private final List<String> clauses;
    private final List<Integer> down;
    private final List<String> sentences = new ArrayList<>();

    IncidentStory(Incident incident, Naming naming, CommonClock clock) {
        this.incident = incident;
        this.clock = clock;
        this.naming = naming;
        causes = new IncidentCauses(incident, naming);
        clauses = causes.clauses();
        down = incident.of(Episode.Type.BROKER_DOWN).stream().filter(Episode::lasts).map(Episode::node).sorted().toList();
        if (incident.offline().isEmpty() && incident.belowMinIsr().isEmpty()) {
            withoutOutage();
        } else {
            withOutage();
        }
    }

    List<String> sentences() {
        return List.copyOf(sentences);
    }

    private void say(String clause) {
        sentences.add(IncidentWords.sentence(clause));
    }

    private String brokersAre() {
        return naming.of("broker", down) + Names.verb(down.size(), "is", "are");
    }

    private void sayWhoIsDown() {
        if (down.isEmpty()) {
            return;
        }
        IncidentCauses present = new IncidentCauses(IncidentParts.lasting(incident), naming);
        if (sentences.isEmpty() && isAllAboutWhoIsDown(present)) {
            say(stillDown(present));
        } else {
            say(brokersAre() + " still down at the end of the metadata log");
        }
    }

    private String stillDown(IncidentCauses known) {
        boolean running = known.explained().stream().allMatch(Absence::isUnheard);
        boolean namesOtherNode = known.explained().stream().anyMatch(Absence::isCausedByLeader);
        String they = down.size() == 1 ? "it is" : "they are";
        return known.clauses().get(0) + ", and " + (namesOtherNode ? brokersAre() : they)
            + (running ? " still out of service" : " still down");
    }

    private void sayCauses(List<String> some) {
        if (some.size() == 2) {
            say(IncidentCauses.joined(some));
        } else if (some.size() > 2) {
            say("several things happened during this incident: " + String.join("; ", some));
        } else {
            some.forEach(this::say);
        }
    }

    /** Then both belong in the headline, which is all that a screen shows of a lesser diagnosis. */
    private boolean hasTwoKnownCauses() {
        return clauses.size() == 2 && !causes.explained().isEmpty();
    }

    private void withOutage() {
        if (incident.outageLasts()) {
            lastingOutage();
        } else if (down.isEmpty() && clauses.size() == 1 && causes.wentOn().isEmpty()) {
            // The clause about a new disk has two events, and a third "and" would blur which one the time belongs to.
            boolean newDisk = causes.explained().stream().anyMatch(absence -> absence.cause() == CauseKind.DISK_REPLACED);
            say(clauses.get(0) + (newDisk ? "; " : ", and ") + IncidentWords.outage(incident));
        } else if (down.isEmpty() && hasTwoKnownCauses()) {
            say("in an incident that began " + beginning() + ", " + IncidentCauses.joined(clauses));
            say(IncidentWords.outage(incident));
        } else {
            sayWhoIsDown();
            say(IncidentWords.outage(incident));
            sayCauses(clauses);
        }
        causes.silence().ifPresent(this::say);
        causes.wentOn().ifPresent(clause -> say("there was no restart: " + clause));
        if (incident.status() == Status.UNPROVEN) {
            sentences.add(UNPROVEN);
        }
    }

    private void lastingOutage() {
        boolean offline = IncidentWords.isOffline(incident);
        List<Episode> episodes = incident.of(offline ? Episode.Type.OFFLINE : Episode.Type.BELOW_MIN_ISR).stream()
            .filter(Episode::lasts).toList();
        Reach reach = Reach.of(episodes, incident.until());
        String state = (reach.partitions() == 1 ? "partition " + episodes.get(0).partition().orElseThrow().name() + " is"
            : Names.count(reach.partitions(), "partition") + " are") + (offline ? " offline" : " below min ISR");
        List<String> now = new IncidentCauses(IncidentParts.lasting(incident), naming).clauses();
        if (incident.episodes().stream().allMatch(episode -> episode.trigger().type() == Cause.Type.CREATED)) {
            say(state + ", and " + (reach.partitions() == 1 ? "has been since it was" : "have been since they were")
                + " created");
        } else if (now.size() == 1) {
            say(state + " after " + now.get(0));
        } else {
            say(down.isEmpty() ? state : brokersAre() + " down, and " + state);
            sayCauses(now);
        }
        Origin from = reach.from().orElseThrow();
        say("the outage began " + (from.checkpoint() ? "before " : "at ") + Times.second(from.timestamp())
            + ", and was still going on at the end of the metadata log");
        if (!now.equals(clauses)) {
            say("over the whole incident, " + IncidentCauses.joined(clauses));
        }
    }

    private String beginning() {
        boolean earlier = incident.beganEarlier() || incident.from().checkpoint();
        return (earlier ? "at or before " : "at ") + Times.second(clock.of(incident));
    }

    private void withoutOutage() {
        List<Absence> explained = causes.explained();
        long from = incident.began();
        String at = beginning();
        if (isAllAboutWhoIsDown(causes)) {
            say(at + ", " + stillDown(causes));
            return;
        }
        if (!down.isEmpty() && hasTwoKnownCauses() && causes.silence().isEmpty()) {
            sayCauses(clauses);
            sayWhoIsDown();
            say("the incident began " + at);
            return;
        }
        sayWhoIsDown();
        if (isState()) {
            say(IncidentCauses.joined(clauses));
            if (!isLogEnd()) {
                say("that began " + at);
            }
        } else if (incident.type() == Incident.Type.ELECTION_STORM || causes.silence().isEmpty() && isSeries()) {
            boolean inTurn = incident.type() != Incident.Type.ELECTION_STORM && clauses.size() == 1
                && explained.stream().map(Absence::node).distinct().count() > 1;
            String series = causes.all() + (inTurn ? " one after another, starting " : ", starting ") + at;
            say(down.isEmpty() ? series : "during this incident, " + series);
        } else if (clauses.size() == 1 && !explained.stream().allMatch(absence -> absence.beginsWith(explained.get(0)))
            && causes.silence().isPresent()) {
            boolean ofOneNode = explained.stream().map(Absence::node).distinct().count() == 1;
            say(clauses.get(0) + (ofOneNode ? ", first " : " one after another, starting ") + at + ", and "
                + causes.silence().orElseThrow());
        } else if (hasOneCause() && explained.isEmpty() && causes.silence().isPresent() && restart().isPresent()) {
            say(causes.silence().orElseThrow() + ", starting " + at + ", and " + clauses.get(0) + " at "
                + Times.second(restart().get(), from));
        } else if (causes.silence().isEmpty() || hasOneCause()) {
            say(at + ", " + causes.all());
        } else {
            long silent = incident.of(Episode.Type.NO_QUORUM_LEADER).get(0).began().time();
            say(causes.silence().orElseThrow() + ", starting at " + Times.second(silent));
            sayCauses(clauses);
        }
        if (explained.isEmpty() && !incident.lasts() && incident.episodes().get(0).isOfBroker()
            && !IncidentWords.isCut(incident)) {
            if (incident.episodes().get(0).trigger().type() == Cause.Type.FENCED) {
                say("the metadata log does not record the cause");
            }
            say("the cluster was back to normal at " + Times.second(clock.of(incident.until()), from));
        }
    }

    /** When the first new process registered, if only that shows that its broker had stopped. */
    private Optional<Long> restart() {
        return incident.of(Episode.Type.BROKER_DOWN).stream().filter(down -> down.began().type() == Cause.Type.RESTARTED)
            .findFirst().flatMap(down -> Stream.concat(Stream.of(down), incident.of(Episode.Type.CONTROLLER_RESTART).stream())
                .filter(episode -> episode.node() == down.node()).map(episode -> episode.began().time()).min(Long::compare));
    }

    /** Whether it has one known cause, and that took down just the brokers that are down at the end. */
    private boolean isAllAboutWhoIsDown(IncidentCauses some) {
        boolean sameNodes = !down.isEmpty() && some.explained().stream().map(Absence::node).sorted().toList().equals(down);
        return sameNodes && some.clauses().size() == 1 && some.silence().isEmpty();
    }

    /** Whether one time cannot stand for all its causes. */
    private boolean isSeries() {
        LongSummaryStatistics times = incident.absences().stream().mapToLong(Absence::from).summaryStatistics();
        return clauses.size() > 1 || times.getCount() > 1 && times.getMax() - times.getMin() > TOGETHER_MS;
    }

    /** A controller that restarts ends a time without a leader, so that alone is no cause. */
    private boolean hasOneCause() {
        List<Absence> known = causes.explained();
        if (known.isEmpty()) {
            return clauses.size() == 1 && incident.type() != Incident.Type.NO_QUORUM_LEADER;
        }
        return clauses.size() == 1 || known.equals(incident.absences()) && known.stream().allMatch(known.get(0)::beginsWith);
    }

    /** Whether its clauses describe how things are at the end, and not an event. */
    private boolean isState() {
        return incident.type() == Incident.Type.REPLICAS_OUT_OF_SYNC || incident.type() == Incident.Type.STUCK_REASSIGNMENT
            || isLogEnd();
    }

    private boolean isLogEnd() {
        return incident.episodes().stream().allMatch(episode -> episode.type() == Episode.Type.VOTER_ENDS_EARLY);
    }
}
