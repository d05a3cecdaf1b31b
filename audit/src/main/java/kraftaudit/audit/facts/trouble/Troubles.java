package kraftaudit.audit.facts.trouble;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.history.StallOutages;
import kraftaudit.audit.facts.trouble.LogTrouble.Kind;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.replay.Branch;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Absences;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.Comeback;
import kraftaudit.replay.account.nodes.CutStarts;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.Missing;
import kraftaudit.replay.account.nodes.Remedies;
import kraftaudit.replay.account.nodes.Unanswered;
import kraftaudit.replay.account.nodes.WrongAddress;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.quorum.timing.LateCommits;
import kraftaudit.replay.quorum.timing.Stalls;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog;

/** The trouble of all nodes, the most urgent first. A missing node stands before the errors that it causes. */
public record Troubles(List<LogTrouble> all) {
    /** Kafka reports its slowest event once a minute. */
    private static final long SLOW_EVENT_REPORTED_WITHIN_MS = 65_000;

    /** Worked out once for each analysis. */
    public static List<LogTrouble> of(Analysis cluster) {
        return cluster.derived(Troubles.class, one -> new Troubles(of(one.textLogs(), List.of(one)))).all();
    }

    /** @param clusters their chronicles have the faults that no line states, and their metadata shows what has ended an error */
    public static List<LogTrouble> of(TextLogs logs, List<Analysis> clusters) {
        Remedies alone = new Remedies(logs, OptionalLong.empty());
        List<LogTrouble> all = new ArrayList<>();
        for (NodeLog node : logs.nodes()) {
            Optional<Analysis> cluster = clusterOf(node, clusters);
            List<Absence> faults = cluster.map(one -> faultsIn(node, one)).orElse(List.of());
            List<LogTrouble> logged = OwnTrouble.of(node, cluster.map(one -> Histories.of(one).remedies()).orElse(alone), faults)
                .stream().filter(trouble -> cluster.filter(one -> isDisproved(trouble, one) || isWaitForStall(trouble, one))
                    .isEmpty())
                .flatMap(trouble -> cluster.map(one -> withoutShutdowns(trouble, one)).orElse(Optional.of(trouble)).stream())
                .map(trouble -> cluster.map(one -> explained(trouble, one)).orElse(trouble)).toList();
            all.addAll(logged);
            strayedInNewCluster(node, logs).or(() -> formattedAgain(node, logs)).ifPresent(all::add);
            unstated(node, logged, faults, logs).stream()
                .filter(missing -> cluster.isEmpty() || isBorneOut(missing, node.nodeId().orElseThrow(), cluster.get()))
                .forEach(missing -> all.add(LogTrouble.of(node, missing)));
        }
        List<LogTrouble> lasting = all.stream().filter(LogTrouble::lasts).toList();
        for (NodeLog node : logs.nodes()) {
            boolean hasOwnTrouble = lasting.stream().anyMatch(trouble -> trouble.node() == node);
            if (lasting.isEmpty()
                || !hasOwnTrouble && clusterOf(node, clusters).filter(one -> leavesMajority(lasting, one)).isPresent()) {
                OwnTrouble.byKind(Blockers.failedPreVotes(node))
                    .forEach(same -> all.add(new LogTrouble(Kind.BLOCKED, node, List.of(), same)));
            }
        }
        if (all.stream().noneMatch(trouble -> trouble.kind() == Kind.DOWN || trouble.kind() == Kind.BLOCKED)) {
            for (NodeLog node : logs.nodes()) {
                Optional<Analysis> cluster = clusterOf(node, clusters);
                Remedies remedies = cluster.map(one -> Histories.of(one).remedies()).orElse(alone);
                List<Absence> faults = cluster.map(one -> faultsIn(node, one)).orElse(List.of());
                RecentErrors.of(node).persistentComplaint(node, remedies, faults)
                    .ifPresent(complaint -> all.add(new LogTrouble(Kind.ONGOING, node, List.of(), List.of(complaint))));
            }
        }
        return all.stream()
            .map(trouble -> trouble.kind() == Kind.VANISHED ? withSharedCause(trouble, logs) : trouble)
            .sorted(Comparator.comparing(LogTrouble::isPast).thenComparing(LogTrouble::kind)
                .thenComparing(trouble -> trouble.missing().isEmpty())).toList();
    }

    /** Nodes that are away only explain why nobody is elected if the other voters are too few. */
    private static boolean leavesMajority(List<LogTrouble> lasting, Analysis cluster) {
        List<Integer> away = lasting.stream().flatMap(trouble -> trouble.node().nodeId().stream().boxed()).toList();
        return lasting.stream().allMatch(trouble -> trouble.missing().isPresent())
            && cluster.cluster().main().flatMap(Branch::lastVoters)
                .filter(voters -> voters.ids().stream().filter(id -> !away.contains(id)).count() >= voters.majority())
                .isPresent();
    }

    private static Optional<Analysis> clusterOf(NodeLog node, List<Analysis> clusters) {
        return clusters.stream().filter(one -> one.textLogs().nodes().contains(node)).findFirst();
    }

    /** When some trouble was present, with all of the faults that it tells. */
    public static Interval interval(LogTrouble trouble, Analysis cluster) {
        long began = trouble.began().utc().orElse(-1);
        boolean isOpen = trouble.lasts() || trouble.kind() == Kind.FAILED_EARLIER && !trouble.isRestarted();
        boolean isCurrent = !LogTrouble.isOutdated(cluster.cluster(), trouble.node());
        Interval own = isOpen && isCurrent ? Interval.since(began) : Interval.at(began);
        if (trouble.missing().orElse(null) instanceof WrongAddress wrong) {
            return wrong.interval();
        }
        Histories histories = Histories.of(cluster);
        Stream<Interval> lines = Stream.concat(trouble.endings().stream().map(Ending::at), trouble.events().stream()
            .map(LogEvent::last)).map(time -> Interval.at(time.utc().orElse(-1)));
        return Stream.concat(lines, histories.chronicle().faults().stream().filter(trouble::tells).map(histories::interval))
            .reduce(own, Interval::with);
    }

    /** The text log of an idle broker can end with failed heartbeats. Had they gone on, the controller would have fenced it. */
    private static boolean isDisproved(LogTrouble trouble, Analysis cluster) {
        if (trouble.kind() != Kind.ONGOING || trouble.node().nodeId().isEmpty() || trouble.node().last().utc().isEmpty()) {
            return false;
        }
        LogEvent last = trouble.events().getLast();
        return last.is("HEARTBEAT_FAILED") && cluster.absences().wouldHaveFenced(last.last().millis())
            && !Histories.of(cluster).node(trouble.node().nodeId().getAsInt()).isAway();
    }

    /** An event of the controller ends with the commit of its records, so it seems slow if the quorum commits late. */
    private static boolean isWaitForStall(LogTrouble trouble, Analysis cluster) {
        return !trouble.events().isEmpty() && trouble.events().stream().allMatch(event -> event.is("CONTROLLER_SLOW")
            && Stream.concat(Stalls.of(cluster.quorum()).all().stream().map(StallOutages::during),
                    LateCommits.of(cluster.quorum()).all().stream().map(StallOutages::during))
                .anyMatch(new Interval(event.first().millis() - SLOW_EVENT_REPORTED_WITHIN_MS, event.first()
                        .millis())::overlaps));
    }

    /** Leaves out the processes that only seem to have vanished, because the metadata log shows their shutdown. */
    private static Optional<LogTrouble> withoutShutdowns(LogTrouble trouble, Analysis cluster) {
        if (trouble.kind() != Kind.VANISHED || trouble.node().nodeId().isEmpty()) {
            return Optional.of(trouble);
        }
        List<Long> shutdowns = Histories.of(cluster).node(trouble.node().nodeId().getAsInt()).absences().stream()
            .filter(absence -> absence.cause() == CauseKind.STOPPED && absence.ending().isEmpty()).map(Absence::from).toList();
        List<Ending> left = trouble.endings().stream().filter(ending -> ending.at().utc().isEmpty() || shutdowns.stream()
            .noneMatch(time -> ending.at().millis() <= time && time < nextStart(trouble.node(), ending.at()))).toList();
        return left.isEmpty() ? Optional.empty() : Optional.of(new LogTrouble(Kind.VANISHED, trouble.node(), left, List.of()));
    }

    /** Heartbeats that keep failing while no node is away are explained as they would be if the broker had been fenced. */
    private static LogTrouble explained(LogTrouble trouble, Analysis cluster) {
        if (trouble.events().isEmpty() || trouble.node().nodeId().isEmpty() || !trouble.lasts()) {
            return trouble;
        }
        Absences absences = cluster.absences();
        Histories histories = Histories.of(cluster);
        LogEvent last = trouble.events().getLast();
        int node = trouble.node().nodeId().getAsInt();
        if (last.is("HEARTBEAT_FAILED") && histories.chronicle().faults().stream().noneMatch(Absence::lasts)
            && !histories.node(node).isAway()) {
            return trouble.explainedBy(absences.ofFailedCalls(node, last.last().millis()));
        }
        boolean isMisdirected = absences.misdirectedCall(trouble.node()).filter(trouble.events()::contains).isPresent();
        return isMisdirected ? trouble.blaming(CauseKind.SETTING) : trouble;
    }

    /** The metadata log can show that a node ran on after the calls to it had failed, or lost the lead for another reason. */
    private static boolean isBorneOut(Missing missing, int node, Analysis cluster) {
        Histories histories = Histories.of(cluster);
        if (missing instanceof Missing.FormerLeader && missing.since().millis() < cluster.last().timestamp()) {
            return histories.chronicle().faults().stream()
                .filter(fault -> fault.node() == node && fault.cause() == CauseKind.CUT_OFF)
                .anyMatch(fault -> Math.abs(missing.since().millis() - fault.from()) <= Absences.FENCED_WITHIN_MS);
        }
        return !(missing instanceof Unanswered) || histories.node(node).unanswered().isPresent();
    }

    /** Without those after the end of a text log that is out of date. */
    private static List<Absence> faultsIn(NodeLog node, Analysis cluster) {
        long until = LogTrouble.isOutdated(cluster.cluster(), node) ? node.last().millis() + Absences.SLACK_MS : Long.MAX_VALUE;
        return Histories.of(cluster).chronicle().faults().stream()
            .filter(fault -> node.nodeId().equals(OptionalInt.of(fault.node())) && fault.workedUntil() <= until).toList();
    }

    /** The folders that a node set aside after its log had been that of another cluster. */
    private static Optional<LogTrouble> strayedInNewCluster(NodeLog log, TextLogs logs) {
        List<LogEvent> strays = log.events().stream().filter(event -> event.is("STRAY_FOLDER")).toList();
        boolean wasFormatted = log.nodeId().stream().boxed().flatMap(id -> logs.ofNode(id).stream())
            .anyMatch(other -> other.continuedIn().filter(last -> last.clusterId().equals(log.clusterId())).isPresent());
        return strays.isEmpty() || !wasFormatted ? Optional.empty()
            : Optional.of(new LogTrouble(Kind.SURVIVED, log, List.of(), strays).blaming(CauseKind.ADMIN_ACTION));
    }

    /** A node that has served under other cluster ids came back without that metadata. */
    private static Optional<LogTrouble> formattedAgain(NodeLog log, TextLogs logs) {
        List<Ending> earlier = log.nodeId().stream().boxed().flatMap(id -> logs.ofNode(id).stream())
            .filter(part -> part.continuedIn().filter(last -> last.clusterId().equals(log.clusterId())).isPresent())
            .filter(part -> part.clusterId().isPresent() && hasServed(part))
            .flatMap(part -> part.processes().getLast().ending().stream()).sorted(Comparator.comparing(Ending::at)).toList();
        return earlier.isEmpty() || log.continuedIn().isPresent() || !hasServed(log) ? Optional.empty()
            : Optional.of(new LogTrouble(Kind.FORMATTED, log, earlier, List.of()).blaming(CauseKind.DISK_REPLACED));
    }

    private static boolean hasServed(NodeLog log) {
        return log.processes().stream().anyMatch(process -> process.ready().isPresent());
    }

    /** What happened to a node beyond the trouble that its own lines state. */
    private static List<Missing> unstated(NodeLog node, List<LogTrouble> logged, List<Absence> faults, TextLogs logs) {
        List<Missing> found = faults.stream()
            .filter(fault -> !fault.isStated() && logged.stream().noneMatch(trouble -> trouble.tells(fault)))
            .map(fault -> told(fault, node)).collect(Collectors.toList());
        found.addAll(WrongAddress.in(node, logs));
        boolean isExplained = faults.stream().anyMatch(Absence::lasts) || found.stream().anyMatch(Missing::lasts)
            || logged.stream().anyMatch(trouble -> trouble.kind() == Kind.DOWN || trouble.kind() == Kind.BLOCKED);
        if (!isExplained) {
            Missing.of(node, logs).ifPresent(found::add);
        }
        return found;
    }

    /** While starts keep being ended, that matters more than how the node went down. */
    private static Missing told(Absence fault, NodeLog node) {
        Optional<CutStarts> cut = fault.lasts() ? CutStarts.of(node) : Optional.empty();
        return cut.isPresent() ? cut.get() : new Missing.Explained(fault);
    }

    /** Processes that vanish together have one cause. The next start can show that it was a power loss. */
    private static LogTrouble withSharedCause(LogTrouble trouble, TextLogs logs) {
        NodeLog node = trouble.node();
        Ending last = trouble.endings().getLast();
        List<Integer> together = logs.nodes().stream()
            .filter(other -> other == node || other.clusterId().equals(node.clusterId()) && vanishedWith(node, last.at(), other))
            .flatMap(other -> other.nodeId().stream().boxed()).toList();
        CauseKind cause = Optional.ofNullable(Comeback.in(node).get(last)).map(Comeback::cause)
            .orElse(trouble.blame().kind());
        return trouble.blaming(new Blame(cause, together));
    }

    /** Whether a process of another node had vanished too, and neither node had started again. */
    private static boolean vanishedWith(NodeLog node, LogTime gone, NodeLog other) {
        long back = nextStart(node, gone);
        return gone.utc().isPresent() && other.processes().stream().flatMap(process -> process.ending().stream())
            .filter(ending -> ending.kind() == Ending.Kind.VANISHED && ending.at().utc().isPresent())
            .anyMatch(ending -> ending.at().millis() < back && gone.millis() < nextStart(other, ending.at()));
    }

    private static long nextStart(NodeLog log, LogTime after) {
        List<KafkaProcess> all = log.processes();
        int next = Sorted.first(all.size(), i -> all.get(i).first().compareTo(after) > 0);
        return (next < all.size() ? all.get(next).first() : after).millis();
    }
}
