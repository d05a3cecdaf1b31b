package kraftaudit.replay.copy;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.reader.event.Event;

/**
 * The state that the records of one log produce. Steps are over log offsets and describe the <em>appended</em> state. For the
 * state at high watermark h, ask at {@code h - 1}.
 *
 * @param voters       from VotersRecords; known and empty before the first one
 * @param kraftVersion from KRaftVersionRecords; known and empty means 0
 * @param features     from FeatureLevelRecords, by feature name, after transactions; level 0 means that the feature was
 *                     removed
 * @param clusterId    from the profile's ClusterIdRecords, after transactions
 * @param transactions in the order of their begin records
 * @param events       every event of the log, once, by offset
 */
public record LogState(Steps<VoterSet> voters, Steps<Integer> kraftVersion, SortedMap<String, Steps<Integer>> features,
                       Steps<String> clusterId, List<Transaction> transactions, LogEvents events) {
    public static final String METADATA_VERSION = "metadata.version";

    public LogState {
        features = new TreeMap<>(features);
        transactions = List.copyOf(transactions);
    }

    /** Every log has these steps, even if no record sets a level. */
    public Steps<Integer> metadataVersion() {
        return features.get(METADATA_VERSION);
    }

    public Stream<Event.LeaderChange> elections() {
        return events.only(Event.LeaderChange.class);
    }

    /** An event, and the name of the copy it was read from. */
    public record Sourced(Event event, String copy) {
    }
}
