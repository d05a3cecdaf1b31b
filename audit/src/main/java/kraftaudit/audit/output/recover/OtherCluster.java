package kraftaudit.audit.output.recover;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.copies.SideTopics;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.remedy.members.Rivals;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.plan.members.Ids;

/**
 * The cluster with another id that nodes of the recovered one were formatted for. A recovery gives it up.
 *
 * @param nodes those that the recovery empties, and then treats as nodes with new disks
 * @param left  its other nodes, if it has no quorum without those
 */
record OtherCluster(String id, List<Integer> nodes, List<Integer> left, List<String> topics) {
    static Optional<OtherCluster> of(Analysis recovered, Request request) throws RecoveryRefused {
        Members members = Members.of(recovered);
        if (!members.isOfOtherCluster()) {
            return Optional.empty();
        }
        Analysis other = members.rivals().kept();
        List<Integer> wanted = Ids.union(Nodes.of(recovered).all(), request.voters().stream().map(WantedVoter::id).toList());
        List<NodeCopy> copies = other.nodes().stream()
            .filter(node -> wanted.contains(node.id()) && !request.gone().contains(node.id())).toList();
        for (NodeCopy copy : copies) {
            if (copy.folders().anyMatch(folder ->
                folder.topicId().flatMap(id -> recovered.end().flatMap(end -> end.topicWithId(id))).isPresent())) {
                throw RecoveryRefused.input("node " + copy.id() + " has another cluster id, but still holds partitions of this "
                    + "cluster; stop it, move its __cluster_metadata-0 aside, put the id " + recovered.cluster().clusterIds()
                            .get(0)
                    + " into each meta.properties, and copy it again");
            }
        }
        if (copies.isEmpty()) {
            return Optional.empty();
        }
        List<Integer> emptied = copies.stream().map(NodeCopy::id).toList();
        List<Integer> left = QuorumSigns.atEnd(other).worksWithout(emptied) ? List.of() : Ids.minus(Rivals.ids(other), wanted);
        return Optional.of(new OtherCluster(other.cluster().clusterIds().get(0), emptied, left, SideTopics.namesIn(other)));
    }

    String warning() {
        return "This plan gives up cluster " + Names.clusterId(id) + " on " + Names.nodes("node", Ids.union(nodes, left))
            + (topics.isEmpty() ? ", which has no topics." : ", and with it " + Names.theTopics(topics) + ".")
            + " Its files on " + Names.nodes("node", nodes) + " are moved to OLD, and going back does not restore them.";
    }
}
