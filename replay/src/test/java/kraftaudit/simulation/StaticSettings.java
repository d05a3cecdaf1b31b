package kraftaudit.simulation;

import java.util.List;

/**
 * An operator stops the cluster, changes controller.quorum.voters and starts it again. The new voters all have the leader's log,
 * so nothing is lost. Sometimes only some of them get the new list and lose contact with the others, which splits the quorum.
 */
final class StaticSettings {
    private final Cluster cluster;
    private final Disks disks;

    StaticSettings(Cluster cluster, Disks disks) {
        this.cluster = cluster;
        this.disks = disks;
    }

    void change(Node leader) {
        boolean possible = cluster.nodes.stream().allMatch(node -> node.epoch <= leader.epoch && node.log.kraftVersion() == 0);
        List<Voters.Member> members = cluster.nodes.stream()
            .filter(node -> node.controller && node.epoch == leader.epoch && node.parts.isEmpty())
            .filter(node -> node.log.lineage().equals(leader.log.lineage()) && cluster.chance(75))
            .map(node -> new Voters.Member(node.id, 0, 0)).toList();
        if (!possible || cluster.isSplit() || members.isEmpty() || members.equals(cluster.fixed.members())) {
            return;
        }
        cluster.nodes.stream().filter(node -> node.up).forEach(node -> disks.stop(node, true));
        cluster.network.clear();
        Voters next = new Voters(members, true);
        if (cluster.fixed.majority(member -> !next.hasId(member.id())) && cluster.chance(60)) {
            cluster.count("static quorums split");
            cluster.splitOff = next;
        } else {
            cluster.count(members.size() > cluster.fixed.members().size() ? "static quorums grown" : "static quorums shrunk");
            cluster.fixed = next;
        }
        cluster.tell("static voters " + cluster.fixed + ", split off " + cluster.splitOff);
        for (Node node : cluster.nodes) {
            disks.restart(node);
            // Kafka stores its new list as soon as it starts, still in the old epoch.
            node.stateVoters = cluster.fixedOf(node).ids();
        }
    }
}
