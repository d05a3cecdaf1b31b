package kraftaudit.audit.diagnosis;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import kraftaudit.audit.advice.Assessment;
import kraftaudit.audit.analysis.Urgency;

/** Chooses the sentences below a headline. Each trouble in a diagnosis gets a sentence before any gets its details. */
final class Reasons {
    /** More sentences would only be read past. */
    private static final int MOST = 6;
    /** How many sentences explain the headline, however many other troubles there are. */
    private static final int OF_LEAD = 2;

    private Reasons() {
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
