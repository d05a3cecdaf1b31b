package kraftaudit.replay.textlog.lives;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import kraftaudit.reader.text.QuorumPhrases;
import kraftaudit.replay.textlog.RaftState.Role;

/**
 * A line with which the Raft client changes its state. From Kafka 3.5 on it also names the state before, so consecutive
 * transitions form a chain, and a link that does not fit shows that lines are missing.
 *
 * @param from    empty at a start, before Kafka 3.5, and if the line was cut
 * @param isStart whether it is the first one of a process
 */
record Transition(Optional<State> from, State to, boolean isStart) {
    private static final String FROM = ") from ";
    private static final Pattern COMMA = Pattern.compile(", ");
    private static final int MOST_DIGITS = 18;

    /** @param timeout the election timeout, which Kafka draws at random for each state without a leader; -1 for the others */
    record State(Role role, int epoch, long timeout, OptionalLong highWatermark, List<Integer> voters) {
        boolean isSameAs(State other) {
            return role == other.role && epoch == other.epoch;
        }

        /** A node wins an epoch only once, and draws a new timeout at each start. But it follows the same leader again. */
        boolean isOfSameProcessAs(State other) {
            return isSameAs(other) && (role == Role.LEADER || timeout > 0 && timeout == other.timeout);
        }
    }

    /** @param begin where the text of a {@link RaftMessages#isTransition transition} begins, after its context */
    static Optional<Transition> parse(String entry, int begin) {
        int split = entry.indexOf(FROM, begin);
        int before = split < 0 ? entry.length() : split + FROM.length();
        return state(entry.substring(begin + QuorumPhrases.TRANSITION.length(), before))
            .map(to -> new Transition(state(entry.substring(before)), to, entry.startsWith("null", before)));
    }

    private static Optional<State> state(String text) {
        long epoch = numberAfter("epoch=", text).orElse(-1);
        if (epoch < 0 || epoch > Integer.MAX_VALUE) {
            return Optional.empty();
        }
        Role role = Role.WITHOUT_LEADER;
        if (text.startsWith("Leader(")) {
            role = Role.LEADER;
        } else if (text.startsWith("FollowerState(")) {
            role = Role.FOLLOWER;
        }
        return Optional.of(new State(role, (int) epoch, numberAfter("electionTimeoutMs=", text).orElse(-1),
            numberAfter("highWatermark=Optional[LogOffsetMetadata(offset=", text), voters(text)));
    }

    private static List<Integer> voters(String text) {
        String name = " voters=[";
        int begin = text.indexOf(name);
        int end = begin < 0 ? -1 : text.indexOf(']', begin);
        if (end < 0) {
            return List.of();
        }
        List<Integer> voters = new ArrayList<>();
        for (String id : COMMA.split(text.substring(begin + name.length(), end))) {
            voters.add(Context.number(id, 0));
        }
        voters.removeIf(id -> id < 0);
        voters.sort(null);
        return List.copyOf(voters);
    }

    /** Empty if the line was cut within the number. */
    private static OptionalLong numberAfter(String name, String text) {
        int found = text.indexOf(name);
        int begin = found + name.length();
        int end = begin;
        while (found >= 0 && end < text.length() && text.charAt(end) >= '0' && text.charAt(end) <= '9') {
            end++;
        }
        return end == begin || end == text.length() || end - begin > MOST_DIGITS ? OptionalLong.empty()
            : OptionalLong.of(Long.parseLong(text, begin, end, 10));
    }

    /** Whether it names another state than the one that the node had entered last. */
    boolean skips(State last) {
        return from.filter(named -> !named.isSameAs(last)).isPresent();
    }

    /** Whether it is one more round of a campaign. */
    boolean continuesCampaignOf(Transition earlier) {
        return to.role() == Role.WITHOUT_LEADER && earlier.to.role() == Role.WITHOUT_LEADER
            && earlier.from.filter(state -> state.role() == Role.WITHOUT_LEADER).isPresent()
            && from.filter(earlier.to::isOfSameProcessAs).isPresent();
    }
}
