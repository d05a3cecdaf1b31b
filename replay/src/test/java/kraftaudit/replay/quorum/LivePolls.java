package kraftaudit.replay.quorum;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the leaders of a real quorum answered to DescribeQuorum, in a history of {@code voter-campaign poll}. */
record LivePolls(List<Poll> polls, NavigableMap<Long, VotersRecord> records) {
    private static final Pattern RECORD = Pattern.compile("offset: (\\d+) CreateTime: (\\d+)");
    private static final Pattern VOTER = Pattern.compile("\"voterId\":(\\d+)");

    /**
     * The leader had this state at some instant between the question and the answer.
     *
     * @param clockError by how many milliseconds the leader's clock was ahead
     */
    record Poll(long asked, long answered, int leader, int epoch, long highWatermark, List<Integer> current, long clockError) {
        Poll onLeadersClock() {
            return new Poll(asked + clockError, answered + clockError, leader, epoch, highWatermark, current, 0);
        }
    }

    /** As kafka-dump-log prints it. */
    record VotersRecord(long offset, long time, List<Integer> voters) {
    }

    /** Leaves out a leader that had been replaced, and one that did not know its high watermark yet. */
    static LivePolls read(Path history) throws IOException {
        List<Poll> polls = new ArrayList<>();
        int epoch = 0;
        for (String line : Files.readAllLines(history.resolve("polls.csv"))) {
            String[] cells = line.split(",");
            Poll poll = new Poll(Long.parseLong(cells[0]), Long.parseLong(cells[1]), Integer.parseInt(cells[2]),
                Integer.parseInt(cells[3]), Long.parseLong(cells[4]), Stream.of(cells[5].split(";")).map(Integer::valueOf)
                    .toList(),
                Long.parseLong(cells[6]));
            epoch = Math.max(epoch, poll.epoch());
            if (poll.epoch() == epoch && poll.highWatermark() > 0) {
                polls.add(poll);
            }
        }
        NavigableMap<Long, VotersRecord> records = new TreeMap<>();
        for (String line : Files.readAllLines(history.resolve("records.txt"))) {
            MatchResult head = RECORD.matcher(line).results().findFirst().orElseThrow();
            List<Integer> ids = VOTER.matcher(line).results().map(id -> Integer.valueOf(id.group(1))).sorted().toList();
            records.put(Long.valueOf(head.group(1)), new VotersRecord(Long.parseLong(head.group(1)),
                Long.parseLong(head.group(2)), ids));
        }
        return new LivePolls(polls, records);
    }

    /** KIP-1204: those of the last voters record below the high watermark. */
    List<Integer> committed(Poll poll) {
        return records.lowerEntry(poll.highWatermark()).getValue().voters();
    }

    /** Whether the polls saw a change wait for its commit for longer than a second, or until another leader was elected. */
    boolean stalled(VotersRecord change) {
        List<Poll> waiting = polls.stream().filter(poll -> poll.current().equals(change.voters())
            && poll.highWatermark() <= change.offset() && records.higherKey(poll.highWatermark() - 1) == change.offset())
                .toList();
        Optional<Poll> committed = polls.stream().filter(poll -> poll.highWatermark() > change.offset()).findFirst();
        return !waiting.isEmpty() && (waiting.get(waiting.size() - 1).asked() - waiting.get(0).answered() > 1000
            || committed.filter(poll -> poll.epoch() == waiting.get(0).epoch()).isEmpty());
    }
}
