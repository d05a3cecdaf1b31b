package kraftaudit.replay.quorum.timing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.replay.Branch;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.quorum.sightings.NodeReplay;
import kraftaudit.replay.quorum.sightings.Sighting;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.NodeLog.RaftLine;

/**
 * What the text log of one node says about a branch, with its times converted to the leader's clock.
 *
 * <p>A node cannot log a record before it is written. So if even its promptest line is late, either its clock is ahead or the
 * node is slow, and both readings are kept. If a line is clearly early, its clock is behind by an unknown amount, and it dates
 * nothing.
 */
final class Witness {
    /** Clocks drift and are set, so only lines this near are compared. A node logs a snapshot every hour. */
    static final long NEAR_MS = Duration.ofHours(2).toMillis();
    /** A busy node can log a record this late, so smaller differences between clocks do not show. */
    static final long TOLERANCE_MS = 2000;

    private final int node;
    private final RecordTimes records;
    private final List<RaftLine> lines;
    private final NextFetches nextFetches;
    /** By the offset of the record, each in the order of time. */
    private final Map<Long, List<Sighting>> sightings;
    private final List<HighWatermarkLine> highWatermarks = new ArrayList<>();
    private final Map<Integer, Long> highest = new HashMap<>();
    /** The lines that follow a record of an epoch, and so show how this node's clock compares with that leader's. */
    private final Map<Integer, List<RaftLine>> echoes = new HashMap<>();

    private record HighWatermarkLine(long highWatermark, int epoch, RaftLine line) {
    }

    /**
     * When a node got a voters record.
     *
     * @param epoch   of the leader that sent it; -1 if the node read it at a start
     * @param isFirst whether the text log shows that the node did not have it before
     * @param next    whether it is seen to fetch again
     */
    record Arrival(int node, long earliest, long latest, int epoch, boolean isFirst, NextFetch next, LogLine line) {
    }

    /** @param lines in their order, and only those that are about this log */
    Witness(int node, List<RaftLine> lines, Branch branch, RecordTimes records, NextFetches nextFetches) {
        this.nextFetches = nextFetches;
        this.node = node;
        this.lines = lines;
        this.records = records;
        List<Sighting> all = new NodeReplay(lines).sightings().stream().filter(one -> one.truncated().isEmpty())
            .sorted(Comparator.comparing(one -> one.line().time())).toList();
        sightings = all.stream().collect(Collectors.groupingBy(one -> one.record().offset()));
        long waitedAt = -1;
        int current = -1;
        Set<RaftLine> ofLaterLeader = new HashSet<>();
        for (RaftLine line : lines.stream().filter(Witness::isDated).toList()) {
            switch (line.message()) {
                case RaftMessage.Committed commit -> {
                    highWatermarks.add(new HighWatermarkLine(commit.endOffset(), commit.epoch(), line));
                    addEcho(commit.epoch(), line);
                    if (commit.epoch() < current) {
                        ofLaterLeader.add(line);
                    }
                }
                case RaftMessage.Entered entered -> {
                    current = entered.epoch();
                    if (!entered.leads()) {
                        addEcho(entered.epoch(), line);
                    }
                }
                case RaftMessage.Left left -> highWatermarks.add(new HighWatermarkLine(left.highWatermark(), left.epoch(), line));
                case RaftMessage.Waits waits -> {
                    if (waits.highWatermark() != waitedAt) {
                        waitedAt = waits.highWatermark();
                        // A leader's high watermark lies within its own epoch.
                        highWatermarks.add(new HighWatermarkLine(waitedAt, branch.held().epochAt(waitedAt - 1).orElse(0), line));
                    }
                }
                case RaftMessage.OfLog _, RaftMessage.Initialized _, RaftMessage.Led _, RaftMessage.Followed _,
                    RaftMessage.Wrote _, RaftMessage.OfFollowers _, RaftMessage.OfController _,
                    RaftMessage.Configured _, RaftMessage.LastLine _, RaftMessage.Break _ -> { }
            }
        }
        all.stream().filter(one -> isDated(one.line())).forEach(one -> addEcho(one.epoch(), one.line()));
        highWatermarks.removeIf(logged -> branch.held().epochAt(logged.highWatermark() - 1).orElse(0) > logged.epoch());
        // A checkpoint only names the epoch of its last record, whoever committed that.
        highWatermarks.stream().filter(logged -> !ofLaterLeader.contains(logged.line()))
            .forEach(logged -> highest.merge(logged.epoch(), logged.highWatermark(), Math::max));
    }

    private void addEcho(int epoch, RaftLine line) {
        echoes.computeIfAbsent(epoch, first -> new ArrayList<>()).add(line);
    }

    int node() {
        return node;
    }

    List<RaftLine> lines() {
        return lines;
    }

    /** The highest high watermark that it logged for the leader of an epoch. */
    long highestIn(int epoch) {
        return highest.getOrDefault(epoch, 0L);
    }

    /**
     * The high watermarks that it logged, as far as its clock can date them.
     *
     * @param led whether this node led an epoch, and so has the clock that counts
     */
    Stream<Commit> commits(IntPredicate led) {
        return highWatermarks.stream().flatMap(logged -> commit(logged, led.test(logged.epoch())).stream());
    }

    /** The lines with which it stopped leading. */
    Stream<RaftLine> resignations() {
        return lines.stream()
            .filter(line -> !line.mayBeForged() && line.message() instanceof RaftMessage.Left left && left.led());
    }

    /** Its high watermark when it left an epoch, if it did so by a time. */
    long lastIn(int epoch, long by, boolean isLeader) {
        return highWatermarks.stream()
            .filter(logged -> logged.epoch() == epoch && logged.line().message() instanceof RaftMessage.Left)
            .filter(logged -> isLeader ? logged.line().time().millis() <= by
                : commit(logged, false).filter(commit -> commit.time() <= by).isPresent())
            .mapToLong(HighWatermarkLine::highWatermark).max().orElse(0);
    }

    private Optional<Commit> commit(HighWatermarkLine logged, boolean isLeader) {
        long time = latest(logged.line());
        OptionalLong written = records.at(logged.highWatermark() - 1);
        long lag = Math.min(time - written.orElse(time), lag(logged.epoch(), time).orElse(0));
        // Without the record, nothing would show that a follower's clock is behind.
        long behind = Math.max(behindByAtMost(lag), isLeader || written.isPresent() ? 0 : Bounds.HIDDEN_SKEW_MS);
        return lag < -TOLERANCE_MS ? Optional.empty()
            : Optional.of(new Commit.Logged(logged.highWatermark(), time + behind, logged.line().line()));
    }

    private static long latest(RaftLine line) {
        return line.time().millis() + line.time().inexact();
    }

    /** A line that precedes its record shows that the clock is behind, and by at least how much. */
    private static long behindByAtMost(long lag) {
        return lag < 0 ? Bounds.HIDDEN_SKEW_MS - lag : 0;
    }

    /** Its first line about a change whose time is known. */
    Optional<Arrival> arrivalOf(WrittenChange change) {
        Optional<Sighting> first = sightings.getOrDefault(change.offset(), List.of()).stream()
            .filter(one -> List.copyOf(one.record().voters().ids()).equals(change.voters())).findFirst();
        return first.filter(one -> isDated(one.line())).flatMap(one -> arrival(one, change.time().orElseThrow()));
    }

    private Optional<Arrival> arrival(Sighting sighting, long written) {
        long time = sighting.line().time().millis();
        long lag = Math.min(latest(sighting.line()) - written, lag(sighting.epoch(), time).orElse(Long.MAX_VALUE));
        boolean isFirst = sighting.epoch() >= 0 && isCompleteBetween(written, time);
        if (lag < -TOLERANCE_MS) {
            return Optional.empty();
        }
        long earliest = time - Math.max(0, lag);
        return Optional.of(new Arrival(node, earliest, latest(sighting.line()) + behindByAtMost(lag), sighting.epoch(), isFirst,
            nextFetches.after(sighting, latest(sighting.line()) - lag), sighting.line().line()));
    }

    /** The lines have a gap wherever their coverage begins, and before each one that is outside of it. */
    private boolean isCompleteBetween(long from, long until) {
        return lines.stream().filter(line -> from <= line.time().millis() && line.time().millis() <= until)
            .noneMatch(line -> line.message() == RaftMessage.Break.GAP || line.message() == RaftMessage.Break.UNREADABLE);
    }

    /** The shortest delay between a record of an epoch and this node's line about it, among the lines near a time. */
    OptionalLong lag(int epoch, long near) {
        return echoes.getOrDefault(epoch, List.of()).stream().filter(line -> Math.abs(line.time().millis() - near) <= NEAR_MS)
            .flatMapToLong(line -> timeOfSubject(line, epoch).stream().map(written -> latest(line) - written))
            .filter(delay -> delay >= -NEAR_MS).min();
    }

    /** Whether any of its lines about a record of an epoch is earlier or later than the tolerance allows. */
    boolean isEverOutOfStep(int epoch) {
        return echoes.getOrDefault(epoch, List.of()).stream().anyMatch(line -> timeOfSubject(line, epoch).stream()
            .anyMatch(written -> Math.abs(latest(line) - written) > TOLERANCE_MS));
    }

    /** Whether its lines show that it kept up with the leader of an epoch, so that a long delay must come from a clock. */
    boolean keptUp(int epoch, boolean mayHaveVoted) {
        return PromptLines.areIn(lines, epoch, mayHaveVoted, echoes.getOrDefault(epoch, List.of()),
            line -> timeOfSubject(line, epoch));
    }

    /** When the record that a line is about was written, if that was in this epoch. */
    private OptionalLong timeOfSubject(RaftLine line, int epoch) {
        return switch (line.message()) {
            case RaftMessage.Committed commit -> records.at(commit.endOffset() - 1, epoch);
            case RaftMessage.Voters voters -> records.at(voters.offset(), epoch);
            case RaftMessage.OfLog _, RaftMessage.OfRole _, RaftMessage.OfWatermark _, RaftMessage.OfFollowers _,
                RaftMessage.OfController _, RaftMessage.Configured _, RaftMessage.LastLine _,
                RaftMessage.Break _ -> records.electionOf(epoch);
        };
    }

    private static boolean isDated(RaftLine line) {
        return !line.mayBeForged() && line.time().utc().isPresent();
    }
}
