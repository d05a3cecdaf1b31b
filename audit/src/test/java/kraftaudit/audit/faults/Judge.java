package kraftaudit.audit.faults;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.faults.Heard.Command;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.production.Agenda;
import kraftaudit.replay.health.Episode;

/**
 * Holds what the commands tell against what happened. It shares no code with them. Repeats of one kind on one node may be folded
 * into one diagnosis, or one entry of {@code logs}; {@code incidents} has to list each.
 */
final class Judge {
    /** A fault is dated by the last sign of life before it, or the first failed call after it. */
    private static final long TOLERANCE = 3 * Agenda.SECOND;
    private static final int MOST_SENTENCES = 3;

    final List<Breach> breaches = new ArrayList<>();
    private final List<Struck> faults;

    /** What must never happen. */
    enum Invariant {
        /** A fault that left evidence is missing. */
        UNTOLD,
        TOLD_TWICE,
        /** A node is blamed for a kind of fault that it did not have. */
        INVENTED,
        MISDATED,
        /** A fault that lasts is said to be over. */
        CALLED_OVER,
        /** A fault that is over is said to last. */
        FALSE_ALARM,
        COMMANDS_DIFFER,
        /** A later fault on another node changes one that had ended. */
        PAST_CHANGES,
        /** Without one source, a fault gets another kind, or a lasting one is over. */
        WRONG_WITH_LESS,
        /** An outage is blamed on a node that was not away when it began, or had no replica. */
        WRONG_CAUSE,
        /** A step starts a node that serves, or needs a quorum that nothing brings back, or none is about a lasting fault. */
        WRONG_STEP,
        LONG_WHY
    }

    /** One failure. */
    record Breach(Invariant invariant, Command command, String what) {
    }

    Judge(List<Struck> faults) {
        this.faults = faults;
    }

    private void check(boolean holds, Invariant invariant, Command command, Object what) {
        if (!holds) {
            breaches.add(new Breach(invariant, command, what.toString()));
        }
    }

    private List<Struck> struck(String kind, int node) {
        return faults.stream().filter(fault -> fault.kind.equals(kind) && fault.node.id == node).toList();
    }

    private static List<Told> about(Struck fault, List<Told> told) {
        return told.stream().filter(one -> one.kind().equals(fault.kind) && one.nodes().contains(fault.node.id)).toList();
    }

    void withAllSources(Heard answers) {
        answers.told().forEach((command, told) -> {
            faults.forEach(fault -> checkFault(fault, command, about(fault, told)));
            told.stream().filter(Told::namesFault).forEach(one -> checkTold(one, command));
            if (faults.stream().allMatch(Struck::isOver)) {
                told.stream().filter(one -> !one.namesFault())
                    .forEach(one -> check(one.state() != Told.State.LASTS, Invariant.FALSE_ALARM, command, one));
            }
            check(kinds(told).equals(kinds(answers.told().get(Command.INCIDENTS))), Invariant.COMMANDS_DIFFER, command,
                kinds(told));
        });
        answers.diagnoses().forEach(this::checkOutage);
        answers.diagnoses().forEach(this::checkUnexplained);
        for (Struck fault : faults) {
            check(!fault.mayLoseKind || fault.mayGoUnseen || answers.diagnoses().stream().anyMatch(
                one -> one.urgency().isPressing() && one.nodes().contains(fault.node.id)), Invariant.UNTOLD, Command.AUDIT,
                fault);
        }
    }

    /** Holds the first screen against the state of the cluster at the end. */
    void ofAdvice(Heard answers, Cluster cluster) {
        for (Diagnosis diagnosis : answers.diagnoses()) {
            String why = String.join(" ", diagnosis.shortWhy());
            check(why.split("\\. ").length <= MOST_SENTENCES, Invariant.LONG_WHY, Command.AUDIT, why);
        }
        boolean startsAny = answers.plan().stream().anyMatch(step -> step.action().equals("START"));
        for (PlanStep step : answers.plan()) {
            boolean fits = switch (step.action()) {
                // A node that waits for a quorum is started "if it is down".
                case "START", "START_LAST" -> cluster.nodes.stream().filter(node -> step.nodes().contains(node.id))
                    .allMatch(node -> node.phase != Node.Phase.SERVING);
                case "ADMINISTER" -> startsAny || cluster.quorum.leader().isPresent();
                default -> true;
            };
            check(fits, Invariant.WRONG_STEP, Command.AUDIT, step.text());
        }
        faults.stream().filter(fault -> fault.lasts() && !fault.mayGoUnseen).forEach(fault -> check(
            answers.plan().stream().anyMatch(step -> step.nodes().contains(fault.node.id)), Invariant.WRONG_STEP, Command.AUDIT,
            fault));
    }

    private static Set<String> kinds(List<Told> told) {
        return told.stream().filter(Told::namesFault).flatMap(one -> one.nodes().stream().map(node -> one.kind() + " " + node))
            .collect(Collectors.toCollection(TreeSet::new));
    }

    private void checkFault(Struck fault, Command command, List<Told> told) {
        List<Told> own = command == Command.INCIDENTS ? told.stream().filter(one -> isTimeOf(fault, one)).toList() : told;
        check(!own.isEmpty() || fault.mayGoUnseen || fault.mayLoseKind, Invariant.UNTOLD, command, fault);
        check(told.size() <= struck(fault.kind, fault.node.id).size(), Invariant.TOLD_TWICE, command, fault);
        if (fault.lasts() && isCalledOver(fault, told)) {
            check(false, Invariant.CALLED_OVER, command, fault);
        }
    }

    /** If the node had the same fault earlier, an entry that is over can be about that one. */
    private boolean isCalledOver(Struck lasting, List<Told> told) {
        boolean hadItBefore = struck(lasting.kind, lasting.node.id).size() > 1;
        return told.stream().allMatch(one -> one.state() == Told.State.OVER)
            && told.stream().anyMatch(one -> !hadItBefore || one.time() >= lasting.from - TOLERANCE);
    }

    /** A node can be missed at any time while it is away. */
    private static boolean isTimeOf(Struck fault, Told told) {
        return told.time() >= fault.from - TOLERANCE && told.time() - TOLERANCE <= fault.served;
    }

    private void checkTold(Told told, Command command) {
        check(told.nodes().stream().noneMatch(node -> struck(told.kind(), node).isEmpty()), Invariant.INVENTED, command, told);
        List<Struck> same = told.nodes().stream().flatMap(node -> struck(told.kind(), node).stream()).toList();
        if (!same.isEmpty()) {
            check(told.time() < 0 || same.stream().anyMatch(fault -> isTimeOf(fault, told)), Invariant.MISDATED, command, told);
            check(told.state() != Told.State.LASTS
                || !same.stream().allMatch(Struck::isOver), Invariant.FALSE_ALARM, command, told);
        }
    }

    /** A diagnosis without a cause must not be about a fault that the files explain. */
    private void checkUnexplained(Diagnosis diagnosis) {
        List<Episode> downs = diagnosis.incident().filter(any -> !Told.of(diagnosis).namesFault())
            .map(incident -> incident.of(Episode.Type.BROKER_DOWN)).orElse(List.of());
        faults.stream().filter(fault -> !fault.mayGoUnseen && !fault.mayLoseKind).forEach(fault -> check(downs.stream().noneMatch(
            down -> down.node() == fault.node.id && down.began().time() >= fault.from && down.began().time() < fault.served),
            Invariant.TOLD_TWICE, Command.AUDIT, fault));
    }

    private void checkOutage(Diagnosis diagnosis) {
        List<Episode> outages = diagnosis.incident().stream().flatMap(incident -> incident.episodes().stream())
            .filter(Episode::isOutage).toList();
        Told told = Told.of(diagnosis);
        if (told.namesFault() && !diagnosis.partitions().isEmpty() && !outages.isEmpty()) {
            check(told.nodes().stream().flatMap(node -> struck(told.kind(), node).stream())
                .anyMatch(fault -> outages.stream().anyMatch(outage -> canCause(fault, outage))), Invariant.WRONG_CAUSE,
                Command.AUDIT, told);
        }
    }

    /** A broker that is back still has to catch up. */
    private static boolean canCause(Struck fault, Episode outage) {
        long began = outage.began().time();
        return outage.state().replicas().has(fault.node.id) && began >= fault.from && began - TOLERANCE <= fault.served;
    }

    void withLess(Heard answers) {
        answers.told().forEach((command, told) -> {
            told.stream().filter(Told::namesFault).forEach(one -> check(
                one.nodes().stream().noneMatch(node -> struck(one.kind(), node).isEmpty()), Invariant.WRONG_WITH_LESS, command,
                one));
            faults.stream().filter(Struck::lasts).forEach(
                fault -> check(!isCalledOver(fault, about(fault, told)), Invariant.WRONG_WITH_LESS, command, fault));
        });
    }

    /** @param later the nodes that faults have struck since the earlier answers */
    void afterMoreFaults(Heard earlier, Heard answers, Set<Integer> later) {
        for (Told past : earlier.told().get(Command.INCIDENTS)) {
            if (past.namesFault() && past.state() == Told.State.OVER && Collections.disjoint(past.nodes(), later)) {
                check(answers.told().get(Command.INCIDENTS).contains(past), Invariant.PAST_CHANGES, Command.INCIDENTS, past);
            }
        }
    }
}
