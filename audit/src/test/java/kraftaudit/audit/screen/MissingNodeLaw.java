package kraftaudit.audit.screen;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.plan.members.Member;
import kraftaudit.replay.plan.members.Quorum;
import tools.jackson.databind.JsonNode;

/**
 * If one node was not copied, the {@link SideLaw} still holds for the messages of all nodes. The first stop leaves each quorum
 * working that the whole capture shows to work, with a broker. No plan for a side takes either away, or empties a node, and only
 * then asks for more files.
 */
record MissingNodeLaw(Screen whole, Screen part) {
    private static final Set<String> STOPS = Set.of("STOP", "SHUT_DOWN", "RESTART");

    List<String> violations() {
        SideLaw sides = new SideLaw(part);
        List<String> found = new ArrayList<>(sides.violations(whole));
        if (stops(whole).noneMatch(this::causesOutage)) {
            stops(part).limit(1).filter(this::causesOutage).forEach(nodes -> found.add("the audit first stops " + nodes));
        }
        for (String choice : sides.choices()) {
            List<JsonNode> steps = sides.run("plan", choice).path("plan").valueStream().toList();
            List<JsonNode> early = steps.stream().takeWhile(step -> !step.toString().contains(Action.COLLECT)).toList();
            if (early.size() < steps.size() && early.stream().anyMatch(this::commits)) {
                found.add("plan " + choice + " asks for files too late");
            }
        }
        return found;
    }

    private static Stream<List<Integer>> stops(Screen screen) {
        return screen.plan().stream().filter(step -> STOPS.contains(step.action())).map(PlanStep::nodes);
    }

    private boolean commits(JsonNode step) {
        return SideLaw.movesAside(step.path("commands").toString()) || STOPS.contains(step.path("action").asString())
            && causesOutage(step.path("nodes").valueStream().map(JsonNode::asInt).toList());
    }

    private boolean causesOutage(List<Integer> stopped) {
        return whole.input().analyses().stream().anyMatch(history -> Members.of(history).quorum()
            .filter(quorum -> needs(history, quorum, stopped)).isPresent());
    }

    private static boolean needs(Analysis history, Quorum quorum, List<Integer> stopped) {
        List<Integer> own = quorum.ids(member -> member.isRunning() && member.disk() == Member.Disk.OWN);
        List<Integer> voters = Ids.common(own, quorum.voters());
        List<Integer> brokers = Ids.common(own, Nodes.of(history).brokers());
        int majority = Quorum.majorityOf(quorum.voters());
        return quorum.phase() == Quorum.Phase.LED && voters.size() >= majority
            && (Ids.minus(voters, stopped).size() < majority || !brokers.isEmpty() && stopped.containsAll(brokers));
    }
}
