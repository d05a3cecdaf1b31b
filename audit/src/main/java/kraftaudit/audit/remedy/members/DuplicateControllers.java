package kraftaudit.audit.remedy.members;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.print.English;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.tools.KafkaTools;
import kraftaudit.replay.plan.members.Concern;
import kraftaudit.replay.quorum.evidence.Registrations;
import kraftaudit.replay.quorum.evidence.Registrations.Registration;

/**
 * Two running controllers with the same node id keep overwriting each other's registration. That shows them even without their
 * settings, but it does not show which of them has to go.
 */
public final class DuplicateControllers {
    /** No controller is restarted with another address this often within {@link #WINDOW_MS}. */
    private static final int ADDRESS_CHANGES = 5;
    private static final long WINDOW_MS = 30_000;

    private DuplicateControllers() {
    }

    /** A time in which a controller's registration kept changing, as the offsets of the first and the last such record. */
    public record Episode(int node, long first, long last, boolean isOngoing) {
    }

    /** All of them, also those that have ended. */
    public static List<Episode> episodes(Analysis analysis) {
        List<Episode> episodes = new ArrayList<>();
        for (List<Registration> ofNode : byNode(analysis, Long.MIN_VALUE)) {
            int begin = 0;
            for (int i = 0; i < ofNode.size(); i++) {
                long quietFrom = ofNode.get(i).at().timestamp() + WINDOW_MS;
                if (i + 1 == ofNode.size() || ofNode.get(i + 1).at().timestamp() > quietFrom) {
                    if (alternate(ofNode.subList(begin, i + 1))) {
                        episodes.add(new Episode(ofNode.get(i).node(), ofNode.get(begin).from(), ofNode.get(i).from(),
                            analysis.last().timestamp() <= quietFrom));
                    }
                    begin = i + 1;
                }
            }
        }
        return episodes;
    }

    private static Collection<List<Registration>> byNode(Analysis analysis, long since) {
        return Registrations.of(analysis.quorum()).all().stream()
            .filter(one -> one.controller() && one.logged() && one.at().timestamp() >= since)
            .collect(Collectors.groupingBy(Registration::node, TreeMap::new, Collectors.toList())).values();
    }

    /** Empty if the model of the members has found them, because it then has the steps. */
    public static Optional<Assessment> of(Members members) {
        Analysis analysis = members.analysis();
        if (members.quorum().isEmpty() || !members.concerned(Concern.Type.TWIN).isEmpty()) {
            return Optional.empty();
        }
        return byNode(analysis, analysis.last().timestamp() - WINDOW_MS).stream()
            .filter(DuplicateControllers::alternate).findFirst().map(DuplicateControllers::assess);
    }

    private static boolean alternate(List<Registration> ofNode) {
        return IntStream.range(1, ofNode.size()).filter(i -> !ofNode.get(i).endpoints().equals(ofNode.get(i - 1).endpoints()))
            .count() >= ADDRESS_CHANGES;
    }

    private static Assessment assess(List<Registration> ofNode) {
        Registration first = ofNode.get(0);
        List<String> addresses = ofNode.stream().flatMap(one -> one.endpoints().stream().limit(1)).map(KafkaTools::hostAndPort)
            .distinct().sorted().toList();
        return Assessment.of(Urgency.ACT_NOW, DuplicateControllers.class, "Several machines have acted as controller "
            + first.node() + ".")
            .as(Assessment.Role.CAUSE_OF_ALL).about(List.of(first.node())).at(first.at().timestamp())
            .shownBy(List.of(Locator.of(Where.of(first)).text()))
            .because("Its registration keeps changing between " + English.and(addresses) + ".")
            .needs(Action.of(Action.Type.HOLD, "Do not start or restart any node. Repeat the audit with the log directory and "
            + "server.properties of each of these machines, to learn which one to stop."));
    }
}
