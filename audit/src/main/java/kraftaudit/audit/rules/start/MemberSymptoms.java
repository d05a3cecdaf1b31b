package kraftaudit.audit.rules.start;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.remedy.members.Addresses;
import kraftaudit.audit.remedy.members.ConcernWords;
import kraftaudit.audit.remedy.members.LastLines;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.rules.MemberFault;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.replay.account.nodes.Meaning;
import kraftaudit.replay.plan.members.Concern;
import kraftaudit.replay.plan.members.Member;
import kraftaudit.replay.plan.members.Member.Disk;
import kraftaudit.replay.plan.members.Member.Log;
import kraftaudit.replay.plan.members.Quorum;
import kraftaudit.replay.plan.members.Quorum.Phase;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.NodeLog;

/** Tells which other findings only show what the diagnosis of the members says. They stand under it, and give no advice. */
public final class MemberSymptoms {
    private static final Set<String> LOGGED = Set.of("NO_VOTERS", "WRONG_VOTERS", "WRONG_NODE_ID", "BROKER_WITH_VOTER_ID",
        "VOTER_LOST_DATA", "METADATA_DIVERGED", "FORGOTTEN_LEADERSHIP", "LEADS_WITHOUT_VOTERS", "NO_CONTROLLERS",
        "UNROUTABLE_VOTER");

    private MemberSymptoms() {
    }

    /** @param nodes those that the finding is about */
    public static boolean includes(Members members, RuleId rule, List<Integer> nodes) {
        return rule.meaning().memberFault().filter(fault -> isPresent(members, fault, nodes)).isPresent();
    }

    private static boolean isPresent(Members members, MemberFault fault, List<Integer> nodes) {
        if (MemberAdvice.isOnlyAbsence(members) && fault != MemberFault.ABSENT_VOTER) {
            return false;
        }
        return switch (fault) {
            case ANY_FAULT -> true;
            case FAULTY_NODE, ABSENT_VOTER -> !nodes.isEmpty() && members.concerned(Concern.Type.values()).containsAll(nodes);
            case SECOND_QUORUM -> !members.rivals().foreign().isEmpty();
            case OTHER_CLUSTER_ID -> members.otherIds().nodes().stream().anyMatch(members::formatsForClusterId);
            case FOREIGN_LEADER -> members.machines().isLedByStranger();
            case DIVERGED_DUPLICATES -> members.machines().onlyTwinsDiverge();
            case LOST_BRANCH -> members.machines().onlyTwinsDiverge() || !members.concerned(Concern.Type.UNSAVED).isEmpty();
            case CLONED_DISK -> !members.concerned(Concern.Type.CLONE, Concern.Type.TWIN).isEmpty();
            case DUPLICATE_NODE -> !Collections.disjoint(members.concerned(Concern.Type.TWIN), nodes);
            case LOST_MAJORITY -> explainsLostLeader(members);
        };
    }

    private static boolean explainsLostLeader(Members members) {
        ConcernWords words = new ConcernWords(members);
        Quorum quorum = members.quorum().orElseThrow();
        return quorum.phase() != Phase.LED && members.concerns().stream().anyMatch(concern ->
            words.of(concern).urgency() != Urgency.AT_RISK && !Collections.disjoint(concern.nodes(),
            quorum.ids(Member::isController)));
    }

    /** Whether a line of a text log follows from the members' state, or is about a voter that the quorum no longer has. */
    public static boolean includes(Members members, NodeLog log, LogEvent event) {
        if (members.quorum().isEmpty()) {
            return false;
        }
        Quorum quorum = members.quorum().get();
        boolean isAboutPeer = Meaning.Trait.ABOUT_PEER.isIn(event);
        Optional<Integer> peer = LastLines.peer(event).filter(any -> isAboutPeer);
        List<Integer> concerned = members.concerned(Concern.Type.values());
        boolean follows = log.nodeId().stream().anyMatch(quorum.ids(member -> member.log() == Log.CAUGHT_UP)::contains);
        if (follows && peer.filter(id -> isFormerVoter(members, id) || endedWithChange(members, id, event)).isPresent()) {
            return true;
        }
        if (event.is("CLUSTER_ID_REJECTED")) {
            Predicate<Integer> isCorrected = id -> members.formatsForClusterId(id) || members.otherIds().wasEdited(id);
            return members.otherIds().nodes().stream().anyMatch(isCorrected)
                && log.nodeId().stream().allMatch(id -> isCorrected.test(id) || !members.otherIds().includes(id));
        }
        if (event.is("NOT_AUTHORIZED")) {
            return log.nodeId().stream().anyMatch(members.concerned(Concern.Type.UNAUTHORIZED)::contains);
        }
        if (event.is("WRONG_VOTERS") && log.nodeId().stream().anyMatch(id -> !concerned.contains(id) && members.machines()
            .settings(id).isEmpty())) {
            // The plan cannot correct settings that it has not seen.
            return false;
        }
        if (event.is("SECOND_QUORUM")) {
            return !members.concerned(Concern.Type.FOREIGN, Concern.Type.TWIN).isEmpty();
        }
        if (members.isBeingRecovered() || !concerned.isEmpty() && explainsLostLeader(members)) {
            return isAboutPeer || LOGGED.contains(event.kind()) || event.is("ELECTION") || event.is("PRE_VOTE_FAILED");
        }
        // A node only calls its bootstrap servers until it has found the leader.
        boolean hasStopped = event.last().utc().stream()
            .anyMatch(last -> last + Addresses.SETTLES_MS < members.analysis().last().timestamp());
        if (follows && (hasStopped || !concerned.isEmpty()) && event.is("NODE_UNREACHABLE") && peer.isEmpty()) {
            return true;
        }
        if (MemberAdvice.isOnlyAbsence(members)) {
            return peer.filter(quorum.voters(voter -> voter.isAway() && voter.disk() == Disk.NOT_COPIED)::contains).isPresent();
        }
        boolean isOwn = log.nodeId().stream().allMatch(concerned::contains) && !concerned.isEmpty();
        return peer.filter(concerned::contains).isPresent() || isOwn && (isAboutPeer || LOGGED.contains(event.kind()));
    }

    /** Whether the calls to a voter that works stopped failing when the voters record last changed, or earlier. */
    private static boolean endedWithChange(Members members, int peer, LogEvent event) {
        return members.quorum().orElseThrow().working().contains(peer)
            && event.last().utc().stream().anyMatch(last -> last <= members.listings().lastChange() + Addresses.SETTLES_MS);
    }

    private static boolean isFormerVoter(Members members, int peer) {
        return !members.quorum().orElseThrow().voters().contains(peer) && members.listings().hasVoted(peer, Optional.empty())
            && !Nodes.of(members.analysis()).brokers().contains(peer);
    }
}
