package kraftaudit.audit.output.recover;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Supplier;
import kraftaudit.reader.identity.DirectoryId;

/**
 * What the operator wants.
 *
 * @param voters of the new quorum, at least one
 * @param from   name of the copy to begin with; empty for the best one
 * @param dynamic whether to make a static quorum dynamic, with its voters in the log
 * @param margin number of NoOp records beyond the highest log end seen, for nodes that nobody copied
 * @param now    milliseconds since 1970, for the batches that are added
 * @param newIds ids for new directories
 * @param before keep only the batches that end before this offset; empty to keep the whole log
 * @param gone   the nodes without a copy that never come back. Messages that only they held are given up
 */
public record Request(List<WantedVoter> voters, Optional<String> from, boolean dynamic, long margin, long now,
    Supplier<DirectoryId> newIds, OptionalLong before, List<Integer> gone) {
    /** An idle cluster writes about two records a second, so this covers 14 hours. It takes 1.2 MB. */
    public static final long USUAL_MARGIN = 100_000;

    public Request {
        voters = List.copyOf(voters);
        gone = gone.stream().distinct().sorted().toList();
    }

    /** As Kafka makes them: random, and never one that begins with a dash, which tools would take for an option. */
    public static DirectoryId randomId() {
        while (true) {
            UUID random = UUID.randomUUID();
            DirectoryId id = new DirectoryId(random.getMostSignificantBits(), random.getLeastSignificantBits());
            if (!id.isReserved() && !id.toString().startsWith("-")) {
                return id;
            }
        }
    }
}
