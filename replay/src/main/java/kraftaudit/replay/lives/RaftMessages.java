package kraftaudit.replay.lives;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.event.VersionRange;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.traces.RaftMessage;

/** Parses the lines of Kafka's Raft client that {@link RaftMessage} describes. They are the same from Kafka 3.9 to 4.4. */
final class RaftMessages {
    private static final String NUMBER = "([0-9]{1,18})";
    private static final String INT = "([0-9]{1,10})";
    private static final String KEY = "ReplicaKey\\(id=" + INT + ", directoryId=(?:Optional\\[)?([\\w-]{22})\\]?\\)";
    private static final Pattern VOTERS = Pattern.compile("Latest set of voters is VoterSet\\(voters=\\{(.+)\\}\\) at offset "
        + NUMBER);
    private static final Pattern VOTER = Pattern.compile("\\G[0-9]+=VoterNode\\(voterKey=" + KEY
        + ", listeners=Endpoints\\(endpoints=\\{([^}]*)\\}\\), supportedKRaftVersion=\\w+\\[min_version:" + INT + ", max_version:"
        + INT + "\\]\\)(?:, )?");
    private static final Pattern ENDPOINT =
        Pattern.compile("ListenerName\\(([\\w.-]{1,255})\\)=([^/, ]{0,255})(?:/[^, ]{0,64})?:([0-9]{1,5})(?:,|$)");
    private static final Pattern DYNAMIC = Pattern.compile("Latest kraft.version is KRAFT_VERSION_1 at offset " + NUMBER);
    private static final Pattern CHECKPOINT = Pattern.compile("Loading snapshot \\(OffsetAndEpoch.offset=" + NUMBER);
    private static final Pattern TRUNCATED = Pattern.compile("Truncated to offset " + NUMBER + " from Fetch response");
    private static final Pattern HIGH_WATERMARK = Pattern.compile("High watermark set to [\\w\\[]+\\(offset=" + NUMBER
        + ",.{0,200}? for the first time for epoch " + INT);
    private static final Pattern NEW_CHECKPOINT =
        Pattern.compile("Creating new KRaft snapshot file snapshot 00" + NUMBER + "-" + INT + " ");
    private static final Pattern ENTERED = Pattern.compile("Completed transition to (Leader|FollowerState)\\(.*? epoch=" + INT);
    private static final Pattern LEADER_STATE =
        Pattern.compile(" (?:to|from) Leader\\(.*? epoch=([0-9]{1,9}), .*?voterStates=\\{([^{}]+)\\}\\)");
    private static final Pattern RESIGNED = Pattern.compile(
        " to ResignedState\\(localId=[0-9]+, epoch=([0-9]{1,9}), voters=\\[([0-9, ]+)\\].*? from Leader\\(");
    private static final Pattern FOLLOWER_STATE =
        Pattern.compile(" to FollowerState\\(.*? epoch=([0-9]{1,9}), .*?voters=\\[([0-9, ]+)\\]");
    private static final Pattern LEFT = Pattern.compile(" from (Leader|FollowerState)\\(.*? epoch=([0-9]{1,9}), .*?"
        + "highWatermark=Optional\\[LogOffsetMetadata\\(offset=" + NUMBER + ",");
    private static final Pattern STORED = Pattern.compile(" to (ResignedState|FollowerState)\\(.*? epoch=([0-9]{1,9}),");
    private static final Pattern LISTED_ID = Pattern.compile("(?:^|, )([0-9]{1,10})(?==ReplicaState|,|$)");
    private static final Pattern ABORTED = Pattern.compile("Aborting add voter operation for " + KEY + ".*? since (\\w+)");
    private static final Pattern WENT_BACK =
        Pattern.compile("Detected non-monotonic update of fetch offset from nodeId (?:ReplicaKey\\(id=)?" + INT);
    private static final Pattern LACKS_MAJORITY = Pattern.compile("Did not receive fetch request from the majority of the voters "
        + "within " + INT + "ms\\. Current fetched voters are \\[([0-9, ]*)\\]");

    private static final Map<Pattern, Function<Matcher, RaftMessage>> PARSERS = Map.ofEntries(
        Map.entry(Pattern.compile("Reading KRaft snapshot and log as part"), line -> RaftMessage.Break.START),
        Map.entry(VOTERS, RaftMessages::voters),
        Map.entry(DYNAMIC, line -> new RaftMessage.Dynamic(Long.parseLong(line.group(1)))),
        Map.entry(CHECKPOINT, line -> new RaftMessage.LoadsCheckpoint(Long.parseLong(line.group(1)))),
        Map.entry(TRUNCATED, line -> new RaftMessage.Truncated(Long.parseLong(line.group(1)))),
        Map.entry(HIGH_WATERMARK, RaftMessages::committed),
        Map.entry(NEW_CHECKPOINT, RaftMessages::committed),
        Map.entry(ENTERED, line -> new RaftMessage.Entered(Integer.parseInt(line.group(2)), line.group(1).equals("Leader"))),
        Map.entry(ABORTED, RaftMessages::aborted),
        Map.entry(LACKS_MAJORITY, line -> new RaftMessage.LacksMajority(Long.parseLong(line.group(1)), ids(line.group(2)))),
        Map.entry(WENT_BACK, line -> new RaftMessage.WentBack(Integer.parseInt(line.group(1)))));

    private RaftMessages() {
    }

    /** @param from where the text of the entry begins, after its context */
    static Optional<RaftMessage> parse(String entry, int from) {
        if (from == entry.length() || !entry.startsWith("[RaftManager ") && !entry.startsWith("[SnapshotGenerator ")) {
            return Optional.empty();
        }
        for (Map.Entry<Pattern, Function<Matcher, RaftMessage>> parser : PARSERS.entrySet()) {
            if (parser.getKey().pattern().charAt(0) != entry.charAt(from)) {
                continue;
            }
            Matcher line = parser.getKey().matcher(entry).region(from, entry.length());
            try {
                if (line.lookingAt()) {
                    return Optional.of(parser.getValue().apply(line));
                }
            } catch (NumberFormatException tooLarge) {
                return Optional.of(RaftMessage.Break.UNREADABLE);
            }
        }
        // A voters record may be missing, as where a collector has cut long lines. Only a zero checkpoint has offset -1.
        boolean unread = entry.startsWith("Latest set of voters is ", from) && !entry.contains(" at offset -1");
        return unread ? Optional.of(RaftMessage.Break.UNREADABLE) : Optional.empty();
    }

    /**
     * The voters in a transition to or from the leader's state, or else to a follower's. A restarted leader resigns too, but not
     * from the leader's state.
     */
    static Optional<RaftMessage> listedVoters(String entry, int from) {
        if (!isTransition(entry, from)) {
            return Optional.empty();
        }
        try {
            return Stream.of(RESIGNED, LEADER_STATE).map(form -> form.matcher(entry)).filter(Matcher::find).findFirst()
                .<RaftMessage>map(line -> new RaftMessage.Led(Integer.parseInt(line.group(1)), ids(line.group(2))))
                .or(() -> FOLLOWER_STATE.matcher(entry).results().findFirst()
                    .map(line -> new RaftMessage.Followed(Integer.parseInt(line.group(1)), ids(line.group(2)))));
        } catch (NumberFormatException tooLarge) {
            return Optional.of(RaftMessage.Break.UNREADABLE);
        }
    }

    /** A transition also prints the state before it, which is the only place where Kafka logs an epoch's last high watermark. */
    static Optional<RaftMessage> stateLeft(String entry, int from) {
        if (!isTransition(entry, from)) {
            return Optional.empty();
        }
        if (entry.stripTrailing().endsWith(" from null")) {
            return Optional.of(new RaftMessage.Initialized(STORED.matcher(entry).results().findFirst()
                .map(line -> new RaftMessage.Entered(Integer.parseInt(line.group(2)), line.group(1).equals("ResignedState")))));
        }
        return LEFT.matcher(entry).results().findFirst().map(line -> new RaftMessage.Left(Integer.parseInt(line.group(2)),
            line.group(1).equals("Leader"), Long.parseLong(line.group(3))));
    }

    private static boolean isTransition(String entry, int from) {
        return entry.startsWith("Completed transition to ", from) && entry.startsWith("[RaftManager ");
    }

    private static List<Integer> ids(String list) {
        return LISTED_ID.matcher(list).results().map(id -> Integer.valueOf(id.group(1))).sorted().toList();
    }

    private static RaftMessage voters(Matcher line) {
        List<Voter> voters = new ArrayList<>();
        Matcher voter = VOTER.matcher(line.group(1));
        int end = 0;
        while (voter.find()) {
            List<Endpoint> endpoints = ENDPOINT.matcher(voter.group(3)).results()
                .map(one -> new Endpoint(one.group(1), one.group(2), Integer.parseInt(one.group(3))))
                .sorted(Comparator.comparing(Endpoint::name)).toList();
            voters.add(new Voter(Integer.parseInt(voter.group(1)), directory(voter.group(2)), endpoints,
                new VersionRange(Integer.parseInt(voter.group(4)), Integer.parseInt(voter.group(5)))));
            end = voter.end();
        }
        return end < line.group(1).length() ? RaftMessage.Break.UNREADABLE
            : new RaftMessage.Voters(new VoterSet(voters), Long.parseLong(line.group(2)));
    }

    private static RaftMessage committed(Matcher line) {
        return new RaftMessage.Committed(Long.parseLong(line.group(1)), Integer.parseInt(line.group(2)));
    }

    private static RaftMessage aborted(Matcher line) {
        return new RaftMessage.Aborted(Integer.parseInt(line.group(1)), directory(line.group(2)), switch (line.group(3)) {
            case "API_VERSIONS" -> RaftMessage.Aborted.Reason.NO_ANSWER;
            case "it" -> RaftMessage.Aborted.Reason.BEHIND;
            default -> RaftMessage.Aborted.Reason.UNSUPPORTED;
        });
    }

    private static DirectoryId directory(String text) {
        return DirectoryId.parse(text).orElse(DirectoryId.ZERO);
    }
}
