package kraftaudit.replay.textlog.lives;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.event.VersionRange;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.text.Entry;
import kraftaudit.reader.text.QuorumPhrases;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.RaftMessage;

/** Parses the lines of Kafka's Raft client that {@link RaftMessage} describes. They are the same from Kafka 3.9 to 4.4. */
final class RaftMessages {
    static final String LATEST_VOTERS = QuorumPhrases.LATEST_VOTERS;
    private static final String NUMBER = "([0-9]{1,18})";
    private static final String TRANSITION = "Completed transition";
    private static final int SHORTEST_MESSAGE = 130;
    /** The length from which an entry is searched for others that have lost their line breaks. */
    private static final int MANY_ENTRIES = 4000;
    private static final String INT = "([0-9]{1,10})";
    private static final String KEY = "ReplicaKey\\(id=" + INT + ", directoryId=(?:Optional\\[)?([\\w-]{22})\\]?\\)";
    private static final Pattern VOTERS = Pattern.compile(LATEST_VOTERS + "VoterSet\\(voters=\\{(.+)\\}\\) at offset "
        + NUMBER);
    private static final Pattern VOTER = Pattern.compile("\\G[0-9]+=VoterNode\\(voterKey=" + KEY
        + ", listeners=Endpoints\\(endpoints=\\{([^}]*)\\}\\), supportedKRaftVersion=\\w+\\[min_version:" + INT + ", max_version:"
        + INT + "\\]\\)(?:, )?");
    private static final Pattern ENDPOINT =
        Pattern.compile("ListenerName\\(([\\w.-]{1,255})\\)=([^/, ]{0,255})(?:/[^, ]{0,64})?:([0-9]{1,5})(?:,|$)");
    private static final Pattern DYNAMIC = Pattern.compile("Latest kraft.version is KRAFT_VERSION_1 at offset " + NUMBER);
    private static final Pattern CHECKPOINT = Pattern.compile("Loading snapshot \\(OffsetAndEpoch.offset=" + NUMBER);
    private static final Pattern DOWNLOADED =
        Pattern.compile("Fully truncated the log at .{0,300}? after downloading snapshot OffsetAndEpoch.offset=" + NUMBER);
    private static final Pattern TRUNCATED = Pattern.compile("Truncated to offset " + NUMBER + " from Fetch response");
    private static final Pattern HIGH_WATERMARK = Pattern.compile("High watermark set to [\\w\\[]+\\(offset=" + NUMBER
        + ",.{0,200}? for the first time for epoch " + INT);
    private static final Pattern NEW_CHECKPOINT =
        Pattern.compile("Creating new KRaft snapshot file snapshot 00" + NUMBER + "-" + INT + " ");
    private static final Pattern ENTERED = Pattern.compile("Completed transition to (Leader|FollowerState)\\(.*? epoch=" + INT);
    private static final Phrase LEADS = new Phrase(" Leader(", "(?<= to Leader\\(| from Leader\\()");
    private static final Phrase FOLLOWS = new Phrase(" to FollowerState(", "(?:fetchTimeoutMs=([0-9]{1,10}))?");
    private static final Phrase LEFT = new Phrase(" from ", "(Leader|FollowerState)\\(");
    private static final Phrase EPOCH = new Phrase(" epoch=", "([0-9]{1,9}), ");
    private static final Phrase VOTER_STATES = new Phrase("voterStates={", "");
    private static final Phrase VOTER_IDS = new Phrase("voters=[", "([0-9, ]+)\\]");
    private static final Phrase REACHED = new Phrase("highWatermark=Optional[LogOffsetMetadata(offset=", NUMBER + ",");
    private static final String OF_VOTER = "=ReplicaState";
    private static final Pattern RESIGNED = Pattern.compile(
        " to ResignedState\\(localId=[0-9]+, epoch=([0-9]{1,9}), voters=\\[([0-9, ]+)\\].*? from Leader\\(");
    private static final Pattern STORED = Pattern.compile(" to (ResignedState|FollowerState)\\(.*? epoch=([0-9]{1,9}),");
    private static final Pattern LISTED_ID = Pattern.compile("[0-9]{1,10}");
    private static final Pattern ABORTED = Pattern.compile("Aborting add voter operation for " + KEY + ".*? since (\\w+)");
    private static final Pattern WENT_BACK =
        Pattern.compile("Detected non-monotonic update of fetch offset from nodeId (?:ReplicaKey\\(id=)?" + INT);
    private static final Pattern LACKS_MAJORITY = Pattern.compile("Did not receive fetch request from the majority of the voters "
        + "within " + INT + "ms\\. Current fetched voters are \\[([0-9, ]*)\\]");

    private static final Pattern WAITS = Pattern.compile("The latest computed high watermark [0-9]+ is smaller than the current "
        + "value " + NUMBER + ",(.*)");
    private static final Pattern REPLICA_END = Pattern.compile("ReplicaState\\((?:replicaKey=ReplicaKey\\(id|nodeId)=" + INT
        + ",.{0,80}? endOffset=Optional(?:\\[LogOffsetMetadata\\(offset=" + NUMBER + ")?");
    private static final String METADATA_LOADER = "[LogLoader partition=__cluster_metadata-0,";
    private static final Pattern LOADS = Pattern.compile("Loading producer state till offset " + NUMBER);

    private static final Pattern SETTING = Pattern.compile("controller(\\.[a-z.]+) = " + INT);
    /** The plain text with which a pattern begins. */
    private static final Pattern OPENING = Pattern.compile("[\\w ]{8,}+(?![?*{])");
    private static final Map<Pattern, Function<Matcher, RaftMessage>> PARSERS = Map.ofEntries(
        Map.entry(Pattern.compile("Reading KRaft snapshot and log as part"), line -> RaftMessage.Break.START),
        Map.entry(VOTERS, RaftMessages::voters),
        Map.entry(DYNAMIC, line -> new RaftMessage.Dynamic(Long.parseLong(line.group(1)))),
        Map.entry(CHECKPOINT, line -> new RaftMessage.LoadsCheckpoint(Long.parseLong(line.group(1)))),
        Map.entry(DOWNLOADED, line -> new RaftMessage.LoadsCheckpoint(Long.parseLong(line.group(1)))),
        Map.entry(TRUNCATED, line -> new RaftMessage.Truncated(Long.parseLong(line.group(1)))),
        Map.entry(HIGH_WATERMARK, RaftMessages::committed),
        Map.entry(NEW_CHECKPOINT, RaftMessages::committed),
        Map.entry(ENTERED, line -> new RaftMessage.Entered(Integer.parseInt(line.group(2)), line.group(1).equals("Leader"))),
        Map.entry(ABORTED, RaftMessages::aborted),
        Map.entry(WAITS, RaftMessages::waits),
        Map.entry(LOADS, line -> new RaftMessage.Loads(Long.parseLong(line.group(1)))),
        Map.entry(LACKS_MAJORITY, line -> new RaftMessage.LacksMajority(Long.parseLong(line.group(1)), ids(line.group(2)))),
        Map.entry(SETTING, line -> new RaftMessage.Configured("controller" + line.group(1), Long.parseLong(line.group(2)))),
        Map.entry(Pattern.compile("Failed to append the records"), line -> new RaftMessage.FailedAppend()),
        Map.entry(WENT_BACK, line -> new RaftMessage.WentBack(Integer.parseInt(line.group(1)))));
    private static final List<Pattern> PATTERNS = List.copyOf(PARSERS.keySet());
    /** In the order of the patterns. A pattern without eight plain characters at its beginning fails here. */
    static final List<String> OPENINGS = PATTERNS.stream().map(pattern -> OPENING.matcher(pattern.pattern()).results()
        .findFirst().filter(plain -> plain.start() == 0).orElseThrow().group()).toList();

    private RaftMessages() {
    }

    /** A fixed text, and what follows it. A transition has thousands of characters, which a pattern searches far more slowly. */
    private record Phrase(String beginning, Pattern rest) {
        Phrase(String beginning, String rest) {
            this(beginning, Pattern.compile(rest));
        }

        /** The match of the rest, or null. */
        Matcher find(String entry, int from) {
            for (int at = entry.indexOf(beginning, from); at >= 0; at = entry.indexOf(beginning, at + 1)) {
                Matcher found = rest.matcher(entry).useTransparentBounds(true).region(at + beginning.length(), entry.length());
                if (found.lookingAt()) {
                    return found;
                }
            }
            return null;
        }

        Matcher after(Matcher earlier, String entry) {
            return earlier == null ? null : find(entry, earlier.end());
        }
    }

    /** @param from where the text of the entry begins, after its context */
    static Optional<RaftMessage> parse(String entry, int from) {
        boolean isAboutMetadataLog = entry.startsWith("[RaftManager ") || entry.startsWith("[SnapshotGenerator ")
            || entry.startsWith(METADATA_LOADER) || entry.startsWith("controller.");
        if (from == entry.length() || !isAboutMetadataLog) {
            return Optional.empty();
        }
        char initial = entry.charAt(from);
        for (int i = 0; i < PATTERNS.size(); i++) {
            if (OPENINGS.get(i).charAt(0) != initial || !entry.startsWith(OPENINGS.get(i), from)) {
                continue;
            }
            Matcher line = PATTERNS.get(i).matcher(entry).region(from, entry.length());
            try {
                if (line.lookingAt()) {
                    return Optional.of(PARSERS.get(PATTERNS.get(i)).apply(line));
                }
            } catch (NumberFormatException tooLarge) {
                return Optional.of(RaftMessage.Break.UNREADABLE);
            }
        }
        // A voters record may be missing, as where a collector has cut long lines. Only a zero checkpoint has offset -1.
        boolean unread = entry.startsWith(LATEST_VOTERS, from) && !entry.contains(" at offset -1");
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
            Matcher resigned = RESIGNED.matcher(entry).region(from + TRANSITION.length(), entry.length());
            if (resigned.lookingAt()) {
                return Optional.of(new RaftMessage.Led(Integer.parseInt(resigned.group(1)), ids(resigned.group(2))));
            }
            return led(entry, from).or(() -> followed(entry, from));
        } catch (NumberFormatException tooLarge) {
            return Optional.of(RaftMessage.Break.UNREADABLE);
        }
    }

    private static Optional<RaftMessage> led(String entry, int from) {
        Matcher epoch = EPOCH.after(LEADS.find(entry, from), entry);
        Matcher states = VOTER_STATES.after(epoch, entry);
        int end = states == null ? -1 : entry.indexOf('}', states.end());
        if (end < 0 || end == states.end() || !entry.startsWith("})", end)) {
            return Optional.empty();
        }
        List<Integer> ids = new ArrayList<>();
        for (int at = entry.indexOf(OF_VOTER, states.end()); at > 0 && at < end; at = entry.indexOf(OF_VOTER, at + 1)) {
            ids.add(Integer.valueOf(entry.substring(Math.max(states.end(), entry.lastIndexOf(' ', at) + 1), at)));
        }
        Collections.sort(ids);
        return Optional.of(new RaftMessage.Led(Integer.parseInt(epoch.group(1)), List.copyOf(ids)));
    }

    private static Optional<RaftMessage> followed(String entry, int from) {
        Matcher follows = FOLLOWS.find(entry, from);
        Matcher epoch = EPOCH.after(follows, entry);
        return Optional.ofNullable(VOTER_IDS.after(epoch, entry))
            .map(voters -> new RaftMessage.Followed(Integer.parseInt(epoch.group(1)), ids(voters.group(1)),
                follows.group(1) == null ? 0 : Long.parseLong(follows.group(1))));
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
        Matcher state = LEFT.find(entry, from);
        Matcher epoch = EPOCH.after(state, entry);
        return Optional.ofNullable(REACHED.after(epoch, entry)).map(reached -> new RaftMessage.Left(
            Integer.parseInt(epoch.group(1)), state.group(1).equals("Leader"), Long.parseLong(reached.group(1))));
    }

    /**
     * Whether an entry has a message of the Raft client that is not where we read it: without its context, or after other text.
     * A bare context has lost its message. Each of these messages is long, so short entries need not be searched.
     */
    static boolean isMisplaced(String entry, int from) {
        boolean hasContext = entry.startsWith("[RaftManager ");
        if (entry.length() < SHORTEST_MESSAGE) {
            return hasContext ? from == entry.length() : entry.startsWith(QuorumPhrases.RAFT_CLIENT);
        }
        boolean hasOtherEntries = entry.length() > MANY_ENTRIES && QuorumPhrases.areIn(entry.substring(from + 1));
        return !Entry.isOfCoordinator(entry) && (hasOtherEntries || QuorumPhrases.hasMessage(entry, hasContext ? from + 1 : 0));
    }

    static boolean isTransition(String entry, int from) {
        return entry.startsWith(TRANSITION + " to ", from) && entry.startsWith("[RaftManager ");
    }

    private static List<Integer> ids(String list) {
        return LISTED_ID.matcher(list).results().map(id -> Integer.valueOf(id.group())).sorted().toList();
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

    private static RaftMessage waits(Matcher line) {
        long highWatermark = Long.parseLong(line.group(1));
        List<Integer> behind = REPLICA_END.matcher(line.group(2)).results()
            .filter(voter -> voter.group(2) == null || Long.parseLong(voter.group(2)) < highWatermark)
            .map(voter -> Integer.valueOf(voter.group(1))).sorted().toList();
        return new RaftMessage.Waits(highWatermark, behind);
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
