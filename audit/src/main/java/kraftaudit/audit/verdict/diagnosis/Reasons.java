package kraftaudit.audit.verdict.diagnosis;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.FirstSentences;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.RuleId;

/** Chooses the sentences below a headline. Each trouble in a diagnosis gets a sentence before any gets its details. */
final class Reasons {
    /** More sentences would only be read past. */
    private static final int MOST = 6;
    /** How many sentences explain the headline, however many other troubles there are. */
    private static final int OF_LEAD = 2;

    private Reasons() {
    }

    /** The cause alone, from the first member that states one. */
    static List<String> inShort(List<Group.Member> ranked) {
        Assessment lead = ranked.get(0).assessment();
        Stream<Assessment> others = lead.role() == Assessment.Role.CAUSE ? Stream.empty()
            : ranked.stream().skip(1).map(Group.Member::assessment).filter(part -> part.role() != Assessment.Role.DETAIL);
        return Stream.concat(Stream.of(lead), others).map(part -> part.gist().orElse(part.why())).filter(why -> !why.isEmpty())
            .findFirst().map(why -> FirstSentences.of(FirstSentences.ON_FIRST_SCREEN, why)).orElse(List.of());
    }

    /** A sentence for each further kind of trouble in the diagnosis. The headline names the other nodes with its own kind. */
    static List<String> related(List<Group.Member> ranked) {
        List<Group.Member> told = new ArrayList<>(List.of(ranked.get(0)));
        for (Group.Member member : ranked) {
            if (member.assessment().role() != Assessment.Role.DETAIL && told.stream().noneMatch(member::isLike)
                    && !isOvercome(member, ranked.get(0)) && !isSettled(member, ranked.get(0))) {
                told.add(member);
            }
        }
        return told.stream().map(member -> member.assessment().summary()).distinct().skip(1).limit(MOST).toList();
    }

    /** A rule's doubt about a node adds nothing to what the same rule has found out about it. */
    private static boolean isSettled(Group.Member member, Group.Member lead) {
        return lead.assessment().urgency().isPressing() && member.assessment().urgency() == Urgency.UNCERTAIN
            && member.assessment().nodes().equals(lead.assessment().nodes())
            && member.finding().map(Finding::key).equals(lead.finding().map(Finding::key));
    }

    /** An error after which the same node started well must not read as a part of its present failure. */
    private static boolean isOvercome(Group.Member member, Group.Member lead) {
        return lead.assessment().urgency().isPressing() && member.assessment().urgency() == Urgency.OVER
            && member.assessment().nodes().equals(lead.assessment().nodes())
            && member.finding().filter(finding -> finding.is(RuleId.H10)).isPresent();
    }

    /** @param ranked the first one gives the headline */
    static List<String> of(List<Group.Member> ranked) {
        Assessment lead = ranked.get(0).assessment();
        Set<String> all = new LinkedHashSet<>(lead.why());
        Set<String> essential = new HashSet<>(lead.why().stream().limit(OF_LEAD).toList());
        List<Group.Member> told = new ArrayList<>();
        boolean leftOut = false;
        for (Group.Member member : ranked) {
            Assessment part = member.assessment();
            if (part.role() != Assessment.Role.DETAIL) {
                all.add(part.summary());
                boolean isNew = told.stream().noneMatch(member::isLike);
                if (isNew || isAboutMessages(part)) {
                    all.addAll(part.why());
                } else {
                    leftOut |= !all.containsAll(part.why());
                }
                if (isNew && told.size() <= MOST) {
                    told.add(member);
                    essential.add(part.summary());
                }
            }
        }
        all.remove(lead.summary());
        essential.remove(lead.summary());
        Set<String> chosen = new HashSet<>(essential);
        all.stream().filter(sentence -> !essential.contains(sentence)).limit(Math.max(0, MOST - essential.size()))
            .forEach(chosen::add);
        List<String> why = new ArrayList<>(all.stream().filter(chosen::contains).toList());
        if (leftOut || why.size() < all.size()) {
            why.add("`kraft-audit audit --details` lists all related findings.");
        }
        return why;
    }

    /** Other trouble is explained once, however many nodes have it. These details list each node's own offsets. */
    private static boolean isAboutMessages(Assessment part) {
        return part.urgency() == Urgency.ACT_NOW || part.urgency() == Urgency.LOST;
    }
}
