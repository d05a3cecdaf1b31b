package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.remedy.members.Addresses;
import kraftaudit.audit.remedy.members.ConcernWords;
import kraftaudit.audit.remedy.members.DuplicateControllers;
import kraftaudit.audit.remedy.members.Installer;
import kraftaudit.audit.remedy.members.Limits;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.remedy.members.PlannedAddresses;
import kraftaudit.audit.remedy.members.ReplacedCluster;
import kraftaudit.audit.remedy.members.RouteSteps;
import kraftaudit.audit.remedy.members.RouteSummary;
import kraftaudit.audit.remedy.members.SideChoice;
import kraftaudit.audit.remedy.members.TwoHistories;
import kraftaudit.audit.rules.AwayAtEnd;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.account.nodes.NodeHistory;
import kraftaudit.replay.plan.members.Concern;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.plan.members.Member;
import kraftaudit.replay.plan.members.Move.Kind;
import kraftaudit.replay.plan.members.Quorum;
import kraftaudit.replay.plan.members.Quorum.Phase;
import kraftaudit.replay.plan.members.Route;
import kraftaudit.replay.plan.members.RoutePlanner;
import kraftaudit.replay.plan.members.Target;

/** The one diagnosis about the members of a quorum, with the planner's steps. */
public final class MemberAdvice {
    /** For a finding about the voters. The plan only has this step if the model has too little to go on, so it starts nothing. */
    public static final Action REFERRAL = Action.of(Action.Type.HOLD, "Change nothing yet. `kraft-audit plan` gives the safe "
        + "steps if it gets the log directory and server.properties of every controller.").about(Purpose.Simple.REFERRAL);

    /** For a controller without a metadata log, which a format would let vote with an empty one. */
    public static final Action EMPTY_CONTROLLER = REFERRAL.saying("If the disk is not mounted, mount it. If it is new, do not "
        + "format it yet: `kraft-audit plan --voters` gives the safe steps from the log directories of the other controllers.");

    private MemberAdvice() {
    }

    /** The same action, unless it is the {@link #REFERRAL} and the audit already has the files that it asks for. */
    public static Action askingOnlyForMissing(Action action, Analysis analysis) {
        if (!action.text().equals(REFERRAL.text()) || !hasAllControllers(analysis)) {
            return action;
        }
        return action.saying("Change nothing yet. `kraft-audit plan --voters IDS` gives the safe steps to the voters that you "
            + "want.");
    }

    /** Whether the audit has the log directory and the settings of every voter. */
    public static boolean hasAllControllers(Analysis analysis) {
        List<Integer> voters = Nodes.of(analysis).quorum().voters();
        return !voters.isEmpty() && analysis.settings().keySet().containsAll(voters)
            && voters.stream().allMatch(id -> analysis.replicas().node(id).isPresent());
    }

    /** For a mistake in settings that do not show whether their cluster has any metadata to lose. */
    public static Action forNewCluster(String sentence) {
        return REFERRAL.saying(sentence + " If this one has ever run, the order of the changes matters: `kraft-audit plan` then "
            + "needs every controller's log directory.");
    }

    /** Keeps the clones out of a recovery, which would otherwise add them as former controllers. */
    public static Optional<Action> holdClones(Analysis analysis, List<Integer> newVoters) {
        List<Integer> clones = Ids.minus(Members.of(analysis).concerned(Concern.Type.CLONE), newVoters);
        return clones.isEmpty() ? Optional.empty() : Optional.of(Action.of(Action.Type.HOLD, clones, "Do not start Kafka from "
            + "the cloned disk. Once the quorum runs, `kraft-audit plan --voters` has the steps for formatting it again."));
    }

    /** Rule H14. */
    public static void check(ClusterInput input, Verdict verdict) {
        Members members = Members.of(input.analysis());
        members.quorum().ifPresent(quorum -> verdict.examined(quorum.ids(Member::isController).size()));
        verdict.otherwise("the voters are unknown");
        DuplicateControllers.of(members).ifPresent(duplicates -> verdict.broken(Severity.IRREGULAR,
            "several machines register as " + Names.nodes("controller", duplicates.nodes()), duplicates));
        of(members).ifPresent(assessment -> verdict.broken(severity(members), members.concerns().stream()
            .map(new ConcernWords(members)::of).map(ConcernWords.Told::what).collect(Collectors.joining("; ")),
            assessment));
        if (members.concerns().isEmpty()) {
            members.quorum().flatMap(quorum -> withoutBootstrapServer(members, quorum)).ifPresent(latent -> verdict.broken(
                Severity.NOTE, members.name(latent.nodes()) + " cannot find the next leader", latent));
        }
    }

    /** An observer asks only its last leader and its bootstrap servers, so it follows until that leader is gone. */
    private static Optional<Assessment> withoutBootstrapServer(Members members, Quorum quorum) {
        List<Integer> ids = quorum.ids(member -> member.role() == Member.Role.CONTROLLER && member.isRunning()
            && member.has(Member.Trait.WRONG_ADDRESSES));
        if (ids.isEmpty() || !quorum.isDynamic() || quorum.phase() != Phase.LED) {
            return Optional.empty();
        }
        return Optional.of(Assessment.of(Urgency.AT_RISK, MemberAdvice.class, IncidentWords.sentence(members.name(ids)
                + " cannot find the next leader, because " + Addresses.SERVERS + " names no voter"))
            .about(ids).blaming(new Blame(CauseKind.SETTING, ids)).needs(Action.of(Action.Type.CHANGE_SETTING, ids,
                "Put the addresses of " + members.name(quorum.voters()) + " into " + Addresses.SERVERS + ".")));
    }

    /** A voter may have been stopped on purpose, or copied early. It has failed if it was killed or cannot be reached. */
    private static Severity severity(Members members) {
        boolean hasFailed = members.quorum().orElseThrow().missing().stream().map(Histories.of(members.analysis())::node)
            .anyMatch(node -> node.unstated().isPresent() || isUnreachable(members, node));
        return hasFailed || !isOnlyAbsence(members) ? Severity.IRREGULAR : Severity.NOTE;
    }

    private static boolean isUnreachable(Members members, NodeHistory node) {
        boolean isMissedByOthers = node.unanswered().isPresent() || members.machines().of(node.id()).isEmpty();
        return isMissedByOthers && !node.liveness().isKnownDown() && !node.isLeftStopped();
    }

    /** When the last of the missing voters went away; negative if that is unknown or not the problem. */
    private static long time(Members members, Concern lead) {
        if (lead.type() != Concern.Type.BELOW_STRENGTH) {
            return -1;
        }
        return ClusterEnd.of(members.analysis()).voters().stream().filter(voter -> lead.nodes().contains(voter.id()))
            .mapToLong(NodeEnd::since).max().orElse(-1);
    }

    /** Empty if nothing is wrong with the members. */
    private static Optional<Assessment> of(Members members) {
        if (members.concerns().isEmpty()) {
            return Optional.empty();
        }
        return SideChoice.ofHistories(members.analysis()).map(choice -> choice.ofMembers(members)).or(() -> ofKeptSide(members));
    }

    private static Optional<Assessment> ofKeptSide(Members members) {
        Optional<ReplacedCluster> replaced = ReplacedCluster.of(members);
        Optional<TwoHistories> twins = members.rivals().twins();
        Optional<Analysis> larger = members.rivals().toBringBack();
        if (larger.isPresent()) {
            return twins.filter(both -> both.anew() == larger.get()).map(TwoHistories::besideOldQuorum)
                .or(() -> replaced.map(ReplacedCluster::broughtBack));
        }
        Optional<TwoHistories> renamed = TwoHistories.withRenamedFolders(members);
        if (renamed.isPresent()) {
            return Optional.of(renamed.get().besideOldQuorum().noting(List.of("A broker that followed the new log has renamed "
                + "the old partition folders to *-stray. The recovery restores them.")));
        }
        return SideChoice.lackingCopies(members).or(() -> Optional.of(withRoute(members, replaced, twins)));
    }

    private static Assessment withRoute(Members members, Optional<ReplacedCluster> replaced, Optional<TwoHistories> twins) {
        Quorum quorum = members.quorum().orElseThrow();
        ConcernWords words = new ConcernWords(members);
        List<Concern> concerns = members.concerns().stream().sorted(Comparator.comparing(concern -> words.of(concern).urgency()))
            .toList();
        ConcernWords.Told lead = words.of(concerns.get(0));
        Set<Integer> named = new TreeSet<>(concerns.get(0).nodes());
        List<String> further = new ArrayList<>();
        for (Concern concern : concerns.subList(1, concerns.size())) {
            // The sentence on what an election needs has named the missing voters already.
            boolean isSaid = concern.type() == Concern.Type.NO_MAJORITY
                && concerns.get(0).type() == Concern.Type.REMOVAL_TOOK_MAJORITY;
            boolean isEffect = concern.type() == Concern.Type.WRONG_ADDRESSES && !members.withExchangedDisks().isEmpty();
            if (named.addAll(concern.nodes()) && !isSaid && !isEffect) {
                further.add(IncidentWords.sentence(words.of(concern).what()));
            }
        }
        List<Integer> blamed = concerns.get(0).nodes().stream()
            .filter(id -> lead.cause() != CauseKind.DISK_REPLACED || members.machines().of(id).isPresent()).toList();
        List<String> gist = new ArrayList<>(lead.why());
        gist.addAll(Math.min(1, gist.size()), further);
        List<RootCause> outages = Ids.union(Ids.union(members.explainedOutages(), quorum.ids(quorum::isLockedOut)),
            members.concerned(Concern.Type.WRONG_ADDRESSES,
            Concern.Type.REFUSED, Concern.Type.STORED_VOTERS, Concern.Type.FOREIGN))
            .stream().flatMap(id -> new AwayAtEnd(members.analysis()).incidents(id).stream()).toList();
        Route route = RoutePlanner.plan(quorum, Target.shownBy(quorum));
        return Assessment.of(lead.urgency(), RootCause.Shared.MEMBERS, IncidentWords.sentence(lead.what())
            + replaced.map(old -> " " + old.topics()).orElse("") + twins.map(both -> " " + both.topicsOfNew()).orElse(""))
            .joining(outages).as(route.recovers() ? Assessment.Role.CAUSE_OF_ALL : Assessment.Role.CAUSE)
            .at(time(members, concerns.get(0))).about(List.copyOf(named)).because(lead.why()).because(further).inShort(gist)
            .blaming(new Blame(lead.cause(), blamed)).needs(actions(members, quorum, route));
    }

    /**
     * For a voter change that was lost. Whether it is still wanted is up to the operator, and whether it is safe to the planner.
     */
    public static Action repeat(Analysis analysis, List<Integer> added, List<Integer> removed) {
        List<Integer> voters = Ids.union(Ids.minus(QuorumSigns.atEnd(analysis).voters(), removed), added);
        return Action.of(Action.Type.ADMINISTER, "If you still want that voter change, run this command. It plans a quorum of "
            + Names.nodes("controller", voters) + ".").about(new Purpose.Repetition(voters)).planningVoters(voters);
    }

    /** Whether voters are away, and nothing else is wrong. Why they are away is then the diagnosis, if the files show it. */
    public static boolean isOnlyAbsence(Members members) {
        return members.concerns().size() == 1 && members.concerns().get(0).type() == Concern.Type.BELOW_STRENGTH
            && members.quorum().orElseThrow().spares().isEmpty();
    }

    private static List<Action> actions(Members members, Quorum quorum, Route route) {
        List<Integer> exchanged = members.withExchangedDisks();
        if (!exchanged.isEmpty()) {
            return List.of(Action.of(Action.Type.HOLD, exchanged, "These machines have each other's disks or settings. With "
                + "Kafka stopped, give each machine its own again, and repeat the audit. Do not edit meta.properties."));
        }
        if (route.obstacle().equals(Optional.of(Route.Obstacle.CUT_OFF))) {
            String who = members.name(quorum.voters(voter -> voter.has(Member.Trait.CUT_OFF)));
            return List.of(Action.of(Action.Type.HOLD, "Change no setting yet: " + who + " is cut off from the other voters. "
                + "Restore that network connection, so that they can elect a leader. Then repeat the audit with new copies."));
        }
        PlannedAddresses addresses = new PlannedAddresses(members.addresses(), Map.of());
        RouteSteps steps = new RouteSteps(members, route, addresses);
        Limits limits = new Limits(members, route);
        Optional<String> instead = steps.flaw(false).map(flaw -> "Change no voter. There is no safe plan, because " + flaw + ".")
            .or(() -> limits.reason().map(reason -> reason + " " + limits.outline()));
        if (instead.isPresent()) {
            Route part = limits.portablePart();
            return Stream.concat(new RouteSteps(members, part, addresses).actions().stream(),
                Stream.of(inPlaceOfRest(route, part, instead.get()))).toList();
        }
        List<Action> actions = new ArrayList<>(steps.actions());
        if (route.recovers()) {
            actions.add(Action.of(Action.Type.HOLD, "Do not start any node that is down, and do not format any node."));
        }
        route.obstacle().ifPresent(obstacle -> actions.add(Action.of(Action.Type.HOLD, "Do not start any node that is down, and "
            + "change no voter. There is no safe plan, because " + ConcernWords.of(obstacle) + ". Stop the controllers, copy the "
            + "log directory and server.properties of each, and run kraft-audit again.").tool("plan", "--stopped")));
        if (!members.concerned(Concern.Type.UNSAVED).isEmpty()) {
            actions.add(Action.of(Action.Type.FOLLOW_UP, "See which changes the quorum lacks, and repeat those that you "
                + "still want.").tool("compare", ""));
        }
        int urgent = (int) actions.stream().map(Action::type)
            .takeWhile(type -> type == Action.Type.SHUT_DOWN || type == Action.Type.SAVE).count();
        boolean hasEmptyTopics = members.rivals().twins().isPresent() || ReplacedCluster.of(members).isPresent();
        if (hasEmptyTopics && !members.analysis().isChosen()) {
            actions.add(urgent, note("If the other quorum was running when you copied it, its topics can have messages by now. "
                + "Copy its nodes again, and repeat the audit before you go on."));
        }
        alternative(members, quorum, route).ifPresent(other -> actions.add(urgent, other));
        if (!route.moves(Kind.CONFIGURE, Kind.DEMOTE, Kind.AUTHORIZE).isEmpty()) {
            Installer.of(members).ifPresent(installer -> actions.add(urgent, note(installer.warning())));
        }
        return actions;
    }

    /** No other diagnosis may start a node that the rest of the route would have prepared first. */
    private static Action inPlaceOfRest(Route route, Route part, String text) {
        List<Integer> unprepared = route.moves().stream().skip(part.moves().size()).filter(move -> move.kind() == Kind.START)
            .flatMap(move -> move.nodes().stream()).toList();
        return Action.of(unprepared.isEmpty() ? Action.Type.CHECK : Action.Type.HOLD, unprepared,
            unprepared.isEmpty() ? text : "Do not start Kafka before its turn. " + text);
    }

    /** The files do not show whether a voter that is away will come back, so the plan takes one way and offers the other. */
    private static Optional<Action> alternative(Members members, Quorum quorum, Route route) {
        List<Integer> wanted = route.target().voters();
        if (route.recovers() || route.obstacle().isPresent()) {
            return Optional.empty();
        }
        if (!wanted.equals(quorum.voters()) && !wanted.equals(quorum.committed())) {
            RouteSummary summary = new RouteSummary(members, route);
            String cost = summary.restartsAny() ? " " + summary.restarts() + " " + summary.outages() : "";
            return Optional.of(note("Decide which voters you want. For " + English.and(wanted) + ", go to the next step." + cost
                + " To keep " + English.and(quorum.voters()) + ", follow this command's plan instead.")
                    .planningVoters(quorum.voters()));
        }
        List<Integer> away = quorum.voters(voter -> voter.isAway() && quorum.phase() == Phase.LED);
        List<Integer> spares = Ids.minus(quorum.spares(), wanted).stream().limit(away.size()).toList();
        if (spares.isEmpty()) {
            return Optional.empty();
        }
        List<Integer> replaced = away.subList(0, spares.size());
        return Optional.of(note("Decide which voters you want. To bring " + members.name(replaced) + " back, go to the next "
            + "step. To let " + members.name(spares) + " take over, follow this command's plan instead.")
                .planningVoters(Ids.union(Ids.minus(wanted, replaced), spares)));
    }

    private static Action note(String text) {
        return Action.of(Action.Type.CHECK, text).about(new Purpose.Membership(Action.Type.CHECK, Optional.empty()));
    }
}
