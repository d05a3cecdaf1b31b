package kraftaudit.replay.quorum.timing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.replay.quorum.watermark.Bounds;

/** When the new voters got the record of a change, as far as their text logs show it. */
final class Arrivals {
    private final WrittenChange change;
    private final long written;
    private final int followersNeeded;
    private final int followers;
    private final boolean hasLeadersLine;
    /** At most one for each follower. */
    private final List<Witness.Arrival> logged = new ArrayList<>();

    /** @param change one whose time is known */
    Arrivals(WrittenChange change, OptionalInt leader, List<Witness> witnesses) {
        this.change = change;
        written = change.time().orElseThrow();
        List<Integer> others = change.voters().stream().filter(id -> !leader.equals(OptionalInt.of(id))).toList();
        followers = others.size();
        followersNeeded = change.majority() - (change.voters().size() - followers);
        hasLeadersLine = witnesses.stream()
            .anyMatch(witness -> leader.equals(OptionalInt.of(witness.node())) && witness.arrivalOf(change).isPresent());
        for (int follower : others) {
            witnesses.stream().filter(witness -> witness.node() == follower)
                .flatMap(witness -> witness.arrivalOf(change).stream()).min(Comparator.comparingLong(Witness.Arrival::latest))
                .ifPresent(logged::add);
        }
    }

    /** No majority had the record before this time. A follower without a text log can have had it from the beginning. */
    long noMajorityBefore() {
        List<Long> lateFirst = logged.stream().filter(Witness.Arrival::isFirst).map(Witness.Arrival::earliest)
            .sorted(Comparator.reverseOrder()).toList();
        int dispensable = followers - followersNeeded;
        return dispensable >= 0 && lateFirst.size() > dispensable ? Math.max(written, lateFirst.get(dispensable)) : written;
    }

    /** The followers that lacked the record until a time, as their first lines about it show. */
    List<Witness.Arrival> notBefore(long time) {
        return logged.stream().filter(arrival -> arrival.isFirst() && arrival.earliest() >= time)
            .sorted(Comparator.comparingLong(Witness.Arrival::earliest)).toList();
    }

    /**
     * The first followers that got the record from its own leader and may have fetched again, if they are enough. A follower can
     * be cut off right after its line. The leader's text log shows that wait, or else another follower has to be there to take
     * its place.
     *
     * @param isTimed  whether the leader logs its waits
     * @param hasWaits whether its log is shown to have them. Otherwise the follower's own log has to show that it stayed
     */
    Optional<Majority> majority(boolean isTimed, boolean hasWaits) {
        int needed = followersNeeded + (hasLeadersLine && (hasWaits || !isTimed) ? 0 : 1);
        List<Witness.Arrival> first = logged.stream()
            .filter(arrival -> isFromItsLeader(arrival) && arrival.next() != NextFetch.MISSING)
            .filter(arrival -> hasWaits || arrival.next() != NextFetch.NOT_COVERED)
            .sorted(Comparator.comparingLong(Witness.Arrival::latest)).limit(needed).toList();
        return first.size() == needed && needed > 0 ? Optional.of(new Majority(change, first)) : Optional.empty();
    }

    private boolean isFromItsLeader(Witness.Arrival arrival) {
        return change.epoch().equals(OptionalInt.of(arrival.epoch()));
    }

    /** @param followers the earliest first */
    record Majority(WrittenChange change, List<Witness.Arrival> followers) {
        boolean fetchedAgain() {
            return followers.stream().allMatch(arrival -> arrival.next() == NextFetch.SEEN);
        }

        /**
         * The commit by their next fetches. A fetch gets as long as the record took.
         *
         * @param notBefore the end of the waits that the leader logged
         */
        Commit nextFetches(long notBefore) {
            long written = change.time().orElseThrow();
            long complete = Math.max(written, followers.getLast().latest());
            long report = Math.clamp(complete - written, Bounds.NEXT_FETCH_MS, Bounds.SLOWEST_FETCH_MS);
            return new Commit.ByMajority(change.offset() + 1, Math.max(notBefore, complete + report),
                followers.stream().map(Witness.Arrival::line).toList());
        }
    }
}
