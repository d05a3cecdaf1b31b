package kraftaudit.replay.textlog.lives;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.MetaProperties;
import kraftaudit.replay.cluster.TextLogs.MissedRecord;

/**
 * A controller's part in an election or a voter change, as the metadata log shows it. Kafka logs each of them at INFO.
 *
 * @param time   that of the record
 * @param number the epoch of an election, or the offset of a voters record
 */
record Participation(int node, Optional<String> clusterId, long time, Kind kind, long number) {
    enum Kind { WON_ELECTION, JOINED_EPOCH, WROTE_VOTERS, FETCHED_VOTERS }

    boolean isInClusterOf(Run run) {
        return run.cluster == null || clusterId.map(run.cluster::equals).orElse(true);
    }

    MissedRecord missed() {
        boolean isElection = kind == Kind.WON_ELECTION || kind == Kind.JOINED_EPOCH;
        return new MissedRecord(isElection ? MissedRecord.Kind.ELECTION : MissedRecord.Kind.VOTER_CHANGE, OptionalLong.of(time));
    }

    /** Those that one copy shows, of its own node and of others. */
    static List<Participation> in(DirectoryScan copy) {
        Optional<MetaProperties> meta = copy.metaProperties().flatMap(FileReading::value);
        Optional<String> cluster = meta.flatMap(MetaProperties::clusterId);
        OptionalInt holder = meta.map(MetaProperties::nodeId).orElse(OptionalInt.empty());
        List<Participation> all = new ArrayList<>();
        Event.LeaderChange election = null;
        for (Event event : copy.segments().stream().flatMap(segment -> segment.events().stream()).toList()) {
            long time = event.at().timestamp();
            switch (event) {
                case Event.LeaderChange change -> {
                    election = change;
                    int epoch = change.at().epoch();
                    all.add(new Participation(change.leaderId(), cluster, time, Kind.WON_ELECTION, epoch));
                    Stream<VoterKey> own = change.voters().stream().filter(voter -> holder.equals(OptionalInt.of(voter.id())));
                    Stream.concat(change.grantingVoters().stream(), own)
                        .forEach(voter -> all.add(new Participation(voter.id(), cluster, time, Kind.JOINED_EPOCH, epoch)));
                }
                case Event.Voters voters -> {
                    long offset = event.at().offset();
                    if (election != null && election.at().epoch() == event.at().epoch()) {
                        all.add(new Participation(election.leaderId(), cluster, time, Kind.WROTE_VOTERS, offset));
                    }
                    holder.stream().filter(node -> voters.voters().stream().anyMatch(voter -> voter.id() == node))
                        .forEach(node -> all.add(new Participation(node, cluster, time, Kind.FETCHED_VOTERS, offset)));
                }
                case Event.Control _, Event.OfCluster _, Event.OfTransaction _, Event.OfBroker _, Event.OfController _,
                    Event.Unusable _ -> { }
            }
        }
        return all;
    }
}
