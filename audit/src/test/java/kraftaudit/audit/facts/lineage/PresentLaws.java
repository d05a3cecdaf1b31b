package kraftaudit.audit.facts.lineage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.print.English;
import tools.jackson.databind.JsonNode;

/** The laws about the present. Each method adds its violations to a list. */
final class PresentLaws {
    private static final Set<String> SUCCESSIONS = Set.of("RESTORE", "WIPE", "RESTORE_OR_WIPE");

    final List<String> violations = new ArrayList<>();

    void require(boolean holds, String law, Object found) {
        if (!holds) {
            violations.add(law + ": " + found);
        }
    }

    /** Law 1: all views name the same present and the same breaks. */
    void viewsAgree(Views views) throws Exception {
        Optional<List<Integer>> described = views.described();
        require(described.isEmpty() || described.equals(views.voters()), "law 1",
            "describe has " + described + ", voters " + views.voters() + " for " + views);
        List<JsonNode> breaks = views.breaks().stream().filter(one -> SUCCESSIONS.contains(one.path("kind").asString())).toList();
        List<String> times = breaks.stream().map(one -> one.path("time").asString("")).sorted().toList();
        List<String> incidents = views.csv("incidents").stream().filter(row -> SUCCESSIONS.contains(row.get("kind")))
            .map(row -> row.get("from")).sorted().toList();
        require(times.equals(incidents), "law 1", "incidents has " + incidents + ", voters " + times + " for " + views);
        for (JsonNode event : breaks) {
            String summary = English.sentences(List.of(event.path("summary").asString())) + ".";
            require(views.csv("timeline").stream().anyMatch(row -> summary.equals(row.get("label") + ".")), "law 1",
                "the timeline lacks " + summary + " for " + views);
            require(views.json("check").findValues("history").stream().flatMap(JsonNode::valueStream)
                .anyMatch(row -> summary.equalsIgnoreCase(row.path("change").asString() + ".")), "law 1",
                "check lacks " + summary + " for " + views);
            require(views.json("audit").path("diagnoses").valueStream().anyMatch(one -> one.path("summary").asString()
                .equals(summary) || one.path("urgency").asString().equals("ACT_NOW") || one.toString().contains("\"R03\"")),
                "law 1", "audit lacks " + summary + " for " + views);
        }
    }

    /** Law 2: an earlier copy does not change the present. It can only leave it open, by showing a break of unknown order. */
    void earlierCopiesKeepThePresent(Views later, Views both) throws Exception {
        boolean mayBeOpen = both.breaks().stream()
            .anyMatch(one -> !one.path("certain").asBoolean() || !SUCCESSIONS.contains(one.path("kind").asString()));
        require(later.voters().isEmpty() || both.voters().equals(later.voters()) || both.voters().isEmpty() && mayBeOpen, "law 2",
            "the voters " + later.voters() + " become " + both.voters() + " for " + both);
        require(later.leader().isEmpty() || both.leader().equals(later.leader()) || both.leader().isEmpty() && mayBeOpen, "law 2",
            "the leader " + later.leader() + " becomes " + both.leader() + " for " + both);
    }

    /** Law 3: a collected folder never hides a danger to messages. */
    void dangersStay(Views disks, Views withCollected) throws Exception {
        require(withCollected.endangered().containsAll(disks.endangered()), "law 3",
            disks.endangered() + " become " + withCollected.endangered() + " for " + withCollected);
    }

    /** Law 4: no period or gap ends before it begins. */
    void timeRunsForward(Views views) throws Exception {
        for (String command : List.of("check", "voters --table")) {
            requireOrder(views.json(command), command + " " + views);
        }
    }

    private void requireOrder(JsonNode node, String where) {
        if (node.path("from").isString() && node.path("until").isString()) {
            require(node.get("from").asString().compareTo(node.get("until").asString()) <= 0, "law 4",
                node.get("from") + " to " + node.get("until") + " in " + where);
        }
        node.forEach(child -> requireOrder(child, where));
    }

    /** No view contradicts what the quorum itself answered. */
    void matches(List<Integer> voters, int leader, Views views) throws Exception {
        boolean areRight = views.voters().orElse(voters).equals(voters) && views.described().orElse(voters).equals(voters);
        require(areRight || views.endsWithOpenChange(), "truth",
            "the voters are " + voters + ", not " + views.voters() + " or " + views.described() + ", for " + views);
        require(views.leader().orElse(leader) == leader, "truth",
            "the leader is " + leader + ", not " + views.leader() + ", for " + views);
    }
}
