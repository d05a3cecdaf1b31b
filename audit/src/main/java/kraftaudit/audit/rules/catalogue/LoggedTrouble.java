package kraftaudit.audit.rules.catalogue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.nodes.QuorumEnd;
import kraftaudit.audit.facts.replicas.BorrowedId;
import kraftaudit.audit.facts.trouble.LogTrouble;
import kraftaudit.audit.facts.trouble.LogTrouble.Kind;
import kraftaudit.audit.facts.trouble.LogWords;
import kraftaudit.audit.facts.trouble.RecentErrors;
import kraftaudit.audit.facts.trouble.Stories;
import kraftaudit.audit.facts.trouble.Tale;
import kraftaudit.audit.facts.trouble.Troubles;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.Assessment.Role;
import kraftaudit.audit.remedy.FirstSentences;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.audit.rules.nodefacts.NodeFacts;
import kraftaudit.audit.rules.start.MemberAdvice;
import kraftaudit.audit.rules.start.MemberSymptoms;
import kraftaudit.replay.account.nodes.Meaning;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.account.nodes.Remedies;
import kraftaudit.replay.account.nodes.Remedy;
import kraftaudit.replay.account.nodes.Standstill;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.plan.crash.Liveness;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.RootException;
import kraftaudit.replay.textlog.catalogue.Catalogue;
import kraftaudit.replay.textlog.catalogue.Listing;

/** H10: Kafka's text logs report no fatal error and no serious trouble. */
final class LoggedTrouble {
    /** Rules that the catalogue names, and that find the very damage about which Kafka complains. */
    private static final Set<RuleId> FILE_RULES = Set.of(RuleId.I02, RuleId.I03, RuleId.R05);
    private static final String UNCONFIRMED = "The metadata log shows no crash and no unclean election that would explain it. "
        + "A text log alone proves no loss, because a client can forge its lines.";

    private final ClusterInput input;
    private final Nodes nodes;
    private final SameEvent sameEvent;
    private final List<LogTrouble> troubles;
    /** For each root cause, the error that heads its diagnosis. */
    private final Map<RootCause, Sort> heads = new HashMap<>();

    /** Trouble of one sort is one diagnosis, on however many nodes. */
    private record Sort(Urgency urgency, Kind kind, String message, Optional<String> exception) {
    }

    private LoggedTrouble(ClusterInput input, List<LogTrouble> troubles) {
        this.input = input;
        this.troubles = troubles;
        nodes = Nodes.of(input.analysis());
        sameEvent = new SameEvent(input, nodes, troubles);
    }

    static void check(ClusterInput input, Verdict verdict) {
        List<NodeLog> logs = input.textLogs().nodes();
        if (logs.isEmpty()) {
            verdict.notApplicable("needs a text log of this cluster, such as server.log");
            return;
        }
        verdict.otherwise("needs a whole text log, which collect takes with --logs");
        verdict.examined(input.textLogs().whole().nodes().size());
        List<LogTrouble> troubles = Troubles.of(input.analysis());
        LoggedTrouble rule = new LoggedTrouble(input, troubles);
        LoggedTruncations truncations = new LoggedTruncations(input.analysis());
        for (LogTrouble trouble : troubles) {
            if (trouble.kind() == Kind.TRUNCATED) {
                truncations.parts(trouble).forEach(part -> rule.reportTruncation(part, truncations, verdict));
            } else if (trouble.cause().isPresent()) {
                // What no line states is in the history of the node, which has the other sources too.
                rule.report(trouble, verdict);
            }
        }
        ChangedAddresses.check(input, verdict);
        RepeatedTrouble.report(input.period(), fault -> fault.lostTerm().isEmpty(), verdict);
    }

    /** The nodes whose text logs say why they do not work at the end. Nobody has to be sent to read those. */
    static Set<Integer> explainedNodes(Analysis analysis) {
        return Troubles.of(analysis).stream()
            .filter(trouble -> trouble.kind() == Kind.DOWN || trouble.kind() == Kind.BLOCKED)
            .filter(trouble -> !trouble.isCampaign() && !LogTrouble.isOutdated(analysis.cluster(), trouble.node()))
            .flatMap(trouble -> trouble.node().nodeId().stream().boxed()).collect(Collectors.toSet());
    }

    private void reportTruncation(LoggedTruncations.Part part, LoggedTruncations truncations, Verdict verdict) {
        Assessment assessment = stated(part.trouble(), part.confirmed() ? Urgency.LOST : Urgency.UNCERTAIN,
            List.of(part.rootCause())).as(Role.CAUSE).affecting(part.partitions()).noting(part.offsets());
        if (part.confirmed()) {
            broken(verdict, Severity.VIOLATION, part.trouble(), List.of(assessment.needs(truncations.actions(part))));
        } else {
            broken(verdict, Severity.NOTE, part.trouble(), List.of(unconfirmed(part.trouble(), assessment, UNCONFIRMED)));
        }
    }

    private void report(LogTrouble trouble, Verdict verdict) {
        boolean outdated = LogTrouble.isOutdated(input.cluster(), trouble.node());
        Optional<Assessment> borrowed = BorrowedId.among(input.analysis().copiesOfNodes()).stream()
            .filter(one -> one.wrote(trouble.node()))
            .findFirst().map(BorrowedIds::assess);
        if (borrowed.isPresent()) {
            broken(verdict, trouble.severity(), trouble, List.of(borrowed.get()));
            return;
        }
        if (trouble.isCampaign() && (nodes.quorum().hasLongCampaign() || QuorumEnd.of(input.analysis()).isLeaderless())) {
            // The log directories show the same, and E13 knows more about it.
            broken(verdict, Severity.NOTE, trouble, List.of());
            return;
        }
        if (trouble.kind() != Kind.FAILED_EARLIER
            && MemberSymptoms.includes(Members.of(input.analysis()), trouble.node(), cause(trouble))) {
            broken(verdict, Severity.NOTE, trouble, List.of());
            return;
        }
        Optional<Break> behind = sameEvent.breakBehind(trouble).filter(any -> trouble.isOvercome());
        if (behind.isPresent()) {
            Assessment halt = stated(trouble, Urgency.OVER, List.of(BreakFindings.rootOf(behind.get())));
            broken(verdict, trouble.severity(), trouble, List.of(halt.as(Role.CONSEQUENCE)));
            return;
        }
        Optional<Assessment> startedTwice = SecondProcess.of(trouble, input.analysis());
        if (startedTwice.isPresent()) {
            broken(verdict, Severity.IRREGULAR, trouble, List.of(startedTwice.get()));
            return;
        }
        if (sameEvent.isOfFormerLog(trouble) || sameEvent.isFaultOfPeer(trouble) || sameEvent.isOfStuckVoter(trouble)
            || FailedRegistrations.includes(trouble, input) || StuckBrokers.explains(trouble, input.analysis())) {
            broken(verdict, Severity.NOTE, trouble, List.of());
            return;
        }
        List<RootCause> ofPeer = outdated ? List.of() : sameEvent.ofAbsentPeer(trouble);
        if (!ofPeer.isEmpty()) {
            broken(verdict, trouble.severity(), trouble, List.of(stated(trouble, Urgency.DOWN, ofPeer).as(Role.DETAIL)));
            return;
        }
        Optional<Urgency> urgency = urgency(trouble, outdated);
        List<RootCause> shared = urgency.map(known -> sameEvent.rootCauses(trouble, known)).orElse(List.of());
        if (trouble.mayBeForged() && trouble.kind() != Kind.UNRECOGNIZED && shared.isEmpty() && !isConfirmed(trouble)) {
            broken(verdict, Severity.NOTE, trouble, urgency.map(any -> unconfirmed(trouble, stated(trouble, Urgency.UNCERTAIN,
                List.of(RootCause.own(LoggedTrouble.class, sort(trouble, Urgency.UNCERTAIN)))), LogWords.MAY_BE_FORGED)).stream()
                .toList());
            return;
        }
        broken(verdict, outdated ? Severity.NOTE : trouble.severity(), trouble,
            urgency.map(known -> assess(trouble, known, shared, outdated)).stream().toList());
    }

    private void broken(Verdict verdict, Severity severity, LogTrouble trouble, List<Assessment> assessments) {
        Where when = new Where("", OptionalLong.empty(), OptionalInt.empty(), trouble.began().utc(), Optional.empty(), false);
        List<Assessment> all = new ArrayList<>(assessments);
        if (trouble.kind() == Kind.TAILS_CUT) {
            // The account words the loss, and these lines are the finding behind it.
            Accounts.thatLost(trouble.events(), input.analysis()).forEach(incident -> all.add(
                Assessment.of(Urgency.LOST, new RootCause.Unreplicated(incident.time().first()), "").as(Role.DETAIL)));
        }
        verdict.brokenDuring(Troubles.interval(trouble, input.analysis()), severity, when,
            Stories.of(trouble).clause() + " (" + cause(trouble).line() + ")", all);
    }

    /** Empty if it is only a note. */
    private Optional<Urgency> urgency(LogTrouble trouble, boolean outdated) {
        return switch (trouble.kind()) {
            case DOWN -> Optional.of(outdated ? Urgency.OVER : isRunning(trouble) ? Urgency.AT_RISK : Urgency.DOWN);
            case BLOCKED -> Optional.of(outdated || mayBeOfEarlierStart(trouble) ? Urgency.UNCERTAIN : Urgency.DOWN)
                .filter(any -> !isSettledByRecovery(trouble));
            case ONGOING -> ofOngoing(trouble).filter(any -> !outdated && !sameEvent.isSymptom(trouble));
            case FAILED_EARLIER -> Optional.of(outdated || trouble.isRestarted() ? Urgency.OVER : Urgency.UNCERTAIN);
            case SURVIVED -> ofSurvived(trouble, outdated);
            case UNRECOGNIZED -> Optional.of(Urgency.UNCERTAIN)
                .filter(any -> trouble.node().nodeId().isPresent() && !sameEvent.passedWithIncidents(trouble));
            case TAILS_CUT -> Optional.of(Urgency.UNCERTAIN).filter(any -> !sameEvent.followsElections(trouble)
                && !trouble.events().stream().allMatch(Accounts.explainsTruncation(input.analysis())));
            case TRUNCATED, VANISHED, FORMATTED -> Optional.empty();
        };
    }

    /** A node that waits for the old quorum is no obstacle to a new one. */
    private boolean isSettledByRecovery(LogTrouble trouble) {
        return input.analysis().recovery().isPresent() && cause(trouble).known().flatMap(RuleId::of)
            .filter(kraftaudit.audit.rules.Meaning.Trait.SETTLED_BY_RECOVERY::isOf).isPresent();
    }

    /** A complaint that is routine or unknown adds nothing to a fault of the controllers that the files show. */
    private Optional<Urgency> ofOngoing(LogTrouble trouble) {
        if (RecentErrors.isKnownProblem(cause(trouble))) {
            return Optional.of(Urgency.AT_RISK);
        }
        return Optional.of(Urgency.UNCERTAIN).filter(any -> Members.of(input.analysis()).concerns().isEmpty());
    }

    private Optional<Urgency> ofSurvived(LogTrouble trouble, boolean outdated) {
        if (trouble.lasts()) {
            return Optional.of(outdated || isChangedSince(trouble) ? Urgency.UNCERTAIN : Urgency.AT_RISK);
        }
        boolean matters = trouble.ended().isPresent()
            || !sameEvent.rootCauses(trouble, Urgency.OVER).isEmpty();
        if (matters) {
            return Optional.of(Urgency.OVER);
        }
        return Optional.of(Urgency.UNCERTAIN).filter(any -> !outdated && isUnresolved(trouble));
    }

    private boolean isUnresolved(LogTrouble trouble) {
        RecentErrors errors = RecentErrors.of(trouble.node());
        Remedies remedies = Histories.of(input.analysis()).remedies();
        return trouble.node().nodeId().isPresent() && !sameEvent.passedWithIncidents(trouble)
            && trouble.events().stream().anyMatch(event -> errors.isUnresolved(event, trouble.node(), remedies));
    }

    private boolean isRunning(LogTrouble trouble) {
        return ClusterEnd.of(input.analysis()).nodes().stream()
            .filter(node -> node.state() != NodeEnd.State.FAILED_START && node.state() != NodeEnd.State.HALTED)
            .anyMatch(node -> trouble.node().nodeId().equals(OptionalInt.of(node.id()))
                && nodes.liveness(node.id()) == Liveness.RUNNING);
    }

    /** Whether something bears out a line. A like line that cannot be forged is enough only for trouble that is over. */
    private boolean isConfirmed(LogTrouble trouble) {
        boolean endedElsewhereToo = trouble.ended().isPresent() && troubles.stream().anyMatch(other -> !other.mayBeForged()
            && other.ended().equals(trouble.ended())
            && other.cause().map(LogEvent::kind).equals(trouble.cause().map(LogEvent::kind)));
        return endedElsewhereToo || isKnownDown(trouble) || Histories.of(input.analysis()).failedWhileAway(trouble.endings());
    }

    private boolean isKnownDown(LogTrouble trouble) {
        return trouble.kind() == Kind.DOWN && trouble.node().nodeId().stream().anyMatch(id -> nodes.liveness(id).isKnownDown());
    }

    /** Whether somebody changed the stored settings of brokers after the node had last refused them. */
    private boolean isChangedSince(LogTrouble trouble) {
        LogEvent last = trouble.events().getLast();
        if (!last.is("DYNAMIC_SETTING_REFUSED") && !last.is("DYNAMIC_SETTING_IGNORED") || last.last().utc().isEmpty()) {
            return false;
        }
        return input.analysis().journal().changes().stream()
            .filter(change -> change.entity().resource().filter(resource -> !resource.isTopic()).isPresent())
            .anyMatch(change -> change.at().timestamp() > last.last().millis());
    }

    /** @param shared the root causes under which other rules report the same event */
    private Assessment assess(LogTrouble trouble, Urgency urgency, List<RootCause> shared, boolean outdated) {
        Sort sort = sort(trouble, urgency);
        List<RootCause> roots = new ArrayList<>(shared);
        if (shared.isEmpty() || urgency == Urgency.DOWN && !sameEvent.isExplainedByFiles(trouble)) {
            roots.add(RootCause.own(LoggedTrouble.class, sort));
        }
        if (urgency == Urgency.DOWN) {
            // Findings without an assessment of their own have the id of their rule as root cause.
            cause(trouble).known().flatMap(RuleId::of).filter(FILE_RULES::contains).map(RuleId::rootCause)
                .ifPresent(roots::add);
        }
        // The partition folders show more about a blocked retention than the line does.
        Optional<RuleId> retention = cause(trouble).known().flatMap(RuleId::of).filter(RuleId.D02::equals);
        retention.filter(rule -> urgency == Urgency.AT_RISK).map(RuleId::rootCause).ifPresent(roots::add);
        roots.forEach(root -> heads.putIfAbsent(root, sort));
        // What a process survived happened beside an incident, which does not make it the cause.
        boolean leads = roots.stream().map(heads::get).allMatch(sort::equals) && retention.isEmpty()
            && (shared.isEmpty() || trouble.kind() != Kind.SURVIVED) && !sameEvent.isExplainedByFiles(trouble);
        Assessment assessment = stated(trouble, urgency, roots).as(leads ? Role.CAUSE : Role.CONSEQUENCE);
        // A start that only waits leaves the blame with whatever took its node down.
        if (!sameEvent.isExplainedByFiles(trouble) && (trouble.blame().kind().isShown() || trouble.kind() != Kind.BLOCKED)) {
            assessment = assessment.blaming(trouble.blame());
        }
        if (!shared.isEmpty() && cause(trouble).is("STOOD_STILL")) {
            // The incident tells the freeze, and cites the same line.
            assessment = assessment.as(Role.DETAIL);
        }
        if (trouble.kind() == Kind.TAILS_CUT) {
            return assessment.affecting(trouble.events().stream().flatMap(event -> event.field(Field.PARTITION).stream())
                .distinct().toList()).because(cause(trouble).known().orElseThrow().advice());
        }
        if (trouble.ended().equals(Optional.of(Remedy.CREDENTIAL_STORED))) {
            assessment = assessment.because(removal(trouble.began()));
        }
        if (outdated) {
            boolean known = nodes.all().containsAll(assessment.nodes());
            assessment = assessment.noting(List.of(known ? "This text log is old, and the node has run since. Add its newer logs."
                : "This text log is older than the metadata log, and its node is no longer in the cluster."));
        } else if (trouble.kind() == Kind.DOWN && isRunning(trouble)) {
            assessment = assessment.noting(List.of("Other files show the node running, so it may have been started again."));
        } else if (trouble.kind() == Kind.SURVIVED && urgency == Urgency.UNCERTAIN && !trouble.lasts()) {
            assessment = assessment.noting(List.of("Nothing later in the log shows that this has ended."));
        } else if (sameEvent.failedOnFormerClusterId(trouble)) {
            return assessment.noting(List.of("The node's meta.properties now has the quorum's cluster id."))
                .needs(Action.start(assessment.nodes()));
        } else if (sameEvent.isNotInFiles(trouble)) {
            assessment = assessment.noting(List.of("The node's files no longer show this problem, so if you have fixed it, "
                + "you only have to start the node."));
        }
        if (!urgency.isPressing()) {
            return assessment;
        }
        if (!sameEvent.hasRepair(trouble)) {
            assessment = withSteps(assessment.needs(reviewOfChanges(trouble)), trouble);
        }
        boolean hasExited = urgency == Urgency.DOWN && trouble.kind() == Kind.DOWN;
        if (hasExited && SameEvent.isAboutOtherLog(cause(trouble))) {
            // A new process does not know its high watermark, so it truncates what the last one refused to.
            return assessment.needs(Action.of(Action.Type.HOLD, assessment.nodes(), "Do not start Kafka before you have saved "
                + "the node's log directories. At its next start, it can discard committed metadata."));
        }
        return hasExited ? assessment.needs(Action.start(assessment.nodes())) : assessment;
    }

    private Assessment withSteps(Assessment assessment, LogTrouble trouble) {
        return UnresolvedVoters.of(trouble, input.analysis()).map(voters -> voters.explain(assessment, nodes))
            .or(() -> UnreachableSelf.of(trouble, input.analysis()).map(self -> self.explain(assessment)))
            .orElseGet(() -> withAdvice(assessment, trouble));
    }

    /** Without a known cause, a start with the same changes is likely to fail again. */
    private List<Action> reviewOfChanges(LogTrouble trouble) {
        return trouble.node().nodeId().stream().filter(any -> !trouble.blame().kind().isShown())
            .filter(id -> NodeFacts.failsSinceChange(input.analysis(), id))
            .mapToObj(id -> Action.of(Action.Type.CHECK, List.of(id), "Check first whether what changed since the last good "
                + "start explains the error.")).toList();
    }

    /** If calls to a node fail although its own files show it at work, the fault is likely to be on that node. */
    private Assessment withAdvice(Assessment assessment, LogTrouble trouble) {
        LogEvent cause = cause(trouble);
        List<Integer> callers = assessment.nodes();
        List<Integer> called = ClusterEnd.of(input.analysis()).in(NodeEnd.State.UP).stream()
            .filter(id -> cause.peer().equals(Optional.of(id.toString())) && !callers.contains(id)).toList();
        if (trouble.kind() != Kind.ONGOING || !cause.is("NODE_UNREACHABLE") || called.isEmpty()) {
            return assessment.needs(advice(input.analysis(), cause, assessment.urgency(), callers));
        }
        return assessment.needs(Action.of(Action.Type.FOLLOW_UP, called, "Check that Kafka runs and listens at the address in "
            + "that message, and that no firewall blocks the other nodes."));
    }

    /** A restart is a step of its own, so that the planner and the gate see it. */
    static List<Action> advice(Analysis analysis, LogEvent cause, Urgency urgency, List<Integer> ids) {
        Optional<Listing> listing = Catalogue.builtIn().listings().stream()
            .filter(entry -> cause.known().equals(Optional.of(entry.known())) && !entry.known().advice().isEmpty()).findFirst();
        String fix = listing.map(entry -> fix(entry, analysis))
            .orElse("Read the log entry that is cited above, with its stack trace and the lines before it.");
        return switch (listing.map(Listing::restart).orElse(Listing.Restart.NONE)) {
            case NONE -> List.of(Action.of(urgency == Urgency.DOWN ? Action.Type.CHECK : Action.Type.FOLLOW_UP, ids, fix));
            case NODE -> List.of(Action.of(Action.Type.CHECK, ids, fix), Action.restart(ids));
            case ALL -> List.of(Action.of(Action.Type.CHECK, ids, fix), Action.restart(Nodes.of(analysis).all()));
        };
    }

    private static String fix(Listing listing, Analysis analysis) {
        if (!listing.needsControllers()) {
            return listing.fix();
        }
        if (!MemberAdvice.hasAllControllers(analysis)) {
            return listing.known().advice();
        }
        return listing.fix().isEmpty() ? "Compare this node's settings with those of the controllers before you change any."
            : listing.fix();
    }

    /** A sentence with the record that had removed a credential when logins began to fail. */
    private Optional<String> removal(LogTime failed) {
        return input.analysis().journal().changes().stream()
            .filter(change -> change.entity().kind() == kraftaudit.replay.state.Kind.USER)
            .filter(change -> failed.utc().isPresent() && change.at().timestamp() <= failed.millis())
            .reduce((earlier, later) -> later).filter(change -> change.action() == kraftaudit.replay.state.Action.DELETED)
            .map(change -> "The credential of the user named " + change.entity().name() + " had been removed at "
                + Times.second(change.at().timestamp()) + " (metadata offset " + change.at().offset() + ").");
    }

    /** What the text log says, without any action. */
    private Assessment stated(LogTrouble trouble, Urgency urgency, List<RootCause> rootCause) {
        LogEvent cause = cause(trouble);
        List<Integer> ids = trouble.node().nodeId().stream().boxed().toList();
        Tale story = story(trouble);
        String details = story.rest().map(rest -> rest + " ").orElse("");
        String trace = LogWords.exceptionBeyond(story.sentences(), cause).filter(any -> cause.reason().isEmpty())
            .map(words -> " The stack trace shows " + words + ".").orElse("");
        Optional<LogLine> earlier = trouble.endings().stream().findFirst().flatMap(Ending::cause)
            .filter(first -> !first.kind().equals(cause.kind())).map(LogEvent::line);
        List<String> why = new ArrayList<>(LogWords.meaning(cause)
            .filter(any -> !sameEvent.isExplainedByFiles(trouble) && !isOutweighed(trouble))
            .filter(any -> !sameEvent.failedOnFormerClusterId(trouble)).stream().toList());
        // Details continue the headline, so they come before what the error means, unless they tell of later starts.
        boolean past = trouble.kind() == Kind.FAILED_EARLIER;
        boolean detailsFirst = !details.isEmpty() && trouble.endings().isEmpty();
        String citation = (past ? "The error is at " : "See ") + cause.line() + "." + trace
            + earlier.map(line -> " The first failure is at " + line + ".").orElse("");
        why.add(detailsFirst ? 0 : why.size(), details + citation);
        long time = trouble.standstills().stream().mapToLong(Standstill::from).min().orElse(trouble.began().utc().orElse(-1));
        Assessment assessment = Assessment.of(urgency, rootCause, story.summary()).about(ids).at(time)
            .shownBy(Stream.concat(earlier.stream(), Stream.of(cause.line())).map(LogLine::toString).toList()).because(why)
            .inShort(List.of(unknownFault(cause).or(() -> LogWords.meaning(cause).filter(why::contains)
                .filter(any -> !isToldByTrace(cause) && !sameEvent.isNotInFiles(trouble))
                .map(means -> FirstSentences.of(FirstSentences.ON_FIRST_SCREEN, List.of(means)).getFirst()))
                .map(means -> means.replaceFirst("\\.?$", "") + " (" + cause.line() + ").").orElse(citation)));
        return trouble.node().clusterId().isPresent() ? assessment
            : assessment.because("The text log does not say which cluster it is from, so the audit assumes this one.");
    }

    /** Whether neither a time zone nor a cluster id ties a text log to the present of a node that has fetched records. */
    private boolean mayBeOfEarlierStart(LogTrouble trouble) {
        NodeLog log = trouble.node();
        return log.clusterId().isEmpty() && log.last().utc().isEmpty() && log.coverage().ranUntil() > 0;
    }

    /** A usual reason says less than what has changed on a node since it last started well. */
    private boolean isOutweighed(LogTrouble trouble) {
        return trouble.kind() == Kind.DOWN && Meaning.of(cause(trouble)).is(Meaning.Trait.USUAL)
            && trouble.node().nodeId().stream().anyMatch(id -> NodeFacts.failsSinceChange(input.analysis(), id));
    }

    /** The catalogue can only say to read the stack trace, and the screen has its deepest cause already. */
    private static boolean isToldByTrace(LogEvent cause) {
        return cause.exception().isPresent() && Set.of("START_FAILED", "FATAL_FAULT").contains(cause.kind());
    }

    /** The message of an exception that is too long for the headline says more than what any fatal fault means. */
    private static Optional<String> unknownFault(LogEvent cause) {
        return Stories.tooLongForHeadline(cause).map(root -> "The exception says: " + root.message());
    }

    private Assessment unconfirmed(LogTrouble trouble, Assessment assessment, String reason) {
        if (trouble.kind() == Kind.TAILS_CUT) {
            // Its headline claims no loss.
            return assessment;
        }
        return assessment.saying(story(trouble).summary() + " The audit could not confirm this.").noting(List.of(reason));
    }

    private Tale story(LogTrouble trouble) {
        List<Integer> ids = trouble.node().nodeId().stream().boxed().toList();
        return Stories.of(trouble, ids.isEmpty() ? LogWords.node(trouble.node()) : nodes.name(ids));
    }

    private static Sort sort(LogTrouble trouble, Urgency urgency) {
        return new Sort(urgency, trouble.kind(), cause(trouble).kind(), cause(trouble).exception().map(RootException::type));
    }

    private static LogEvent cause(LogTrouble trouble) {
        return trouble.cause().orElseThrow();
    }
}
