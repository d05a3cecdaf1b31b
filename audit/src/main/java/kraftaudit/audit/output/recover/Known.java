package kraftaudit.audit.output.recover;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import kraftaudit.audit.output.recover.RecoveryPlan.NewVoter;
import kraftaudit.audit.output.recover.RecoveryPlan.Node;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.quorum.evidence.Registrations.Registration;
import kraftaudit.replay.quorum.evidence.Registry;

/**
 * The nodes that a copy knows.
 *
 * @param brokers     ids of the registered brokers
 * @param controllers the registered controllers with their addresses
 * @param voters      the last voters of the log, or the node ids of a static quorum without addresses
 */
record Known(TreeSet<Integer> brokers, SortedMap<Integer, List<Endpoint>> controllers, List<Voter> voters) {
    static Known of(CopyHistory copy, long end, CaptureHistory cluster) {
        Known known = new Known(new TreeSet<>(), new TreeMap<>(), voters(copy, end, cluster));
        for (Registration node : Registry.of(copy).advance(Long.MAX_VALUE).registrations()) {
            if (node.current() && node.controller()) {
                known.controllers.put(node.node(), node.endpoints());
            } else if (node.current()) {
                known.brokers.add(node.node());
            }
        }
        return known;
    }

    private static List<Voter> voters(CopyHistory copy, long end, CaptureHistory cluster) {
        VoterSet last = copy.state().voters().at(end - 1).value().orElse(new VoterSet(List.of()));
        return !last.voters().isEmpty() ? last.voters() : cluster.main().flatMap(Branch::lastVoters)
            .map(VoterSet::voters).orElse(List.of());
    }

    /**
     * Every node that is not among the new voters.
     *
     * @param end          exclusive end of the kept part of the log
     * @param votersOffset where the new voters are written
     * @param elsewhere    the nodes that any history or their partition folders show to be brokers
     */
    List<Node> others(List<NewVoter> chosen, List<CopyHistory> all, long end, long votersOffset, List<Integer> elsewhere) {
        TreeSet<Integer> ids = new TreeSet<>(brokers);
        ids.addAll(controllers.keySet());
        voters.forEach(voter -> ids.add(voter.id()));
        all.forEach(copy -> copy.id().nodeId().ifPresent(ids::add));
        chosen.forEach(voter -> ids.remove(voter.voter().id()));
        List<Node> nodes = new ArrayList<>();
        for (int id : ids) {
            List<CopyHistory> copies = all.stream().filter(copy -> copy.id().nodeId().orElse(-1) == id).toList();
            boolean ahead = copies.stream().anyMatch(copy -> copy.endOffset() > votersOffset
                || copy.checkpoints().stream().anyMatch(checkpoint -> checkpoint.id().endOffset() > end));
            boolean voted = controllers.containsKey(id) || voters.stream().anyMatch(voter -> voter.id() == id);
            nodes.add(new Node(id, brokers.contains(id) || !voted && elsewhere.contains(id), voted, !copies.isEmpty(), ahead));
        }
        return nodes;
    }
}
