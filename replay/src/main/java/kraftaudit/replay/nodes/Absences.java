package kraftaudit.replay.nodes;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.replay.cluster.Ending;
import kraftaudit.replay.cluster.Field;
import kraftaudit.replay.cluster.KafkaProcess;
import kraftaudit.replay.cluster.LogEvent;
import kraftaudit.replay.cluster.LogTime;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.cluster.TextLogs;

/** Explains what the metadata log noticed with the terms of the leaders and the nodes' own text logs. */
public final class Absences {
    /** How far the clocks of two nodes may differ, and how long the controller may take to miss a broker. */
    public static final long SLACK_MS = 60_000;
    static final String LOST_LEAD = "LOST_LEAD";

    /** A new leader fences a silent broker after one session: 9 s by default, 18 s with Strimzi. */
    private static final long FENCED_WITHIN_MS = 20_000;
    private static final long SHORTEST_SESSION_MS = 8_000;
    private static final long RESTARTED_WITHIN_MS = 10 * 60_000;
    private static final List<String> STALLS = List.of("GC_PAUSE", "OUT_OF_MEMORY");
    /** From Kafka 3.7 on, which is Confluent's 7.7, a leader that is cut off resigns by itself. */
    private static final Pattern NEVER_RESIGNS = Pattern.compile("[37]\\.[0-6]\\..*");

    private final List<Term> terms;
    private final TextLogs logs;

    /** @param terms those of the main branch */
    public Absences(List<Term> terms, TextLogs logs) {
        this.terms = List.copyOf(terms);
        this.logs = logs;
    }

    /** A text log whose time zone is unknown explains nothing. */
    public Absence explain(Notice notice) {
        Optional<Term> lostTerm = lostTerm(notice);
        List<Absence> accounts = logs.ofNode(notice.node()).stream()
            .filter(log -> log.last().utc().isPresent() && notice.time() > 0).map(log -> explain(notice, lostTerm, log)).toList();
        return accounts.stream().filter(Absences::citesLine).findFirst()
            .orElseGet(() -> ended(notice, lostTerm, Optional.empty(), List.of()));
    }

    private static boolean citesLine(Absence absence) {
        return absence.ending().isPresent() || absence.reported().isPresent() || !absence.failedStarts().isEmpty();
    }

    private Absence explain(Notice notice, Optional<Term> lostTerm, NodeLog log) {
        return switch (notice.type()) {
            case STALL -> stalled(notice, lostTerm, log);
            case DIRECTORY_FAILED -> survived(notice, lostTerm, around(notice, log, List.of("LOG_DIR_ERROR")));
            case NEW_CONTROLLER -> replaced(notice, lostTerm, log);
            case CONTROLLED_SHUTDOWN, FAILURE, DOWN, VOTER_BEHIND -> left(notice, lostTerm, log);
        };
    }

    // ---- leaders ----

    /** The number of terms that had begun by a time. */
    private int termsBy(long time) {
        return Sorted.first(terms.size(), i -> terms.get(i).elected() > time);
    }

    private Optional<Term> lostTerm(Notice notice) {
        long within = switch (notice.type()) {
            case STALL, FAILURE -> FENCED_WITHIN_MS;
            case NEW_CONTROLLER -> RESTARTED_WITHIN_MS;
            case CONTROLLED_SHUTDOWN, DOWN, DIRECTORY_FAILED, VOTER_BEHIND -> -1;
        };
        // The last of these terms is that of the leader who noticed it.
        for (int i = termsBy(notice.time()) - 2; i >= 0 && notice.time() - terms.get(i + 1).elected() <= within; i--) {
            if (terms.get(i).leader() == notice.node()) {
                // The only voter has nobody to hand over to.
                boolean replaced = terms.get(i + 1).leader() != notice.node();
                return Optional.of(terms.get(i)).filter(term -> replaced && term.brokeOff());
            }
        }
        return Optional.empty();
    }

    // ---- the same process went on ----

    private Absence stalled(Notice notice, Optional<Term> lostTerm, NodeLog log) {
        Optional<LogEvent> stated = around(notice, log, STALLS);
        if (stated.isPresent()) {
            return survived(notice, lostTerm, stated);
        }
        Optional<LogEvent> awake = lostTerm.flatMap(term -> lateResignation(term, log));
        if (awake.isPresent()) {
            return new Absence(notice, CauseKind.FROZEN, lostTerm, Optional.empty(), List.of(), awake);
        }
        Optional<LogEvent> complaint = complaint(notice, log);
        return new Absence(notice, complaint.isPresent() ? CauseKind.CUT_OFF : CauseKind.NOT_SHOWN, lostTerm, Optional.empty(),
            List.of(), complaint);
    }

    private static Absence survived(Notice notice, Optional<Term> lostTerm, Optional<LogEvent> reported) {
        return new Absence(notice, reported.map(CauseKind::of).orElse(CauseKind.NOT_SHOWN), lostTerm, Optional.empty(), List.of(),
            reported);
    }

    private static Optional<LogEvent> around(Notice notice, NodeLog log, List<String> ids) {
        return log.events().stream().filter(event -> ids.stream().anyMatch(event::is))
            .filter(event -> event.first().millis() <= notice.time() + SLACK_MS)
            .filter(event -> event.last().millis() >= notice.time() - SLACK_MS).findFirst();
    }

    /** A leader that runs resigns after 1.5 times the timeout for which its followers wait. One that took longer stood still. */
    private static Optional<LogEvent> lateResignation(Term term, NodeLog log) {
        if (log.release().filter(release -> !NEVER_RESIGNS.matcher(release).matches()).isEmpty()) {
            return Optional.empty();
        }
        long latest = term.last() + 2 * (term.successor().orElseThrow() - term.last());
        return log.events().stream().filter(event -> event.is(LOST_LEAD) && event.first().millis() > latest)
            .filter(event -> event.field(Field.EPOCH).equals(Optional.of(Integer.toString(term.epoch())))).findFirst();
    }

    /** A broker that logs a failed heartbeat in the seconds before a working leader fences it is running, and is not heard. */
    private Optional<LogEvent> complaint(Notice notice, NodeLog log) {
        int begun = termsBy(notice.time());
        if (begun == 0 || notice.time() - terms.get(begun - 1).elected() < SLACK_MS || hasSlowController(notice)) {
            return Optional.empty();
        }
        Predicate<LogTime> justBefore = time -> time.millis() < notice.time()
            && notice.time() - time.millis() <= SHORTEST_SESSION_MS;
        return log.events().stream().filter(event -> event.is("HEARTBEAT_FAILED"))
            .filter(event -> justBefore.test(event.first()) || justBefore.test(event.last())).findFirst();
    }

    private boolean hasSlowController(Notice notice) {
        return logs.nodes().stream()
            .anyMatch(log -> around(notice, log, List.of("CONTROLLER_SLOW", "CONTROLLER_OVERLOADED")).isPresent());
    }

    // ---- the process ended ----

    private static Absence ended(Notice notice, Optional<Term> lostTerm, Optional<Ending> ending, List<Ending> failedStarts) {
        boolean asked = notice.type() == Notice.Type.CONTROLLED_SHUTDOWN;
        // A fatal error can lead to a controlled shutdown, and a missing file can hide the lines of one.
        Optional<Ending> telling = ending.filter(end -> !asked || end.stated().isPresent());
        CauseKind cause = telling.map(CauseKind::of).orElse(asked ? CauseKind.STOPPED : CauseKind.NOT_SHOWN);
        return new Absence(notice, cause, lostTerm, telling, failedStarts, Optional.empty());
    }

    private static Absence left(Notice notice, Optional<Term> lostTerm, NodeLog log) {
        long from = notice.time();
        long until = notice.back().orElse(Long.MAX_VALUE);
        Optional<KafkaProcess> serving = lastServing(log.processes(), from);
        Optional<Ending> ending = serving.flatMap(KafkaProcess::ending).filter(end -> end.kind() == Ending.Kind.VANISHED
            ? vanishedAround(serving.get(), notice, log) : isIn(end, from - SLACK_MS, Math.max(until, from + SLACK_MS)));
        long away = ending.map(end -> end.at().millis()).orElse(from);
        List<KafkaProcess> others = log.processes().stream().filter(process -> process != serving.orElse(null)).toList();
        return ended(notice, lostTerm, ending, failures(others, away, until));
    }

    /** Its last line can be long before its end, but its successor has to be the process with which the node came back. */
    private static boolean vanishedAround(KafkaProcess process, Notice notice, NodeLog log) {
        long latest = notice.back().isPresent() ? notice.back().getAsLong() + SLACK_MS : Long.MAX_VALUE;
        return process.last().millis() <= notice.time() + SLACK_MS && log.processes().stream().map(KafkaProcess::first)
            .anyMatch(start -> start.compareTo(process.last()) >= 0 && start.millis() <= latest
                && start.millis() >= notice.time() - RESTARTED_WITHIN_MS);
    }

    /** A controller is not missed. It is only noticed when its next process registers. */
    private static Absence replaced(Notice notice, Optional<Term> lostTerm, NodeLog log) {
        List<KafkaProcess> begun = log.processes().stream().filter(process -> process.first().millis() <= notice.time()).toList();
        if (begun.isEmpty() || notice.time() - begun.get(begun.size() - 1).first().millis() > RESTARTED_WITHIN_MS) {
            return ended(notice, lostTerm, Optional.empty(), List.of());
        }
        List<KafkaProcess> earlier = begun.subList(0, begun.size() - 1);
        Optional<KafkaProcess> serving = lastServing(earlier, notice.time());
        List<KafkaProcess> between = earlier.subList(serving.map(earlier::indexOf).orElse(-1) + 1, earlier.size());
        return ended(notice, lostTerm, serving.flatMap(KafkaProcess::ending), failures(between, 0, notice.time()));
    }

    private static Optional<KafkaProcess> lastServing(List<KafkaProcess> processes, long time) {
        return processes.stream().filter(process -> {
            Optional<LogTime> since = process.startSeen() ? process.ready() : Optional.of(process.first());
            return since.filter(ready -> ready.millis() <= time).isPresent();
        }).reduce((earlier, later) -> later);
    }

    private static List<Ending> failures(List<KafkaProcess> processes, long from, long until) {
        return processes.stream().flatMap(process -> process.ending().stream())
            .filter(ending -> ending.isFailure() && isIn(ending, from, until)).toList();
    }

    private static boolean isIn(Ending ending, long from, long until) {
        return ending.at().millis() >= from && ending.at().millis() <= until;
    }
}
