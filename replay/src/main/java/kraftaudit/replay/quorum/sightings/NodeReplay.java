package kraftaudit.replay.quorum.sightings;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.NodeLog.RaftLine;

/** Follows the voters of one node through its text log, as Kafka's VoterSetHistory did while the node ran. */
public final class NodeReplay {
    /** A node that has followed a leader for this long is taken to have caught up. */
    static final long CATCHING_UP_MS = 60_000;
    /** How long after the line about loading a checkpoint the line with its voters can come. */
    private static final long LOADING_MS = 1000;
    private final List<Sighting> sightings = new ArrayList<>();
    private final List<Abort> aborts = new ArrayList<>();
    private final NavigableMap<Long, VoterSet> held = new TreeMap<>();
    /** The sightings that it has neither seen committed nor truncated, by offset. */
    private final NavigableMap<Long, Sighting> open = new TreeMap<>();
    /** Those that it has truncated. Another leader can still bring them back, until something else is committed. */
    private final NavigableMap<Long, List<Sighting>> truncated = new TreeMap<>();
    private final Set<RaftMessage.Voters> upgrades = new HashSet<>();
    /** The offset of the last kraft.version record that it has read. */
    private long dynamicAt = Long.MIN_VALUE;
    /** Voters at the very beginning of a text log. The line that says that they come from a checkpoint can be cut off. */
    private final Set<RaftLine> perhapsFromCheckpoint = new HashSet<>();
    private final Map<RaftMessage, List<RaftLine>> versionLines;
    private long resumedAt = Long.MIN_VALUE;
    private long checkpointEnd = -1;
    private int epoch = -1;
    private boolean leads;
    private long followsSince;

    /** @param voters those of the leader then, with their offset */
    public record Abort(RaftLine line, RaftMessage.Aborted addition, Optional<Map.Entry<Long, VoterSet>> voters,
        OptionalInt epoch) {
    }

    public NodeReplay(List<RaftLine> lines) {
        versionLines = lines.stream().filter(line -> line.message() instanceof RaftMessage.Dynamic)
            .collect(Collectors.groupingBy(RaftLine::message));
        lines.forEach(this::accept);
        forget();
        sightings.removeIf(one -> perhapsFromCheckpoint.contains(one.line()) && one.truncated().isEmpty());
    }

    public List<Sighting> sightings() {
        return sightings;
    }

    public List<Abort> aborts() {
        return aborts;
    }

    /** The voters records that came together with kraft.version 1. */
    public Set<RaftMessage.Voters> upgrades() {
        return upgrades;
    }

    private void accept(RaftLine line) {
        RaftMessage message = line.message();
        switch (message) {
            case RaftMessage.Voters voters -> read(line, voters);
            case RaftMessage.Dynamic dynamic -> dynamicAt = dynamic.offset();
            case RaftMessage.LoadsCheckpoint checkpoint -> {
                forget();
                checkpointEnd = checkpoint.endOffset();
            }
            case RaftMessage.Truncated truncation -> truncate(line, truncation.endOffset());
            case RaftMessage.Committed commit when !line.mayBeForged() -> commit(line, commit);
            case RaftMessage.Entered entered -> enter(line, entered.epoch(), entered.leads());
            case RaftMessage.Aborted aborted -> {
                aborts.add(new Abort(line, aborted, Optional.ofNullable(held.lastEntry()),
                    leads ? OptionalInt.of(epoch) : OptionalInt.empty()));
            }
            case RaftMessage.Break _ -> {
                resumedAt = message == RaftMessage.Break.GAP ? line.time().written() : Long.MIN_VALUE;
                forget();
                enter(line, -1, false);
            }
            case RaftMessage.FailedAppend _, RaftMessage.Loads _, RaftMessage.Initialized _, RaftMessage.Led _,
                RaftMessage.Followed _, RaftMessage.Wrote _, RaftMessage.Committed _, RaftMessage.Left _, RaftMessage.Waits _,
                RaftMessage.LacksMajority _, RaftMessage.WentBack _, RaftMessage.OfController _, RaftMessage.Configured _,
                RaftMessage.LastLine _ -> { }
        }
    }

    private void enter(RaftLine line, int next, boolean asLeader) {
        epoch = next;
        leads = asLeader;
        followsSince = line.time().written();
    }

    /** A leader only makes a node drop the records of earlier leaders. */
    private void truncate(RaftLine line, long endOffset) {
        int earlierEpoch = epoch < 0 ? Integer.MAX_VALUE : epoch - 1;
        held.tailMap(endOffset).clear();
        drain(open.tailMap(endOffset), dropped -> truncated.computeIfAbsent(endOffset, end -> new ArrayList<>())
            .add(dropped.writtenBy(Math.max(dropped.epoch(), earlierEpoch)).truncatedBy(line, false)));
    }

    private void read(RaftLine line, RaftMessage.Voters voters) {
        if (!held.isEmpty() && held.lastKey() >= voters.offset()) {
            // Lines are missing: only a start makes a node read an offset again.
            forget();
            enter(line, -1, false);
        }
        if (voters.offset() == dynamicAt + 1 && held.isEmpty()) {
            upgrades.add(voters);
        } else if (held.isEmpty() && epoch < 0 && line.time().written() <= resumedAt + LOADING_MS) {
            perhapsFromCheckpoint.add(line);
        }
        if (!isFromCheckpoint(line, voters)) {
            // A node can miss records after a truncation, and Kafka changes one voter at a time.
            Optional<VoterSet> before = Optional.ofNullable(held.lastEntry()).map(Map.Entry::getValue)
                .filter(set -> set.changeTo(voters.voters()).steps() <= 1);
            Sighting.Arrival fetched = line.time().written() - followsSince > CATCHING_UP_MS ? Sighting.Arrival.AT_ONCE
                : Sighting.Arrival.LATER;
            open.put(voters.offset(), new Sighting(line, voters, before, epoch, epoch < 0 ? Integer.MAX_VALUE : epoch,
                leads ? Sighting.Arrival.WRITTEN : fetched, Optional.empty(), Optional.empty(), false));
        }
        held.put(voters.offset(), voters.voters());
    }

    /**
     * Only a checkpoint has the voters and the kraft.version at the same offset. That also shows where a log was rotated in the
     * middle of these lines, which can leave their order in doubt.
     */
    private boolean isFromCheckpoint(RaftLine line, RaftMessage.Voters voters) {
        return voters.offset() == checkpointEnd - 1
            || versionLines.getOrDefault(new RaftMessage.Dynamic(voters.offset()), List.of()).stream()
                .anyMatch(version -> Math.abs(version.time().written() - line.time().written()) <= LOADING_MS);
    }

    /** Only within one file is it certain that no truncation is missing between two lines. */
    private void commit(RaftLine line, RaftMessage.Committed commit) {
        drain(open.headMap(commit.endOffset()),
            kept -> sightings.add(kept.line().line().file().equals(line.line().file()) ? kept.committedBy(line) : kept));
        drain(truncated.headMap(commit.endOffset()), all -> all.forEach(dropped -> sightings.add(
            dropped.truncatedBy(dropped.truncated().orElseThrow(), !dropped.truncated().orElseThrow().mayBeForged()))));
        leads &= commit.epoch() <= epoch;
        epoch = Math.max(epoch, commit.epoch());
    }

    private void forget() {
        held.clear();
        drain(open, sightings::add);
        drain(truncated, sightings::addAll);
    }

    private static <T> void drain(Map<Long, T> from, Consumer<T> to) {
        from.values().forEach(to);
        from.clear();
    }
}
