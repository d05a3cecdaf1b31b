package kraftaudit.audit.remedy.members;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.audit.facts.settings.Logins;
import kraftaudit.audit.print.Names;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.plan.members.Member;
import kraftaudit.replay.plan.members.Member.Process;
import kraftaudit.replay.plan.members.Member.Trait;
import kraftaudit.replay.plan.members.Move;
import kraftaudit.replay.plan.members.Move.Kind;
import kraftaudit.replay.plan.members.Quorum;
import kraftaudit.replay.plan.members.Route;

/** What a route takes for granted, as sentences for its first check. */
record Assumptions(Members members, Route route) {
    /** @param check the move that compares the live quorum with the copies */
    String ofVoters(Move check) {
        Quorum quorum = check.before();
        List<Integer> unchecked = Ids.minus(quorum.voters(), check.nodes());
        List<Integer> failed = Ids.those(unchecked, id -> quorum.member(id).isAway());
        List<Integer> unseen = Ids.those(unchecked, id -> quorum.member(id).process() == Process.UNKNOWN);
        String text = "";
        if (!failed.isEmpty()) {
            text += " Also check that " + members.name(quorum, failed) + Names.verb(failed.size(), "is", "are")
                + " no longer fetching.";
        }
        text += " If any of this is not true, stop here, and run kraft-audit again with new copies and with --stopped=IDS for "
            + "any node that is down.";
        if (!unseen.isEmpty()) {
            text += " The steps do not rely on " + members.name(quorum, unseen) + ", whose state the files do not show.";
        }
        return text;
    }

    /** Those about settings and disks that the files do not show. */
    List<String> ofNodes() {
        List<String> sentences = new ArrayList<>();
        Quorum first = route.moves().get(0).before();
        List<Integer> mayRejoin = route.moves(Kind.REMOVE).stream().map(Move::member)
            .filter(voter -> !voter.isAway() && members.mayHideAutoJoin(voter.id())).map(Member::id).sorted().toList();
        if (!mayRejoin.isEmpty()) {
            sentences.add("Check that " + MemberFacts.AUTO_JOIN + " is off on " + members.name(first, mayRejoin)
                + ", because it would undo the removal. If it is on, stop here and run kraft-audit again with that "
                + "server.properties.");
        }
        List<Integer> blank = route.moves(Kind.REMOVE).stream().map(move -> move.member().id())
            .filter(id -> members.machines().of(id).filter(Machine::isBlank).isPresent()).sorted().toList();
        if (!blank.isEmpty()) {
            sentences.add("Check that the metadata disk of " + members.name(first, blank) + " is really new. If the old one is "
                + "just not mounted, mount it and repeat the audit.");
        }
        List<Integer> newcomers = first.ids(member -> member.has(Trait.NEW_MACHINE) && !member.has(Trait.UNAUTHORIZED));
        if (!newcomers.isEmpty() && !route.recovers() && new Credentials(members).mayRefuse()) {
            sentences.add("If the controllers have an authorizer, check that each started with super.users that include the "
                + "principal of " + members.name(first, newcomers) + ". If not, stop here. Adding it takes a rolling restart of "
                + "the controllers.");
        }
        boolean growsFromOne = first.voters().size() == 1 && route.target().voters().size() > 1;
        if (growsFromOne && new Credentials(members).mayHideScram()) {
            sentences.add("Check that " + Logins.MECHANISM + " is not SCRAM. If it is, stop here: several voters cannot elect a "
                + "leader with it after a full restart.");
        }
        return sentences;
    }
}
