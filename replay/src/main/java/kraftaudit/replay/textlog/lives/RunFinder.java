package kraftaudit.replay.textlog.lives;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import kraftaudit.reader.text.Stamp;

/**
 * Decides to which run each line of one writer belongs. Usually that is the run of the last start. But nodes on one machine can
 * share a file, and neither a start line nor a fatal error says which node wrote it.
 */
final class RunFinder {
    /** For this long after the lines of two nodes alternated, a line without a node id could be of either. */
    private static final long SHARED_FOR = 60_000;
    /** A process names its node within this time after its first line. */
    private static final long NAMED_WITHIN = 300_000;
    private static final int MOST_NODES = 1000;

    private final Map<Integer, Run> byNode = new HashMap<>();
    /** Starts that have not named their node yet, the latest first. */
    private final Deque<Run> unnamed = new ArrayDeque<>();
    private Run current;
    private Run ambiguous;
    private long alternated = Long.MIN_VALUE / 2;
    /** The time of the writer's latest line that had one. */
    Stamp latest = Stamp.NONE;
    final ClientText clientText = new ClientText();
    final LoadedWatermarks watermarks = new LoadedWatermarks();
    final CutTails tails = new CutTails();

    /** A process begins. */
    Run start(Supplier<Run> fresh) {
        if (current != null) {
            current.compact();
        }
        current = fresh.get();
        current.hasStart = true;
        unnamed.removeIf(run -> Math.abs(current.first.written() - run.first.written()) > NAMED_WITHIN);
        if (unnamed.size() == MOST_NODES) {
            unnamed.removeLast();
        }
        unnamed.push(current);
        return current;
    }

    /** The run has failed, so no later line can name its node. */
    void failed(Run run) {
        unnamed.remove(run);
    }

    /** The same node continues in another cluster. */
    Run replace(Run run, Supplier<Run> fresh) {
        current = fresh.get();
        current.node = run.node;
        byNode.replace(run.node, current);
        return current;
    }

    Run withoutNode(Supplier<Run> fresh) {
        if (Math.abs(latest.written() - alternated) <= SHARED_FOR && unnamed.isEmpty()) {
            if (ambiguous == null) {
                ambiguous = fresh.get();
                ambiguous.ambiguous = true;
            }
            return ambiguous;
        }
        if (current == null) {
            current = fresh.get();
        }
        return current;
    }

    /** A signal cannot be for a process that has already failed. */
    Run signalled(Supplier<Run> fresh) {
        List<Run> alive = byNode.values().stream().filter(run -> run.fatalBursts == 0).toList();
        return unnamed.isEmpty() && alive.size() == 1 && latest.written() - alternated <= SHARED_FOR ? alive.get(0)
                : withoutNode(fresh);
    }

    /** @param startup the id of the line if a process writes it once, when it starts; otherwise null */
    Run withNode(int node, String startup, Supplier<Run> fresh) {
        if (current != null && current.node == node && (startup == null || unnamed.isEmpty())) {
            return current;
        }
        Run known = byNode.get(node);
        boolean isNewProcess = known == null || startup != null && (!known.hasStart || known.has(startup));
        if (!isNewProcess || known != null && unnamed.isEmpty()) {
            if (current.node != Context.NO_NODE && current != known) {
                alternated = latest.written();
            }
            current = unnamed.isEmpty() ? known : current;
            return known;
        }
        if (known == null && byNode.size() == MOST_NODES) {
            return withoutNode(fresh);
        }
        if (!unnamed.isEmpty()) {
            current = unnamed.pop();
        } else if (current == null || current.node != Context.NO_NODE || current.hasStart) {
            current = fresh.get();
        }
        current.node = node;
        byNode.put(node, current);
        return current;
    }
}
