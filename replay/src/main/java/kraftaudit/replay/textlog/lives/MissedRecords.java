package kraftaudit.replay.textlog.lives;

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
import java.util.stream.Collectors;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.replay.cluster.TextLogs.MissedRecord;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.LogTime;

/**
 * Tests the text logs against the metadata log. If a controller's log covers the time of an election or a voter change that it
 * took part in, and we found no line about it, then we did not understand that log, whatever its form is.
 */
final class MissedRecords {
    /** Among this many entries of a server, some begin with a context such as {@code [RaftManager id=1]}. */
    static final int MANY_ENTRIES = 20;
    /** How far a line can be from its record, including a small difference between the clocks. */
    private static final long SLACK_MS = 5_000;
    private static final long FARTHEST_ZONE_MS = Duration.ofHours(14).toMillis();
    /** The offset of the voters record in a quorum that has always been dynamic. */
    private static final long FIRST_VOTERS = 2;

    private final List<Participation> participations;
    private final Map<String, List<Span>> spans = new HashMap<>();
    private final Map<Integer, Understood> byNode = new HashMap<>();
    /** By file: what the node's other lines show to be missing. */
    private final Map<String, MissedRecord.Kind> holes = new HashMap<>();

    /** The time in UTC that one file covers for one node. The node is unknown if no line names it. */
    private record Span(Run firstRun, long from, long until, long highWatermark) {
        boolean covers(Participation part) {
            boolean isOfNode = firstRun.node == part.node() || firstRun.node == Context.NO_NODE;
            // A follower logs a record only when it has fetched it, which can be much later.
            boolean hasReached = part.kind() != Participation.Kind.FETCHED_VOTERS || part.number() < highWatermark;
            return isOfNode && part.isInClusterOf(firstRun) && hasReached && from <= part.time() && part.time() <= until;
        }
    }

    /** What was found in any file of one node. The Raft client can have a file of its own. */
    private static final class Understood {
        private final Set<Long> epochs = new HashSet<>();
        private final Set<Long> voterOffsets = new HashSet<>();
        private long lastTransition = Long.MIN_VALUE;
        private long truncatedTo = Long.MAX_VALUE;

        void add(Run run, NodeClock clock) {
            run.raft.messages().forEach(message -> {
                switch (message) {
                    case RaftMessage.Entered entered -> epochs.add((long) entered.epoch());
                    case RaftMessage.Voters voters -> voterOffsets.add(voters.offset());
                    case RaftMessage.Truncated truncation -> truncatedTo = Math.min(truncatedTo, truncation.endOffset());
                    case RaftMessage.Dynamic _, RaftMessage.LoadsCheckpoint _, RaftMessage.FailedAppend _, RaftMessage.Loads _,
                        RaftMessage.Initialized _, RaftMessage.Led _, RaftMessage.Followed _, RaftMessage.Wrote _,
                        RaftMessage.OfWatermark _, RaftMessage.OfFollowers _, RaftMessage.OfController _,
                        RaftMessage.Configured _, RaftMessage.LastLine _, RaftMessage.Break _ -> { }
                }
            });
            if (run.lastTransition != null) {
                lastTransition = Math.max(lastTransition, clock.time(run, run.lastTransition).utc().orElse(Long.MAX_VALUE));
            }
        }

        boolean shows(Participation part) {
            return switch (part.kind()) {
                case WON_ELECTION -> epochs.contains(part.number());
                // A voter that was down joins a later epoch, and one that dies after its vote joins none.
                case JOINED_EPOCH -> lastTransition >= part.time() - SLACK_MS || epochs.contains(part.number());
                // Kafka does not read a voters record at an offset that it has truncated.
                case WROTE_VOTERS, FETCHED_VOTERS -> voterOffsets.contains(part.number())
                    || truncatedTo <= part.number() && !voterOffsets.isEmpty();
            };
        }
    }

    MissedRecords(List<Participation> participations) {
        this.participations = participations.stream().sorted(Comparator.comparingLong(Participation::time)).toList();
    }

    /** @param runs those of one node, or of one writer whose node is unknown */
    void add(List<Run> runs, NodeClock clock) {
        runs.forEach(run -> byNode.computeIfAbsent(run.node, first -> new Understood()).add(run, clock));
        runs.stream().filter(run -> run.serverEntries > 0 && !run.ofOtherProgram && !run.ambiguous)
            .collect(Collectors.groupingBy(run -> run.line.file())).forEach((file, own) -> addFile(file, own, clock));
        boolean namesVoters = runs.stream().flatMap(run -> run.raft.messages())
            .anyMatch(message -> message instanceof RaftMessage.Voters || message == RaftMessage.Break.UNREADABLE);
        for (Run run : runs) {
            if (hasCutClusterId(run)) {
                holes.putIfAbsent(run.line.file(), MissedRecord.Kind.ENDS_OF_LINES);
            } else if (run.raft.lacksEndOfLeadership()) {
                holes.putIfAbsent(run.line.file(), MissedRecord.Kind.END_OF_LEADERSHIP);
            } else if (!namesVoters && hasReadVoters(run, clock)) {
                holes.putIfAbsent(run.line.file(), MissedRecord.Kind.VOTERS_AT_START);
            } else if (followsWithUnloggedVoters(run)) {
                holes.putIfAbsent(run.line.file(), MissedRecord.Kind.VOTER_CHANGE);
            }
        }
    }

    /** A node follows the next leader before it drops a lost change, and that transition lists the voters of the change. */
    private static boolean followsWithUnloggedVoters(Run run) {
        Set<Integer> logged = Set.of();
        for (RaftMessage message : run.raft.messages().toList()) {
            switch (message) {
                case RaftMessage.Voters read -> logged = Set.copyOf(read.voters().ids());
                case RaftMessage.Truncated _, RaftMessage.Break _ -> logged = Set.of();
                case RaftMessage.Followed next -> {
                    if (!logged.isEmpty() && !logged.equals(Set.copyOf(next.voters()))) {
                        return true;
                    }
                }
                case RaftMessage.Dynamic _, RaftMessage.LoadsCheckpoint _, RaftMessage.FailedAppend _, RaftMessage.Loads _,
                    RaftMessage.Entered _, RaftMessage.Initialized _, RaftMessage.Led _, RaftMessage.Wrote _,
                    RaftMessage.OfWatermark _, RaftMessage.OfFollowers _, RaftMessage.OfController _, RaftMessage.Configured _,
                    RaftMessage.LastLine _ -> { }
            }
        }
        return false;
    }

    /** A log whose lines were cut can name only the beginning of the cluster's id, and would be taken for another cluster's. */
    private boolean hasCutClusterId(Run run) {
        return run.cluster != null && run.raft.messages().anyMatch(message -> message == RaftMessage.Break.UNREADABLE)
            && participations.stream().flatMap(part -> part.clusterId().stream())
                .anyMatch(id -> id.length() > run.cluster.length() && id.startsWith(run.cluster));
    }

    /** Whether a process has started as a member of an epoch, and with a voters record in its log, which it then logs. */
    private boolean hasReadVoters(Run run, NodeClock clock) {
        boolean resumes = run.raft.messages()
            .anyMatch(message -> message instanceof RaftMessage.Initialized start && start.stored().isPresent());
        if (!resumes) {
            return false;
        }
        long began = clock.time(run, run.first).utc().orElse(run.first.written() - FARTHEST_ZONE_MS);
        return run.raft.messages().anyMatch(RaftMessage.Dynamic.class::isInstance) || participations.stream()
            .filter(part -> part.kind() == Participation.Kind.FETCHED_VOTERS && part.node() == run.node)
            .filter(part -> part.isInClusterOf(run))
            .anyMatch(part -> part.time() < began || part.number() == FIRST_VOTERS);
    }

    private void addFile(String file, List<Run> runs, NodeClock clock) {
        Run first = runs.getFirst();
        Run last = runs.getLast();
        LogTime from = clock.time(first, first.first);
        LogTime until = clock.time(last, last.latest);
        long highWatermark = runs.stream().flatMap(run -> run.raft.messages())
            .mapToLong(message -> message instanceof RaftMessage.Committed commit ? commit.endOffset() : 0).max().orElse(0);
        boolean isOpaque = isOpaque(runs);
        boolean hasZone = from.utc().isPresent() && until.utc().isPresent();
        List<Span> own = spans.computeIfAbsent(file, any -> new ArrayList<>(1));
        if (hasZone && (isOpaque || first.node != Context.NO_NODE)) {
            own.add(new Span(first, from.millis() + SLACK_MS, until.millis() - SLACK_MS, highWatermark));
        } else if (isOpaque && first.first.isKnown()) {
            own.add(new Span(first, from.written() - FARTHEST_ZONE_MS, until.written() + FARTHEST_ZONE_MS, 0));
        } else if (isOpaque) {
            own.add(new Span(first, Long.MIN_VALUE, Long.MAX_VALUE, 0));
        }
    }

    /** Whether so little was understood that not even the time zone or the node can be expected. */
    private static boolean isOpaque(List<Run> runs) {
        boolean saysNothing = runs.stream().anyMatch(run -> run.loggers.hasRaftInfo()) && runs.stream()
            .allMatch(run -> run.raft.messages().findAny().isEmpty()
                && run.bursts.stream().allMatch(burst -> burst.key().message().isEmpty()));
        boolean hidesTransitions = runs.stream().anyMatch(run -> run.loggers.hasStateLogger())
            && runs.stream().allMatch(run -> run.lastTransition == null && run.raft.messages().findAny().isEmpty());
        return runs.stream().mapToInt(run -> run.serverEntries).sum() >= MANY_ENTRIES
            && (saysNothing || hidesTransitions || runs.stream().noneMatch(run -> run.hasContext));
    }

    /** The first record that a file should show, and that none of its node's files does. */
    Optional<MissedRecord> firstIn(String file) {
        return spans.getOrDefault(file, List.of()).stream()
            .flatMap(span -> during(span).stream().filter(span::covers).filter(part -> isMissed(part, span)))
            .min(Comparator.comparingLong(Participation::time)).map(Participation::missed)
            .or(() -> Optional.ofNullable(holes.get(file)).map(kind -> new MissedRecord(kind, OptionalLong.empty())));
    }

    /** The lines of an unknown node can be those of any controller whose own log is not there. */
    private boolean isMissed(Participation part, Span span) {
        Understood found = byNode.get(part.node());
        return found == null || span.firstRun().node != Context.NO_NODE && !found.shows(part);
    }

    private List<Participation> during(Span span) {
        int first = Sorted.first(participations.size(), i -> participations.get(i).time() >= span.from());
        return participations.subList(first,
            Math.max(first, Sorted.first(participations.size(), i -> participations.get(i).time() > span.until())));
    }
}
