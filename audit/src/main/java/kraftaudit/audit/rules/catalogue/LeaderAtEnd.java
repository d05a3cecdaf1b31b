package kraftaudit.audit.rules.catalogue;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.nodes.QuorumEnd;
import kraftaudit.audit.facts.trouble.LogTrouble;
import kraftaudit.audit.facts.trouble.Troubles;
import kraftaudit.audit.facts.words.AbsenceWords;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.remedy.RootCause.Shared;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.rules.AwayAtEnd;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.audit.rules.start.NextStart;
import kraftaudit.audit.rules.start.Problem;
import kraftaudit.audit.rules.start.StartRules;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.NodeHistory;
import kraftaudit.replay.account.nodes.QuorumAtEnd;
import kraftaudit.replay.account.nodes.Term;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.textlog.Role;

/** E13: the quorum has a leader at the end of the capture. */
final class LeaderAtEnd {
    private static final Action ASK_WHETHER_RUNNING = Action.of(Action.Type.CHECK, "If Kafka was running during the copy, skip "
        + "the other steps, and run this command.").tool("audit", "--running");
    private static final long TOGETHER_MS = 1_000;

    private LeaderAtEnd() {
    }

    static void check(ClusterInput input, Verdict verdict) {
        Analysis analysis = input.analysis();
        Nodes nodes = Nodes.of(analysis);
        QuorumAtEnd quorum = nodes.quorum();
        if (quorum.voters().isEmpty()) {
            verdict.notApplicable("the voters are unknown");
            return;
        }
        verdict.examined(quorum.voters().size());
        QuorumEnd end = QuorumEnd.of(analysis);
        if (end == QuorumEnd.IDLE_LEADERS) {
            reportIdle(analysis, verdict);
        } else if (end == QuorumEnd.NO_TROUBLE) {
            SilentMajority.check(analysis, verdict);
        }
        Optional<Assessment> trouble = switch (end) {
            case ELECTIONS_FAIL -> Optional.of(failing(input, nodes));
            case VOTERS_DOWN, VOTERS_PERHAPS_DOWN -> Optional.of(down(analysis, nodes, end.isLeaderless()))
                .map(lost -> withBrokers(lost, analysis));
            case DESERTED -> Optional.of(withBrokers(deserted(analysis, nodes), analysis));
            case OPEN_ELECTION -> Optional.of(openElection(analysis, nodes));
            case IDLE_LEADERS, NO_TROUBLE -> Optional.empty();
        };
        boolean isCertain = end.isLeaderless() || end == QuorumEnd.OPEN_ELECTION && isWithoutLeader(analysis, quorum);
        Severity severity = isCertain ? Severity.IRREGULAR : Severity.NOTE;
        List<Action> third = quorum.voters().size() != 2 ? List.of() : List.of(Action.of(Action.Type.FOLLOW_UP,
            "A quorum of two needs both voters. `kraft-audit plan --voters` shows how to add a third."));
        trouble.ifPresent(assessment -> report(verdict, severity, input, nodes, assessment.needs(third)));
    }

    private static void reportIdle(Analysis analysis, Verdict verdict) {
        List<Term> terms = analysis.absences().terms();
        Term last = terms.getLast();
        List<Integer> leader = List.of(last.leader());
        String found = "the quorum may not be working: its last elections were followed by no other record";
        verdict.broken(Severity.NOTE, found,
            Assessment.of(Urgency.UNCERTAIN, Shared.FAILED_ELECTIONS, IncidentWords.sentence(found)).about(leader)
                .because("A leader writes twice a second, unless metadata.max.idle.interval.ms turns that off.")
                .needs(Action.of(Action.Type.CHECK, leader,
                    "Check server.log around " + Times.second(last.elected()) + ".")));
    }

    private static boolean isNeverElected(QuorumAtEnd quorum) {
        return quorum.lastEpoch() == 0 && quorum.hasLongCampaign();
    }

    /** In a running cluster, the voters that are not campaigning may be too few to have a leader. */
    private static boolean isWithoutLeader(Analysis analysis, QuorumAtEnd quorum) {
        return isNeverElected(quorum) || quorum.hasNoLeader() && Histories.of(analysis).isAnySeenRunning();
    }

    private static Assessment openElection(Analysis analysis, Nodes nodes) {
        boolean isCertain = isWithoutLeader(analysis, nodes.quorum());
        String state = isCertain ? "The quorum has no leader: " : "The quorum may have no leader: ";
        return Assessment.of(isCertain ? Urgency.DOWN : Urgency.AT_RISK, Shared.FAILED_ELECTIONS,
                (isNeverElected(nodes.quorum()) ? "No leader was ever elected: " : state) + campaign(nodes) + ".")
            .about(nodes.quorum().campaigning()).because(IncidentWords.sentence(epochs(nodes.quorum())))
            .because("The files do not show why the other voters did not answer.")
            .needs(Action.of(Action.Type.CHECK, "Check that a majority of the controllers are running and can reach each "
                + "other."));
    }

    private static void report(Verdict verdict, Severity severity, ClusterInput input, Nodes nodes, Assessment assessment) {
        QuorumAtEnd quorum = nodes.quorum();
        Where where = input.cluster().series().current().stream()
            .filter(copy -> quorum.campaigning().contains(copy.id().nodeId().orElse(-1))).findFirst()
            .flatMap(copy -> copy.scan().quorumState().map(file -> Where.file(copy.id().name(), file.file())))
            .orElse(Where.nowhere());
        String found = "the quorum " + (assessment.urgency() == Urgency.DOWN ? outage(input.analysis()) : "may have no leader")
            + ": ";
        // Different cluster ids explain why a new quorum elects nobody, and have their own steps.
        boolean isExplained = quorum.lastEpoch() == 0 && !Members.of(input.analysis()).otherIds().nodes().isEmpty();
        verdict.broken(severity, where, "", "", found + (isCampaign(quorum) ? campaign(nodes) + ", and " + epochs(quorum)
            : reason(nodes)), List.of(isExplained ? assessment.withoutActions() : assessment));
    }

    private static String outage(Analysis analysis) {
        return Members.of(analysis).waitingLeader().isPresent() ? "cannot commit anything" : "has no leader";
    }

    private static boolean isCampaign(QuorumAtEnd quorum) {
        boolean votersAreMissing = !quorum.down().isEmpty() || !quorum.silent().isEmpty() && !quorum.hasLongCampaign();
        return quorum.electionsFail() || !votersAreMissing;
    }

    private static String reason(Nodes nodes) {
        QuorumAtEnd quorum = nodes.quorum();
        if (isCampaign(quorum)) {
            return campaign(nodes);
        }
        List<Integer> down = quorum.down().isEmpty() ? quorum.silent() : quorum.down();
        List<Integer> silent = quorum.silent().stream().filter(id -> !down.contains(id)).toList();
        String others = silent.isEmpty() ? ""
            : ", and " + nodes.name(silent) + Names.verb(silent.size(), "does", "do") + " not answer";
        return nodes.name(down) + Names.verb(down.size(), "is", "are") + " down" + others;
    }

    private static String campaign(Nodes nodes) {
        return nodes.name(nodes.quorum().campaigning()) + " stood for election without success";
    }

    private static String epochs(QuorumAtEnd quorum) {
        return "the elections have reached epoch " + quorum.epoch() + ", but " + (quorum.lastEpoch() == 0
            ? "no record was ever written" : "no leader has written a record since epoch " + quorum.lastEpoch());
    }

    private static Assessment deserted(Analysis analysis, Nodes nodes) {
        QuorumAtEnd quorum = nodes.quorum();
        List<Absence> causes = new AwayAtEnd(analysis).faultsInLoss();
        List<Integer> involved = Stream.concat(quorum.silent().stream(), causes.stream().map(Absence::node)).distinct().toList();
        List<Absence> running = failures(analysis, involved).stream().filter(Absence::isUnheard).toList();
        List<Integer> unsure = quorum.silent().stream().filter(id -> !quorum.down().contains(id))
            .filter(id -> running.stream().noneMatch(absence -> absence.node() == id)).toList();
        Action start = unsure.isEmpty() ? Action.start(quorum.down()) : AbsenceSteps.askWhetherRunning(unsure);
        List<Action> next = Stream.concat(running.stream().flatMap(absence -> AbsenceSteps.whileAway(absence, analysis).stream()),
            Stream.of(start)).toList();
        long time = causes.stream().mapToLong(Absence::from).max().orElse(analysis.last().timestamp());
        String what = causes.isEmpty() ? nodes.name(quorum.silent()) + " fell silent"
            : English.and(AbsenceWords.clauses(causes, nodes::name));
        String when = (causes.stream().allMatch(cause -> time - cause.from() < TOGETHER_MS) ? " at " : ", the last one at ")
            + Times.second(time);
        Assessment deserted = Assessment.of(Urgency.DOWN, Shared.NODES_DOWN,
                "The quorum " + outage(analysis) + ": " + what + when + ".")
            .about(involved).at(time).needs(next).needs(afterKills(Histories.of(analysis), quorum.down()));
        List<String> evidence = causes.stream().flatMap(failure -> AbsenceWords.evidence(failure, nodes::name).stream())
            .toList();
        deserted = deserted.inShort(evidence.isEmpty() ? List.of("The files do not show the cause.") : evidence);
        if (quorum.hasLongCampaign()) {
            deserted = deserted.because("After that, " + campaign(nodes) + ". " + IncidentWords.sentence(epochs(quorum)));
        }
        return deserted.because(evidence);
    }

    private static List<Absence> failures(Analysis analysis, List<Integer> ids) {
        return ids.stream().flatMap(id -> Histories.of(analysis).node(id).failure().stream()).toList();
    }

    /** The times without a leader between the short terms are part of this trouble, and are not over. */
    private static Assessment tooSlow(Analysis analysis, QuorumAtEnd quorum) {
        long first = quorum.shortTerms().getFirst().elected();
        List<RootCause> between = analysis.unplanned().stream().filter(incident -> incident.until().timestamp() >= first)
            .filter(incident -> incident.type() == Incident.Type.NO_QUORUM_LEADER
                || incident.type() == Incident.Type.ELECTION_STORM)
            .map(RootCause::of).toList();
        List<Absence> slowLinks = failures(analysis, quorum.voters()).stream()
            .filter(fault -> fault.isHeldBack() && fault.from() <= quorum.shortTerms().getFirst().last()).toList();
        if (slowLinks.size() == 1 && quorum.worksWithout(List.of(slowLinks.getFirst().node()))) {
            return disruptedBy(slowLinks.getFirst(), analysis).joining(between);
        }
        // The slow link can be that of a voter that was not copied.
        boolean sawAll = quorum.voters().stream().noneMatch(voter -> analysis.cluster().series().of(voter).isEmpty());
        return Assessment.of(Urgency.DOWN, Shared.FAILED_ELECTIONS,
            "The quorum has no leader: the controllers reach each other, but too slowly.")
            .joining(between).as(Assessment.Role.CAUSE).about(quorum.campaigning())
            .blaming(new Blame(CauseKind.SLOW_NETWORK, sawAll ? quorum.campaigning() : List.of()))
            .because("Since " + Times.second(first) + " they have elected " + quorum.shortTerms().size() + " leaders, so "
                + "their addresses and credentials work. Each leader was lost again within seconds.")
            .because(IncidentWords.sentence(epochs(quorum)))
            .needs(Action.of(Action.Type.CHECK, quorum.campaigning(), "Look for delays in the network between the controllers, "
                + "and for slow disks or overloaded machines. Do not format a controller."))
            .needs(Action.of(Action.Type.CHANGE_SETTING, quorum.campaigning(), "If the delay has to stay, raise "
                + "controller.quorum.fetch.timeout.ms, controller.quorum.election.timeout.ms and "
                + "controller.quorum.request.timeout.ms."));
    }

    /** Without pre-vote, one voter whose fetches time out can end every term, although the others reach each other. */
    private static Assessment disruptedBy(Absence slowLink, Analysis analysis) {
        Nodes nodes = Nodes.of(analysis);
        List<Integer> voter = List.of(slowLink.node());
        return Assessment.of(Urgency.DOWN, Shared.FAILED_ELECTIONS,
                "The quorum has no leader: " + nodes.name(voter) + " has a slow link, and keeps starting new elections.")
            .as(Assessment.Role.CAUSE).about(voter).blaming(slowLink.blame())
            .because(AbsenceWords.evidence(slowLink, nodes::name))
            .because("A voter that cannot fetch from the leader starts an election, which can force that leader to step down.")
            .because(IncidentWords.sentence(epochs(nodes.quorum())))
            .needs(AbsenceSteps.whileAway(slowLink, analysis));
    }

    private static Assessment failing(ClusterInput input, Nodes nodes) {
        QuorumAtEnd quorum = nodes.quorum();
        List<Integer> newDisks = List.copyOf(QuorumSigns.withOtherDisk(input.analysis()));
        List<Integer> absent = quorum.voters().stream().filter(id -> !quorum.campaigning().contains(id)).toList();
        if (!quorum.worksWithout(Stream.concat(newDisks.stream(), absent.stream()).toList())) {
            return withoutVotes(nodes, newDisks, absent);
        }
        if (quorum.isTooSlow() && !hasFailingConnections(input)) {
            return tooSlow(input.analysis(), quorum);
        }
        List<RootCause> inSettings = NextStart.of(input.analysis()).of(StartRules.CONNECTIONS).stream()
            .filter(problem -> problem.effect() != Problem.Effect.AT_RISK)
            .filter(problem -> quorum.campaigning().contains(problem.node()) || problem.node() < 0 && problem.assessment()
                .filter(one -> one.nodes().size() > 1 && one.nodes().containsAll(quorum.voters())).isPresent())
            .flatMap(problem -> problem.assessment().stream()).flatMap(one -> one.rootCauses().stream()).toList();
        Assessment failing = Assessment.of(Urgency.DOWN, Shared.FAILED_ELECTIONS, "The quorum has no leader: " + reason(nodes)
            + ".").joining(inSettings).about(quorum.campaigning()).because(IncidentWords.sentence(epochs(quorum)));
        if (!inSettings.isEmpty() || quorum.campaigning().stream()
            .anyMatch(LoggedTrouble.explainedNodes(input.analysis())::contains)) {
            return failing.needs(Action.of(Action.Type.CHECK, "Do not format a controller. Kafka's tools cannot change "
                + "anything until there is a leader."));
        }
        return failing
            .because("Their quorum-state files show one election after another. The files do not show whether the controllers "
                + "cannot connect to each other, or answer too slowly.")
            .needs(Action.of(Action.Type.CHECK, quorum.campaigning(), "Search the end of server.log for failed connections, "
                + "authentication or TLS between the controllers, and for requests that time out. Kafka's tools "
                + "cannot change anything without a leader. Do not format a controller."));
    }

    /** The voters that take part in the elections would be a majority, but some of them have new disks. */
    private static Assessment withoutVotes(Nodes nodes, List<Integer> newDisks, List<Integer> absent) {
        String others = absent.isEmpty() ? ""
            : ", and nothing shows that " + nodes.name(absent) + Names.verb(absent.size(), "takes", "take") + " part";
        return Assessment.of(Urgency.DOWN, Shared.FAILED_ELECTIONS, "The quorum has no leader: " + nodes.name(newDisks)
                + " cannot vote with a new disk" + others + ".").joining(List.of(Shared.VOTER_WITH_NEW_DISK))
                .as(Assessment.Role.CAUSE)
            .about(nodes.quorum().campaigning()).blaming(new Blame(CauseKind.DISK_REPLACED, newDisks))
            .because("The quorum knows each voter by the directory id of its disk, and refuses a vote from any other.")
            .because(IncidentWords.sentence(epochs(nodes.quorum())))
            .needs(absent.isEmpty() ? List.of() : List.of(Action.of(Action.Type.CHECK, absent, "Find out why Kafka does not take "
                + "part in the elections. If its disk is gone for good, `kraft-audit plan --voters` shows the next steps. Do not "
                + "format a controller.")));
    }

    private static boolean hasFailingConnections(ClusterInput input) {
        return Troubles.of(input.analysis()).stream()
            .filter(trouble -> trouble.kind() == LogTrouble.Kind.ONGOING || trouble.kind() == LogTrouble.Kind.BLOCKED)
            .flatMap(trouble -> trouble.events().stream())
            .anyMatch(event -> event.is("NODE_UNREACHABLE") || event.role() == Role.BLOCKER);
    }

    private static boolean isStartForbidden(Analysis analysis) {
        return NextStart.of(analysis).problems().stream().anyMatch(problem -> problem.effect().forbidsStart());
    }

    /** The root cause that keeps a voter from starting. After a crash, the danger to the messages stays a diagnosis apart. */
    private static List<RootCause> refusal(Analysis analysis) {
        NextStart start = NextStart.of(analysis);
        if (isStartForbidden(analysis)) {
            return List.of();
        }
        return start.problems().stream()
            .filter(problem -> problem.effect() == Problem.Effect.REFUSES)
            .filter(problem -> new AwayAtEnd(analysis).of(problem.node()).contains(Shared.NODES_DOWN))
            .flatMap(problem -> problem.assessment().stream()).filter(assessment -> assessment.urgency() == Urgency.DOWN)
            .map(Assessment::rootCauses).findFirst().orElse(List.of());
    }

    private static Assessment down(Analysis analysis, Nodes nodes, boolean sure) {
        QuorumAtEnd quorum = nodes.quorum();
        List<RootCause> refusal = refusal(analysis);
        boolean mayRun = !sure
            && quorum.worksWithout(quorum.down().stream().filter(id -> nodes.liveness(id).isKnownDown()).toList());
        String unsure = mayRun ? "Kafka may have been running during the copy. If it had crashed, the quorum has no leader."
            : "The quorum may have no leader, because too few voters seem to be running.";
        String summary = sure ? "The quorum " + outage(analysis) + ": " + reason(nodes) + "." : unsure;
        return Assessment.of(mayRun ? Urgency.UNCERTAIN : Urgency.DOWN, Shared.NODES_DOWN, summary).joining(refusal)
            .about(quorum.down())
            .because(mayRun ? List.of("Only the ends of some logs suggest a crash, and a copy of a running node can look the "
                + "same. If Kafka was running, repeat the audit with --running.") : List.of())
            .needs(mayRun && !isStartForbidden(analysis) ? List.of(ASK_WHETHER_RUNNING) : List.of())
            .as(refusal.isEmpty() ? Assessment.Role.PLAIN : Assessment.Role.CONSEQUENCE)
            .because(howTheyWent(analysis, nodes))
            .because(quorum.down().stream().filter(any -> sure).map(Histories.of(analysis)::node)
                .flatMap(node -> AbsenceWords.disk(node, nodes::name).stream()).limit(1).toList())
            .because((quorum.voters().size() == 1 ? "The quorum has only one voter. "
                : "An election needs " + (quorum.voters().size() / 2 + 1) + " of the " + quorum.voters().size() + " voters. ")
                + "Without a quorum leader, Kafka cannot fence brokers or elect partition leaders.")
            .needs(new AwayAtEnd(analysis).faultsInLoss().stream().filter(Absence::isUnheard)
                .flatMap(fault -> AbsenceSteps.whileAway(fault, analysis).stream()).toList())
            .needs(Action.start(quorum.down())).needs(afterKills(Histories.of(analysis), quorum.down()));
    }

    /** Adds the brokers that went down with the quorum or after it. No record says so, and so no other diagnosis does. */
    private static Assessment withBrokers(Assessment noLeader, Analysis analysis) {
        Nodes nodes = Nodes.of(analysis);
        List<Integer> unfenced = nodes.brokers().stream()
            .filter(id -> nodes.liveness(id).isKnownDown() && !nodes.quorum().down().contains(id))
            .filter(id -> analysis.replicas().node(id).filter(copy -> copy.phase() == Broker.Phase.ONLINE).isPresent()).toList();
        if (unfenced.isEmpty()) {
            return noLeader;
        }
        List<Integer> all = Stream.concat(noLeader.nodes().stream(), unfenced.stream()).toList();
        return noLeader.about(all).because(IncidentWords.sentence(nodes.name(unfenced) + Names.verb(unfenced.size(), "is", "are")
            + " down too")).needs(Action.start(unfenced));
    }

    /** If no node is left running, the cause is hardly that of a single process. */
    private static List<Action> afterKills(Histories histories, List<Integer> down) {
        return down.stream().filter(any -> histories.isAnySeenRunning()).flatMap(id -> histories.node(id).unstated().stream())
            .map(AbsenceSteps::afterwards).toList();
    }

    /** A sentence for the voters that were killed, and one for those that were shut down. Other rules report other causes. */
    private static List<String> howTheyWent(Analysis analysis, Nodes nodes) {
        List<NodeHistory> down = nodes.quorum().down().stream().map(Histories.of(analysis)::node).toList();
        return Stream.of(CauseKind.KILLED, CauseKind.STOPPED)
            .map(cause -> down.stream().filter(node -> Histories.of(analysis).chronicle().blame(node).kind() == cause)
                .flatMap(node -> node.last().stream()).toList())
            .filter(alike -> !alike.isEmpty()).map(alike -> howTheyWent(alike, nodes)).toList();
    }

    private static String howTheyWent(List<Absence> alike, Nodes nodes) {
        Absence latest = Collections.max(alike, Comparator.comparingLong(Absence::from));
        boolean together = alike.stream().allMatch(absence -> latest.from() - absence.from() < TOGETHER_MS);
        String who = nodes.name(alike.stream().map(Absence::node).toList()) + Names.verb(alike.size(), "was", "were");
        String how = latest.cause() == CauseKind.KILLED ? " killed" : " shut down";
        String when = (latest.isMissedLate() ? " at or before " : " at ") + Times.second(latest.from());
        return IncidentWords.sentence(who + how + (together ? "" : ", the last one") + when);
    }
}
