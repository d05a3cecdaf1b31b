package kraftaudit.audit.moment;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.audit.moment.TimedQuorum.Controller;
import kraftaudit.audit.moment.TimedQuorum.Entry;
import kraftaudit.written.Batches;
import kraftaudit.written.Control;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.NodeFiles;
import kraftaudit.written.WrittenLog;
import kraftaudit.written.WrittenVoter;

/** Two minutes of random voter changes and faults in a {@link TimedQuorum}, and the files that they leave. */
final class TimedHistory {
    private static final int LENGTH_MS = 120_000;
    /** The longest time from a follower's line to the leader's receipt of its next fetch that an answer allows for. */
    private static final int REPORT_MS = 500;

    final TimedQuorum quorum;
    /** When a fault hit a node that had just got an uncommitted change, so that it may never have reported that. */
    final List<Long> interruptedReports = new ArrayList<>();
    private final Random random;
    private final Map<Integer, Long> lastGotChange = new HashMap<>();

    TimedHistory(long seed) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        quorum = new TimedQuorum(List.of(2000, 2000, 4000, 10_000).get(random.nextInt(4)));
        if (random.nextInt(3) == 0) {
            quorum.nodes.get(1).clockError = random.nextBoolean() ? 60_000 : -60_000;
        }
        quorum.nodes.forEach(quorum::start);
        while (quorum.now < WrittenLog.START + LENGTH_MS) {
            List<Integer> before = quorum.nodes.stream().map(Controller::lastVotersOffset).toList();
            quorum.tick();
            quorum.nodes.stream().filter(node -> node.lastVotersOffset() > before.get(node.id - 1))
                .forEach(node -> lastGotChange.put(node.id, quorum.now));
            if (random.nextInt(1500 / TimedQuorum.TICK_MS) == 0) {
                act(quorum.nodes.get(random.nextInt(quorum.nodes.size())));
            }
        }
    }

    private void act(Controller node) {
        int dice = random.nextInt(100);
        if (dice < 35) {
            quorum.leader().ifPresent(leader -> toggle(leader, node.id));
        } else if (dice < 45 && node.isUp) {
            noteFault(node);
            quorum.stop(node, random.nextBoolean());
        } else if (dice < 53) {
            noteFault(node);
            node.isCutOff = true;
        } else if (dice < 60) {
            noteFault(node);
            node.delay = TimedQuorum.TICK_MS * (1 + random.nextInt(20));
        } else {
            quorum.nodes.stream().filter(down -> !down.isUp && random.nextBoolean()).forEach(quorum::start);
            quorum.nodes.forEach(any -> any.isCutOff &= random.nextBoolean());
        }
    }

    private void noteFault(Controller node) {
        boolean isReporting = lastGotChange.entrySet().stream().filter(got -> node.leads() || got.getKey() == node.id)
            .anyMatch(got -> quorum.now - got.getValue() <= REPORT_MS);
        if (isReporting) {
            interruptedReports.add(quorum.now);
        }
    }

    /** The node with the wrong clock never leads, so it is never left as the only candidate. */
    private void toggle(Controller leader, int id) {
        SortedSet<Integer> voters = new TreeSet<>(leader.voters());
        if (!voters.remove(id)) {
            voters.add(id);
        }
        if (voters.size() > 1) {
            quorum.change(leader, List.copyOf(voters));
        }
    }

    /** @param hasTextLog which nodes have theirs copied */
    WrittenCapture capture(Predicate<Integer> hasTextLog) {
        Map<String, NodeDirectory> copies = new TreeMap<>();
        for (Controller node : quorum.nodes) {
            NodeDirectory directory = new NodeDirectory().segment(0, batches(node.log))
                .identity(WrittenCapture.ID, node.id, WrittenVoter.directory(node.id, 1)).quorumState(node.leader, node.epoch)
                .file("server.properties", NodeFiles.utf8("node.id=" + node.id + "\nprocess.roles=controller\n"
                    + "controller.quorum.fetch.timeout.ms=" + quorum.fetchTimeout));
            copies.put("node" + node.id, hasTextLog.test(node.id) ? node.lines.addTo(directory) : directory);
        }
        return WrittenCapture.of(copies);
    }

    private static byte[][] batches(List<Entry> log) {
        List<byte[]> batches = new ArrayList<>();
        List<Integer> voters = List.of(1, 2, 3);
        for (int offset = 0; offset < log.size(); offset += offset == 0 ? 3 : 1) {
            Entry entry = log.get(offset);
            List<Control> records = new ArrayList<>();
            if (entry.leader() >= 0) {
                records.add(Control.leaderChange(entry.leader(), voters, voters));
            }
            if (offset == 0) {
                records.add(Control.kraftVersion(1));
            }
            if (offset == 0 || !entry.voters().isEmpty()) {
                voters = offset == 0 ? voters : entry.voters();
                records.add(Control.voters(WrittenVoter.of(voters)));
            }
            batches.add(records.isEmpty() ? Batches.data(offset, entry.epoch(), entry.time(), DataValues.noOp())
                : Batches.control(offset, entry.epoch(), entry.time(), records.toArray(Control[]::new)));
        }
        return batches.toArray(byte[][]::new);
    }
}
