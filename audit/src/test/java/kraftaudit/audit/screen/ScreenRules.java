package kraftaudit.audit.screen;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.Examined;
import kraftaudit.audit.Examined.Source;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.nodes.NodeTable;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.trouble.LogTrouble;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.MemberRows;
import kraftaudit.audit.rules.start.NextStart;
import kraftaudit.audit.rules.start.Problem;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.NodeEnd.State;
import kraftaudit.replay.account.nodes.NodeSigns.Sign;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.cluster.Coverage.Extent;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.plan.members.Quorum;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.KnownMessage;
import kraftaudit.replay.textlog.NodeLog;

/**
 * The rules that every first screen obeys. Each compares one part of the result with another, or with the files, so it needs
 * no knowledge of what really happened. The product does not run this check: a violation is a bug in the decision behind it.
 */
public final class ScreenRules {
    /** A node goes on fetching and logging for a moment while it shuts down. */
    private static final long SLACK_MS = 5_000;
    /** Longer than a shutdown that is cut short by a kill. */
    private static final long LATER_MS = 60_000;
    private static final Pattern NO_CAUSE = Pattern.compile("do not show the cause");
    private static final Pattern ELECTIONS = Pattern.compile("elect|no (working )?leader");
    private static final Pattern WORKING = Pattern.compile("only (\\d+) of its \\d+ voters");
    private static final Pattern SETTING = Pattern.compile("([a-z][a-z0-9._]*)=(\\S*)");

    private final Screen screen;
    private final List<Violation> violations = new ArrayList<>();

    public record Violation(int rule, String what) {
        @Override
        public String toString() {
            return "rule " + rule + ": " + what;
        }
    }

    private ScreenRules(Screen screen) {
        this.screen = screen;
    }

    public static List<Violation> check(Screen screen) {
        ScreenRules rules = new ScreenRules(screen);
        if (screen.isAllClear()) {
            rules.allClearHidesNothing();
        }
        for (ShownNode node : screen.nodes()) {
            rules.workingNodeIsNotDown(node);
            rules.startFollowsRepairs(node);
            rules.nothingIsAskedTwice(node);
        }
        screen.report().clusters().forEach(cluster -> new Requests(screen, cluster).needless()
            .forEach(request -> rules.forbid(8, true, "it was given: " + request)));
        screen.report().clusters().forEach(rules::followersCount);
        screen.report().clusters().forEach(rules::lostLeaderFails);
        screen.diagnoses().forEach(rules::diagnosisIsFounded);
        screen.diagnoses().stream().findFirst().ifPresent(rules::knownCauseIsNamed);
        screen.diagnoses().stream().findFirst().ifPresent(rules::filesOutrankStockExplanation);
        screen.diagnoses().forEach(rules::unknownLevelIsNotStatic);
        screen.diagnoses().forEach(rules::causePrecedesEffect);
        screen.report().clusters().forEach(rules::ongoingIncidentIsShown);
        rules.logHasOneEnd();
        for (Diagnosis diagnosis : screen.diagnoses()) {
            screen.analysisOf(diagnosis).map(analysis -> new StatedTimes(diagnosis, analysis))
                .ifPresent(times -> rules.forbid(7, times.hasWrongBound() || times.hasWrongRestart(), name(diagnosis)));
        }
        rules.recoveryHasReason();
        new FollowedCommands(screen).deadEnd().ifPresent(how -> rules.forbid(9, true, how));
        return rules.violations;
    }

    /** Checks a screen beside that of the same capture with more files. */
    static List<Violation> check(Screen part, Screen whole) {
        ScreenRules rules = new ScreenRules(part);
        rules.exitCodeStays(whole);
        rules.forbid(8, part.recovers() && !whole.recovers() && !part.showsSplit(), "recover, only for lack of files: "
            + part.answers().lead());
        if (part.calmness() > whole.calmness()) {
            rules.missingEvidenceIsNamed(whole);
        }
        return Stream.concat(check(part).stream(), rules.violations.stream()).toList();
    }

    private void forbid(int rule, boolean isBroken, String what) {
        if (isBroken) {
            violations.add(new Violation(rule, what));
        }
    }

    /**
     * Rule 1: no all-clear while the quorum has no leader, a node is down, or a text log ends with a fatal error. People stop
     * nodes in order to copy them, so that is no problem, but "No problem found" has to add that they are stopped.
     */
    private void allClearHidesNothing() {
        boolean hidesStop = screen.diagnoses().isEmpty() && !screen.answers().lead().endsWith(" stopped.");
        boolean isAnyStopped = screen.nodes().stream().anyMatch(ShownNode::wasStoppedOnPurpose);
        for (ShownNode node : screen.nodes()) {
            boolean isAway = node.isDown() || node.is(State.UNHEARD, State.UNANSWERED, State.BEHIND, State.NO_LOG);
            forbid(1, node.isMember() && isAway && (hidesStop || !node.wasStoppedOnPurpose()), "all-clear above " + node);
            forbid(1, node.lacksLeader() && (hidesStop || !isAnyStopped), "all-clear above " + node);
        }
        for (NodeLog log : screen.input().textLogs().nodes()) {
            boolean hasRunSince = screen.input().clusters().stream().allMatch(cluster -> LogTrouble.isOutdated(cluster, log));
            boolean isFatal = log.current().flatMap(KafkaProcess::ending).filter(Ending::isFailure).isPresent();
            forbid(1, isFatal && !hasRunSince, "all-clear above the fatal error in " + log.files());
        }
    }

    /** Rule 2: a node that writes or fetches the log is not down, and no step starts it. */
    private void workingNodeIsNotDown(ShownNode node) {
        if (node.isDown() && node.since() > 0) {
            forbid(2, node.lastRecord() - node.since() > SLACK_MS, node + " has records until "
                + Instant.ofEpochMilli(node.lastRecord()));
        }
        boolean isOnlyController = Optional.ofNullable(node.analysis().settings().get(node.id()))
            .filter(own -> own.isController() && !own.isBroker()).isPresent();
        boolean hasEnded = node.has(Sign.SAID_STOPPED) || node.has(Sign.SOME_DISK_CLOSED) && !isOnlyController
            || CauseKind.valueOf(node.row().causeKind()).isShown();
        if (node.is(State.DOWN) && !hasEnded && node.lastBrokerEvent() > 0) {
            boolean isCurrent = node.analysis().last().timestamp() - node.lastRecord() < SLACK_MS;
            boolean outlivedBroker = node.lastRecord() - node.lastBrokerEvent() > SLACK_MS
                && Broker.Phase.valueOf(node.row().broker()) != Broker.Phase.ONLINE;
            forbid(2, isCurrent && outlivedBroker, node + " follows the log to its end");
        }
        boolean isFetching = node.leadsOrFollows() || Broker.Phase.valueOf(node.row().broker()) == Broker.Phase.FENCED;
        boolean isStartedFirst = startsAndStops(node).stream().limit(1).anyMatch(ScreenRules::starts);
        forbid(2, node.is(State.UP) && isFetching && isStartedFirst, "a step starts " + node);
    }

    /** Rule 2: every voter whose row says that it leads or follows counts as working. */
    private void followersCount(ClusterReport cluster) {
        long shown = screen.nodes().stream().filter(node -> node.analysis() == cluster.analysis() && node.leadsOrFollows())
            .count();
        for (NodeTable.Row row : MemberRows.table(cluster.analysis()).rows()) {
            Matcher count = WORKING.matcher(row.words());
            forbid(2, count.find() && Integer.parseInt(count.group(1)) < shown, shown + " voters work, but " + row.words());
        }
    }

    private static List<PlanStep> startsAndStops(ShownNode node) {
        return node.steps(Type.START, Type.START_LAST, Type.STOP, Type.KEEP_DOWN, Type.SHUT_DOWN);
    }

    private static boolean starts(PlanStep step) {
        return List.of(Type.START, Type.START_LAST).contains(Type.valueOf(step.action()));
    }

    /** Rule 3: a node is started once, after all its repairs, and only if the reason for its failure has a step. */
    private void startFollowsRepairs(ShownNode node) {
        boolean isStarted = false;
        for (PlanStep step : startsAndStops(node)) {
            forbid(3, isStarted && starts(step), node + " is started twice");
            isStarted = starts(step);
        }
        if (!isStarted) {
            return;
        }
        int start = node.steps(Type.START, Type.START_LAST).stream().mapToInt(PlanStep::number).max().orElseThrow();
        List<PlanStep> repairs = node.steps(Type.REPAIR_FILES, Type.REPAIR_METADATA);
        forbid(3, repairs.stream().anyMatch(step -> step.number() > start), node + " is repaired after its start");
        if (node.hasFailed()) {
            forbid(3, node.plan().stream().filter(step -> step.number() < start).allMatch(ScreenRules::starts),
                node + " is started without a step for its failure");
            boolean isAttendedTo = node.steps(Type.CHECK, Type.CHANGE_SETTING, Type.REPAIR_FILES).stream()
                .anyMatch(step -> step.number() < start);
            forbid(3, node.row().causeKind().equals(CauseKind.SETTING.name()) && !isAttendedTo,
                node + " is started before its settings are corrected");
        }
    }

    /** Rule 4: every diagnosis has evidence, and a time if the files give one. What asks for action has a rule. */
    private void diagnosisIsFounded(Diagnosis diagnosis) {
        boolean isOutage = diagnosis.urgency() == Urgency.DOWN || diagnosis.urgency() == Urgency.AT_RISK && List.of("H14")
            .containsAll(RuleId.names(diagnosis.rules()))
            && !diagnosis.causeKind().isShown();
        boolean nodeIsDated = screen.nodes().stream().anyMatch(node -> diagnosis.nodes().contains(node.id()) && node.isDown()
            && node.since() > 0 && screen.analysisOf(diagnosis).equals(Optional.of(node.analysis())));
        boolean isDated = diagnosis.findings().stream().limit(1).anyMatch(finding -> finding.where().timestamp().orElse(-1) > 0);
        forbid(4, diagnosis.evidence().isEmpty(), "no evidence: " + name(diagnosis));
        forbid(4, diagnosis.time().isEmpty() && (isDated || isOutage && nodeIsDated), "no time: " + name(diagnosis));
        forbid(4, diagnosis.urgency().isPressing() && diagnosis.findings().isEmpty(), "no rule: " + name(diagnosis));
        forbid(4, diagnosis.urgency() == Urgency.DOWN && !failsAudit(screen), "exit code 0: " + name(diagnosis));
    }

    /** Rule 4: the same diagnosis has the same exit code, whichever file shows it. */
    private void exitCodeStays(Screen whole) {
        boolean isSame = !pressing(screen).isEmpty() && pressing(screen).equals(pressing(whole));
        forbid(4, isSame && failsAudit(screen) != failsAudit(whole), "another exit code for " + pressing(screen));
    }

    /** Two diagnoses are the same if they have the same urgency, and the same nodes in the same states. */
    private static List<String> pressing(Screen screen) {
        return screen.diagnoses().stream().filter(one -> one.urgency().isPressing()).map(one -> one.urgency() + " "
            + screen.nodes().stream().filter(node -> one.nodes().contains(node.id())).map(node -> node.id() + " " + node.row()
            .state()).toList()).toList();
    }

    /** Rule 4: running voters without a leader fail the audit, whichever file shows it. */
    private void lostLeaderFails(ClusterReport cluster) {
        boolean isLeaderless = Members.of(cluster.analysis()).quorum()
            .filter(quorum -> quorum.phase() == Quorum.Phase.LEADERLESS).isPresent();
        boolean runs = !cluster.cluster().options().stopped() && Histories.of(cluster.analysis()).isAnySeenRunning()
            && screen.nodes().stream().noneMatch(ShownNode::wasStoppedOnPurpose);
        forbid(4, isLeaderless && runs && !failsAudit(screen), "no leader, and exit code 0: " + screen.answers().lead());
    }

    private static boolean failsAudit(Screen screen) {
        return screen.report().worst().filter(worst -> worst.atLeast(Severity.IRREGULAR)).isPresent();
    }

    private static String name(Diagnosis diagnosis) {
        return diagnosis.urgency() + " " + diagnosis.rules() + " " + diagnosis.summary();
    }

    /** Rule 5: if the details know the cause, the first screen names it. A finding that explains an exception comes first. */
    private void knownCauseIsNamed(Diagnosis first) {
        boolean isKnown = first.causeKind().isShown();
        boolean isPartlyKnown = first.incident().stream().flatMap(incident -> incident.absences().stream())
            .anyMatch(absence -> absence.cause().isShown());
        forbid(5, (isKnown || isPartlyKnown) && first.shortWhy().stream().anyMatch(NO_CAUSE.asPredicate()),
            "the cause is denied: " + name(first));
        boolean isBareException = first.urgency() == Urgency.DOWN && first.rules().equals(List.of(RuleId.H10)) && !isKnown;
        for (Diagnosis other : screen.diagnoses()) {
            boolean explains = other.urgency().isPressing() && other.causeKind() == CauseKind.SETTING
                && other.causeNodes().equals(first.nodes());
            boolean isOnSameNode = other.urgency().isPressing() && other.causeKind() == CauseKind.SETTING
                && !Collections.disjoint(other.nodes(), first.nodes());
            forbid(5, first.urgency().isPressing() && isOnSameNode && first.shortWhy().stream().anyMatch(NO_CAUSE.asPredicate()),
                "the cause is denied above " + name(other));
            forbid(5, isBareException && explains, name(first) + " stands above " + name(other));
        }
    }

    /** Rule 6: a node's log file has one end, and an earlier process can only still run if the next found its port in use. */
    private void logHasOneEnd() {
        Set<List<Object>> seen = new HashSet<>();
        for (NodeLog log : screen.input().textLogs().nodes()) {
            log.files().forEach(file -> forbid(6, log.current().isPresent() && !seen.add(List.of(file, log.nodeId())), file
                + " ends several times"));
            for (int i = 1; i < log.processes().size(); i++) {
                forbid(6, log.processes().get(i - 1).ending().isEmpty() && !foundPortInUse(log.processes().get(i), log),
                    "an earlier process still runs in " + log.files());
            }
        }
        for (ShownNode node : screen.nodes()) {
            long lastLine = node.analysis().textLogs().ofNode(node.id()).stream().flatMapToLong(log -> log.last().utc().stream())
                .max().orElse(-1);
            boolean hasDied = node.is(State.DOWN) && node.row().causeKind().equals(CauseKind.KILLED.name()) && node.since() > 0;
            forbid(6, hasDied && lastLine - node.since() > SLACK_MS, node + " logs until " + Instant.ofEpochMilli(lastLine));
        }
    }

    /** Rule 8: no step asks for a file that was given, or for a setting that is already in place. */
    private void nothingIsAskedTwice(ShownNode node) {
        boolean isAsked = node.steps(Type.CHECK).stream().anyMatch(step -> step.commands().contains(Action.COLLECT));
        boolean wasGiven = Stream.of(Source.METADATA_LOG, Source.PARTITION_FOLDERS).allMatch(source -> examined(screen, source)
            .allMatch(one -> one.extent() == Extent.COMPLETE && one.nodes().contains(node.id())));
        forbid(8, isAsked && wasGiven, "a step asks for the files of " + node);
        List<ServerSettings> files = node.analysis().copiesOfNodes().stream().filter(copy -> copy.id() == node.id())
            .flatMap(copy -> copy.settingsFile().flatMap(FileReading::value).stream()).toList();
        for (PlanStep first : node.steps(Type.CHANGE_SETTING).stream().limit(1).toList()) {
            List<Matcher> lines = first.commands().stream().map(SETTING::matcher).filter(Matcher::matches).toList();
            boolean isInPlace = !files.isEmpty() && files.stream().allMatch(file -> lines.stream()
                .allMatch(line -> file.value(line.group(1)).equals(Optional.of(line.group(2)))));
            forbid(8, !lines.isEmpty() && isInPlace, node + " already has " + first.commands());
        }
    }

    /** Rule 8: a file that was not copied is never a reason for a recovery. The files that were copied have to show one. */
    private void recoveryHasReason() {
        boolean hasReason = screen.diagnoses().stream().filter(one -> one.urgency().compareTo(Urgency.DOWN) <= 0)
            .anyMatch(one -> !one.findings().isEmpty()) || screen.report().worst().equals(Optional.of(Severity.VIOLATION));
        forbid(8, screen.recovers() && !hasReason, "recover, although no loss is shown: " + screen.answers().lead());
    }

    private static Stream<Examined> examined(Screen screen, Source source) {
        return screen.answers().triage().examined().stream().filter(one -> one.source() == source);
    }

    /**
     * Rule 10: without a file, the answer becomes calmer only if the screen says that this evidence is missing. That is only
     * possible for a node of which the other files have a trace.
     */
    private void missingEvidenceIsNamed(Screen whole) {
        Set<Integer> known = screen.nodes().stream().map(ShownNode::id).collect(Collectors.toSet());
        screen.report().clusters().forEach(cluster -> known.addAll(Nodes.of(cluster.analysis()).controllers()));
        List<Source> reduced = Stream.of(Source.values()).filter(source -> examined(whole, source)
            .flatMap(one -> one.nodes().stream()).filter(known::contains)
            .anyMatch(id -> examined(screen, source).noneMatch(one -> one.nodes().contains(id)))).toList();
        boolean isNamed = reduced.stream().flatMap(source -> examined(screen, source)).anyMatch(one -> !one.missing().isEmpty());
        forbid(10, !reduced.isEmpty() && !isNamed, "calmer, and silent about " + reduced + ": " + screen.answers().lead());
    }

    /**
     * Rule 11: a logged error does not lead by itself if the rule that looks for its cause has found one in the files. That
     * finding names the node with the fault, which need not be the one that logged the error.
     */
    private void filesOutrankStockExplanation(Diagnosis first) {
        if (first.urgency() != Urgency.DOWN) {
            return;
        }
        List<String> explaining = screen.input().textLogs().nodes().stream().filter(log -> log.nodeId().isPresent())
            .flatMap(log -> log.events().stream()).filter(event -> first.evidence().contains(event.line().toString()))
            .flatMap(event -> event.known().flatMap(KnownMessage::rule).stream()).filter(rule -> !rule.equals("H10")).toList();
        List<Integer> faulty = screen.analysisOf(first).map(NextStart::of).stream()
            .flatMap(start -> explaining.stream().flatMap(rule -> start.of(RuleId.valueOf(rule)).stream()))
            .filter(problem -> problem.effect() == Problem.Effect.REFUSES).map(Problem::node).toList();
        for (ShownNode node : screen.nodes()) {
            forbid(11, !faulty.isEmpty() && !faulty.contains(node.id()) && node.leadsOrFollows()
                && first.summary().matches("\\w+ " + node.id() + " .*"), "a sound node is blamed: " + name(first));
        }
        boolean isBare = first.rules().equals(List.of(RuleId.H10));
        for (Diagnosis other : screen.diagnoses()) {
            forbid(11, isBare && other.urgency().isPressing() && !Collections.disjoint(RuleId.names(other.rules()), explaining),
                name(first) + " stands above " + name(other));
        }
    }

    /** Rule 12: no finding rests on an unknown value. Damage can hide kraft.version, but a voters record shows it. */
    private void unknownLevelIsNotStatic(Diagnosis diagnosis) {
        boolean isDynamic = screen.analysisOf(diagnosis).flatMap(analysis -> analysis.cluster().main()).stream()
            .flatMap(main -> main.state().voters().steps().stream()).anyMatch(step -> step.value().isPresent());
        forbid(12, isDynamic && says(diagnosis, "the quorum is static"), "a dynamic quorum: " + name(diagnosis));
    }

    private static boolean says(Diagnosis diagnosis, String words) {
        return diagnosis.summary().contains(words) || diagnosis.shortWhy().stream().anyMatch(why -> why.contains(words));
    }

    /** Rule 13: a cause comes before its effect. A broker was not fenced because of a kill that came later. */
    private void causePrecedesEffect(Diagnosis diagnosis) {
        for (Incident incident : diagnosis.incident().stream().toList()) {
            long effect = incident.from().timestamp();
            boolean hasOnlyLaterKills = !incident.absences().isEmpty() && incident.absences().stream()
                .allMatch(absence -> absence.cause() == CauseKind.KILLED && !absence.lasts()
                    && absence.ending().filter(end -> end.at().millis() - effect > LATER_MS).isPresent());
            forbid(13, hasOnlyLaterKills && diagnosis.causeKind() == CauseKind.KILLED, name(diagnosis));
        }
    }

    /** Rule 14: an incident that is still going on is shown, and so are its elections. */
    private void ongoingIncidentIsShown(ClusterReport cluster) {
        List<Diagnosis> present = screen.diagnoses().stream().filter(one -> one.urgency() != Urgency.OVER).toList();
        boolean namesQuorum = present.stream().map(Diagnosis::summary).anyMatch(ELECTIONS.asPredicate())
            || present.stream().limit(1).anyMatch(first -> first.urgency() == Urgency.ACT_NOW || says(first, "elect"));
        boolean lacksLeader = !Members.of(cluster.analysis()).askingInVain().isEmpty();
        forbid(14, lacksLeader && present.stream().map(Diagnosis::urgency)
            .noneMatch(List.of(Urgency.ACT_NOW, Urgency.DOWN, Urgency.AT_RISK)::contains),
            "the lack of a leader is missing: " + screen.answers().lead());
        for (Incident incident : cluster.analysis().unplanned()) {
            forbid(14, incident.lasts() && present.isEmpty(), "an ongoing incident is missing: " + screen.answers().lead());
            boolean elects = incident.of(Episode.Type.ELECTION_STORM).stream().anyMatch(Episode::lasts);
            forbid(14, elects && !cluster.cluster().options().stopped() && !namesQuorum,
                "ongoing elections are missing: " + screen.answers().lead());
        }
    }

    private static boolean foundPortInUse(KafkaProcess process, NodeLog log) {
        return log.events().stream().anyMatch(event -> event.is("PORT_IN_USE")
            && process.first().compareTo(event.first()) <= 0 && event.first().compareTo(process.last()) <= 0);
    }
}
