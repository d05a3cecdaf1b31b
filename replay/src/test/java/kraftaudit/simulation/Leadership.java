package kraftaudit.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What a leader keeps in memory during its epoch. */
final class Leadership {
    final int epoch;
    /** L(e): where the log ended when it was elected. */
    final long start;
    /** Fetch offsets by node. */
    final Map<Node, Long> ends = new HashMap<>();
    /** Nodes that have reached the end of the log. */
    final Set<Node> caughtUp = new HashSet<>();
    /** The accumulator: batches waiting to be written to the log. */
    final List<List<? extends Entry>> queue = new ArrayList<>();
    /** The controller thread is between preparing and scheduling a batch, so nothing leaves the accumulator. */
    boolean stalled;
    /** The new voter of an AddVoter request that has passed its checks and waits for that voter's response. */
    Optional<Voters.Member> adding = Optional.empty();
    /** An AddVoter or RemoveVoter request waits for its commit and has not timed out. */
    boolean changePending;
    /** The batch of the last such request. */
    List<? extends Entry> requested = List.of();
    /** The times of the batches that were in the accumulator when a request timed out. */
    final Map<List<? extends Entry>, Long> queuedAt = new IdentityHashMap<>();
    /** The active controller, once it knows that it leads. */
    Optional<Controller> controller = Optional.empty();
    /** Whether the first batch of the epoch is in the log. */
    boolean begun;

    Leadership(int epoch, long start) {
        this.epoch = epoch;
        this.start = start;
    }

    /** Known end of a voter's log, -1 if it has not fetched. */
    long endOf(Voters.Member member, boolean fixed) {
        return ends.entrySet().stream().filter(e -> e.getKey().id == member.id()
            && (fixed || e.getKey().generation == member.generation()))
                .max((a, b) -> Integer.compare(a.getKey().generation, b.getKey().generation)).map(Map.Entry::getValue)
                .orElse(-1L);
    }

    /** The active controller's memory. */
    static final class Controller {
        final State state;
        /** The end of the log as the controller sees it: after its own last data record. */
        long nextOffset;
        /** Responses that wait for a commit, by exclusive end. */
        final List<Waiting> waiting = new ArrayList<>();
        /** The rest of an operation that is written in several batches. */
        final List<Entry> rest = new ArrayList<>();

        Controller(State state, long nextOffset) {
            this.state = state;
            this.nextOffset = nextOffset;
        }
    }

    record Waiting(Node broker, long end, Message answer) {
    }
}
