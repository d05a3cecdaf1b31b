package kraftaudit.replay.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.replay.Replayed;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.timing.Commit;
import kraftaudit.replay.quorum.timing.CommitTimes;
import kraftaudit.replay.quorum.timing.TookEffect;

/**
 * Compares the answers for a time with the live quorum, on the histories of {@code voter-campaign poll}, with and without their
 * text logs, as with {@code --stopped}. No answer may be wrong, and each range must contain the live high watermark. With text
 * logs, 95% of the changes that did not stall must have an interval under a second. Without them, an answer must be definite
 * once the leader's timeout has passed.
 *
 * <p>The metadata log alone need not show that a leader's clock was wrong, so without text logs the times are on that clock.
 * Intervals that were widened for such a clock are counted by themselves.
 */
public final class TimeJudge {
    private static final Pattern TIMEOUT = Pattern.compile("fetch.timeout.ms=(\\d+)");

    final List<String> faults = new ArrayList<>();
    final Map<String, Integer> counts = new TreeMap<>();

    public static void main(String[] args) throws Exception {
        TimeJudge all = new TimeJudge();
        try (Stream<Path> folders = Files.list(Path.of(args[0]))) {
            for (Path history : folders.filter(one -> Files.exists(one.resolve("polls.csv"))).sorted().toList()) {
                TimeJudge one = new TimeJudge();
                one.judge(history, true);
                one.judge(history, false);
                System.out.println(history.getFileName() + " " + one.counts);
                one.faults.stream().limit(5).forEach(fault -> System.out.println("    " + fault));
                all.faults.addAll(one.faults);
                one.counts.forEach((what, count) -> all.counts.merge(what, count, Integer::sum));
            }
        }
        System.out.println(all.counts + ", " + all.faults.size() + " faults");
        int prompt = all.counts.getOrDefault("prompt changes", 0);
        boolean areShort = prompt > 0 && 20 * all.counts.getOrDefault("intervals under 1 s", 0) >= 19 * prompt;
        System.exit(all.faults.isEmpty() && areShort ? 0 : 1);
    }

    void judge(Path history, boolean withTextLogs) throws Exception {
        LivePolls live = LivePolls.read(history);
        QuorumEvidence quorum = Loaded.from(paths(history, withTextLogs), Replayed.STOPPED);
        assertEquals(withTextLogs, !quorum.textLogs().nodes().isEmpty());
        QuorumHistory answers = QuorumHistory.of(quorum);
        long patience = 3 * Long.parseLong(TIMEOUT.matcher(Files.readString(history.resolve("node1/server.properties"))).results()
            .findFirst().orElseThrow().group(1)) / 2;
        String mode = withTextLogs ? " with text logs" : " without";
        for (LivePolls.Poll polled : live.polls()) {
            LivePolls.Poll poll = withTextLogs ? polled : polled.onLeadersClock();
            QuorumAnswer first = answers.atTime(poll.asked()).get(0);
            QuorumAnswer last = answers.atTime(poll.answered()).get(0);
            if (first.outside().isPresent() || last.outside().isPresent()) {
                count("polls outside the records" + mode);
                continue;
            }
            count("polls" + mode);
            boolean isDefinite = first.committed().voters().isPresent() && last.committed().voters().isPresent();
            if (isDefinite) {
                count("definite" + mode);
            }
            boolean isLate = !isDefinite && !withTextLogs && live.polls().stream().allMatch(any -> any.clockError() == 0)
                && live.records().values().stream()
                .noneMatch(change -> change.time() <= poll.answered() && poll.asked() <= settledBy(change, patience, live));
            fault(poll, live, first, last).or(() -> isLate ? Optional.of("still not definite") : Optional.empty())
                .ifPresent(fault -> faults.add(fault + mode + " at " + poll + ": " + first.committed().candidates() + ", "
                    + first.highWatermark()));
        }
        if (withTextLogs) {
            countIntervals(quorum, live);
        }
    }

    private static List<Path> paths(Path history, boolean withTextLogs) throws IOException {
        try (Stream<Path> nodes = Files.list(history)) {
            return nodes.filter(node -> node.getFileName().toString().startsWith("node")).sorted()
                .flatMap(node -> withTextLogs ? Stream.of(node)
                    : Stream.of(node.resolve("data"), node.resolve("server.properties")))
                .toList();
        }
    }

    /**
     * A leader shows that its timeout has passed by writing for another second. If it stops before that, or if the change stalls,
     * only the next commit shows more.
     */
    private static long settledBy(LivePolls.VotersRecord change, long patience, LivePolls live) {
        List<LivePolls.Poll> committed = live.polls().stream().filter(poll -> poll.highWatermark() > change.offset()).toList();
        // One fetch gets the record, and another acknowledges it.
        long timedOut = change.time() + 2 * patience;
        LivePolls.Poll next = committed.stream().filter(poll -> poll.asked() > timedOut + 1500).findFirst().orElse(null);
        if (next == null) {
            return Long.MAX_VALUE;
        }
        boolean wentOn = next.epoch() == committed.get(0).epoch() && next.asked() < timedOut + 2500;
        return wentOn && !live.stalled(change) ? timedOut : next.answered() + 1000;
    }

    private static Optional<String> fault(LivePolls.Poll poll, LivePolls live, QuorumAnswer first, QuorumAnswer last) {
        if (poll.highWatermark() < first.highWatermark().atLeast() || poll.highWatermark() > last.highWatermark().atMost()) {
            return Optional.of("wrong high watermark");
        } else if (Stream.of(first, last).noneMatch(answer -> answer.committed().candidates().contains(live.committed(poll)))) {
            return Optional.of("wrong voters");
        }
        return Optional.empty();
    }

    private void countIntervals(QuorumEvidence quorum, LivePolls live) {
        for (QuorumChange change : QuorumChanges.of(quorum).all()) {
            Optional<TookEffect> effect = QuorumChanges.effectOf(change, quorum);
            if (effect.isEmpty()) {
                continue;
            }
            if (live.stalled(live.records().get(change.offset().orElseThrow()))) {
                count("stalled changes");
                continue;
            }
            if (effect.get().skew().widest() > 0) {
                count("widened intervals");
                continue;
            }
            boolean hasWrongClock = CommitTimes.of(quorum, quorum.cluster().main().orElseThrow()).widestSkew()
                .widest() > 0;
            if (hasWrongClock && effect.get().by().orElse(null) instanceof Commit.ByTimedWrites) {
                // The lines of a follower with a wrong clock date nothing.
                assertTrue(effect.get().until().orElseThrow() - effect.get().from().orElseThrow() < 3000);
                continue;
            }
            count("prompt changes");
            if (effect.get().until().orElse(Long.MAX_VALUE) - effect.get().from().orElseThrow() < 1000) {
                count("intervals under 1 s");
            }
        }
    }

    private void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }
}
