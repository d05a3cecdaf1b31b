package kraftaudit.audit.rules.start;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.lineage.SecondLogs;
import kraftaudit.audit.facts.nodes.NodeTable;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.remedy.members.SideChoice;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.plan.members.Member;
import kraftaudit.replay.plan.members.Member.Disk;
import kraftaudit.replay.plan.members.Member.Log;
import kraftaudit.replay.plan.members.Member.Process;
import kraftaudit.replay.plan.members.Member.Trait;
import kraftaudit.replay.plan.members.Quorum;
import kraftaudit.replay.plan.members.Quorum.Phase;

/** What the table of nodes says about the members of the quorum. */
public record MemberRows(Members members) implements NodeTable.Membership {
    public static NodeTable table(Analysis analysis) {
        return new NodeTable(analysis, new MemberRows(Members.of(analysis)));
    }

    @Override
    public boolean isLeaderless() {
        return members.quorum().filter(quorum -> quorum.phase() == Phase.LEADERLESS).isPresent();
    }

    @Override
    public OptionalInt waitingLeader() {
        return members.waitingLeader();
    }

    @Override
    public String missing() {
        return members.quorum().filter(quorum -> !quorum.missing().isEmpty() && !quorum.missing().equals(quorum.voters()))
            .map(quorum -> ", but " + members.name(quorum.missing()) + Names.verb(quorum.missing().size(), "is", "are")
                + " missing")
            .orElse("");
    }

    @Override
    public String strength() {
        if (members.isForeign()) {
            boolean isOpen = SideChoice.ofHistories(members.analysis()).isPresent();
            return isReplaced() ? "replaced by that of the new cluster"
                : "separate from " + (isOpen ? "that of the other side" : "the cluster's own quorum");
        }
        Optional<Quorum> led = members.quorum().filter(quorum -> quorum.phase() == Phase.LED);
        if (led.isEmpty()) {
            return "not known to have a leader";
        }
        Quorum quorum = led.get();
        String all = " of its " + quorum.voters().size() + " voters";
        List<Integer> working = quorum.shownToWork();
        int tolerated = working.size() - Quorum.majorityOf(quorum.voters());
        List<Integer> unseen = Ids.minus(Ids.minus(quorum.voters(), working), quorum.missing());
        if (quorum.toleratedAtBest() <= 0) {
            return quorum.missing().isEmpty() ? "cannot lose any voter" : "cannot lose another voter";
        } else if (tolerated < 0) {
            return "only " + working.size() + all + Names.verb(working.size(), "is", "are") + " shown to work";
        } else if (tolerated == 0) {
            return "cannot lose another voter if " + members.name(unseen) + Names.verb(unseen.size(), "is", "are") + " down";
        }
        String atLeast = unseen.isEmpty() ? "" : "at least ";
        String more = quorum.missing().isEmpty() ? "" : " more";
        return "can lose " + atLeast + tolerated + more + all;
    }

    @Override
    public String note(int id) {
        return members.quorum().flatMap(quorum -> quorum.find(id).filter(Member::isController).map(member -> note(quorum,
            member)))
            .orElse("");
    }

    @Override
    public boolean hasLeft(NodeEnd node) {
        Analysis analysis = members.analysis();
        boolean wasFormatted = isReplaced() && analysis.nodesWithId(node.id()).isEmpty()
            && members.rivals().claimedBy(analysis).contains(node.id());
        return wasFormatted || SecondLogs.hasGoneOver(analysis, node);
    }

    private boolean isReplaced() {
        return members.isOfOtherCluster() && members.rivals().wasReplaced(members.analysis());
    }

    private String note(Quorum quorum, Member member) {
        if (member.disk() == Disk.FOREIGN) {
            return members.machines().followedStranger(member.id()) ? "has records of another quorum"
                : "formatted for another quorum";
        } else if (member.has(Trait.TWIN)) {
            return "on two machines";
        } else if (member.has(Trait.LEADS_WITHOUT_VOTE)) {
            return "the last leader, but not a voter";
        } else if (!quorum.isVoter(member)) {
            return member.log() == Log.CAUGHT_UP ? "observer" : "observer, not caught up";
        } else if (member.process() == Process.SILENT) {
            return members.isStuck(member.id()) ? "" : "not answering";
        }
        return member.hasMoved() ? "not at its address in the voters record" : "";
    }
}
