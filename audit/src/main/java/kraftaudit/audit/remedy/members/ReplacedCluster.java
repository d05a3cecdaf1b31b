package kraftaudit.audit.remedy.members;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.copies.Recovering;
import kraftaudit.audit.facts.copies.SideTopics;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.plan.members.Ids;

/**
 * Controllers that have lost their disks often get a new cluster id. The nodes that they refuse then hold the data, and the new
 * quorum is the mistake.
 *
 * @param members of the new quorum
 * @param old     the history with the other id
 */
public record ReplacedCluster(Members members, Analysis old) {
    public static Optional<ReplacedCluster> of(Members members) {
        return members.rivals().perhapsReplaced().map(old -> new ReplacedCluster(members, old));
    }

    /** A sentence on the topics that the quorum lacks. */
    public String topics() {
        boolean hasNamesakes = !Collections.disjoint(SideTopics.namesIn(old), Set.copyOf(SideTopics.namesIn(members.analysis())));
        String messages = members.rivals().isNewer(old) ? "its own messages in " : "the old messages of ";
        return "Only cluster " + id(old) + ", on " + Names.nodes("node", Rivals.ids(old)) + ", has "
            + (hasNamesakes ? messages : "") + Names.theTopics(SideTopics.namesIn(old)) + ".";
    }

    /** The diagnosis if a plan keeps the old cluster. Its plan formats none of that cluster's nodes. */
    public Assessment broughtBack() {
        List<Integer> holders = Rivals.ids(old);
        Optional<String> ownCopy = members.analysis().cluster().copies().stream().map(copy -> copy.id().name()).findFirst();
        List<Integer> anew = Rivals.ids(members.analysis());
        List<String> own = SideTopics.namesIn(members.analysis());
        List<Integer> elsewhere = Ids.minus(QuorumSigns.atEnd(old).voters(), Ids.union(anew, holders));
        String refused = Names.nodes("node", holders);
        return Assessment.of(Urgency.DOWN, RootCause.Shared.MEMBERS, IncidentWords.sentence(refused + " cannot join, because "
            + members.name(anew) + Names.verb(anew.size(), "was", "were") + " formatted for a new cluster") + " " + topics())
            .as(Assessment.Role.CAUSE_OF_ALL).about(holders).blaming(new Blame(CauseKind.SETTING, anew))
            .because("The new cluster has the id " + id(members.analysis()) + ", and "
                + (own.isEmpty() ? "no topics." : "only " + Names.theTopics(own) + " of its own, which a recovery gives up."))
            .needs(Action.of(Action.Type.HOLD, "Do not format or empty " + refused + ", and do not edit any cluster id."))
            .needs(elsewhere.isEmpty() ? List.of() : List.of(Action.of(Action.Type.CHECK, "Look for "
                + Names.controllers(elsewhere) + " of cluster " + id(old) + ". If that quorum still exists, point " + refused
                + " at it again, and stop here.")))
            .needs(Action.of(Action.Type.RECOVER_QUORUM, "Recover cluster " + id(old) + ". This command changes nothing, and "
                + "prints the plan.").about(recovery()).tool("recover", recovery().options() + " --plan"))
            .needs(ownCopy.filter(_ -> !old.isChosen()).map(copy -> Action.of(Action.Type.FOLLOW_UP, "Only if you want to give "
                + "up " + Names.theTopics(SideTopics.namesIn(old)) + ", follow this command's plan instead of the recovery.")
                .tool("plan", "--from=" + Quote.shell(copy))));
    }

    /** The recovery that gives the old cluster the voters of the new one. */
    private Purpose.ChosenRecovery recovery() {
        String voters = members.addresses().asVoters(members.quorum().orElseThrow().voters(), Members.of(old).addresses());
        return new Purpose.ChosenRecovery(voters, Optional.of(Recovering.recovery(old, Set.of()).recommended().orElseThrow()));
    }

    private static String id(Analysis history) {
        return Names.clusterId(history.cluster().clusterIds().get(0));
    }
}
