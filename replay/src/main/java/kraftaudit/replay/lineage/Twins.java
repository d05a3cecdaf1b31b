package kraftaudit.replay.lineage;

import java.util.Optional;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.identity.DirectoryId;

/** Decides whether two copies with one node id are of machines that ran at the same time, or of one node that has moved. */
public final class Twins {
    /** Two copies whose logs both end this close to the end were fetching at the same time. */
    private static final long TOGETHER_MS = 10_000;

    private Twins() {
    }

    /**
     * What one copy shows of its machine. Times are in milliseconds since 1970.
     *
     * @param address  by its own settings, because the text logs of two machines with one node id cannot be told apart
     * @param host     as {@code collect} noted it
     * @param lastTime of its last record
     */
    public record Claimant(Optional<Endpoint> address, Optional<String> host, Optional<DirectoryId> disk, boolean hasRecords,
        long lastTime) {
        /** Whether the two are shown to be different machines. */
        public boolean isApartFrom(Claimant other) {
            return hasOtherAddressThan(other) || differ(host, other.host);
        }

        public boolean hasOtherAddressThan(Claimant other) {
            return differ(address, other.address);
        }

        private static <T> boolean differ(Optional<T> one, Optional<T> other) {
            return one.isPresent() && other.isPresent() && !one.equals(other);
        }
    }

    /** Whether a log that ends at one time goes on until the end of the cluster's log. */
    public static boolean isLive(long lastTime, long endOfLog) {
        return endOfLog - lastTime <= TOGETHER_MS;
    }

    /**
     * A process votes for some seconds before it registers, so only a pause between the two shows that the node has moved.
     *
     * @param registered when the node first registered with the address of the later one
     */
    public static boolean ranTogether(Claimant later, Claimant earlier, Optional<Long> registered, long endOfLog) {
        boolean overlap = registered.filter(time -> time < earlier.lastTime() + TOGETHER_MS).isPresent();
        boolean wasEmptied = !earlier.hasRecords() && earlier.disk().equals(later.disk());
        return later.isApartFrom(earlier) && (isLive(earlier.lastTime(), endOfLog) || overlap || wasEmptied);
    }
}
