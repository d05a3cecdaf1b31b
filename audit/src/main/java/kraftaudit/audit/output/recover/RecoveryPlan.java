package kraftaudit.audit.output.recover;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.event.Voter;

/**
 * How a quorum comes back: from which copy, with which voters, and what that loses. Nothing is written yet.
 *
 * @param clusterId       from meta.properties
 * @param dynamic         whether the log holds the voters (kraft.version 1); otherwise the settings of each node do
 * @param source          the copy that the new log begins with
 * @param addition        what is added after it
 * @param former          node ids of the last voters, as far as they are known
 * @param sure            node ids of the last voters that are proven committed; the same, or those before the last change
 * @param voters          the new voters, by id
 * @param nodes           every other node that is known, by id
 * @param metadataVersion level in force at the end of the kept log; empty if it is not known
 * @param loss            what the new quorum will not have
 * @param circumstances   what calls for further steps
 * @param preparation     what else the steps depend on; only this package reads it
 */
public record RecoveryPlan(String clusterId, boolean dynamic, Source source, Addition addition, List<Integer> former,
                           List<Integer> sure, List<NewVoter> voters, List<Node> nodes, OptionalInt metadataVersion, Loss loss,
                           Circumstances circumstances, Preparation preparation) {
    public RecoveryPlan {
        former = List.copyOf(former);
        sure = List.copyOf(sure);
        voters = List.copyOf(voters);
        nodes = List.copyOf(nodes);
    }

    /**
     * What calls for further steps.
     *
     * @param migrating whether a migration from ZooKeeper is under way
     * @param abandoned nodes that hold another history with the same cluster id, which is given up
     * @param lost      names of the topics of that history
     * @param strays    whether brokers may have set aside partition folders that the new quorum needs
     * @param topicIds  of the topics that the new quorum has
     * @param before    the offset at which the operator cut the log
     */
    public record Circumstances(boolean migrating, List<Integer> abandoned, List<String> lost, boolean strays,
        List<String> topicIds, OptionalLong before) {
        public Circumstances {
            abandoned = List.copyOf(abandoned);
            lost = List.copyOf(lost);
            topicIds = List.copyOf(topicIds);
        }
    }

    /**
     * The copy that the new log begins with.
     *
     * @param copy      its name
     * @param chosen    whether the operator named it; otherwise it is the best one
     * @param lastEpoch epoch of the last record kept
     * @param endOffset exclusive end of what is kept
     * @param brokenAt  first offset that is missing or damaged in its log; everything from there on is dropped
     * @param openFrom  offset of a metadata transaction that never ended; the new leader aborts it
     * @param timestamp of the last batch kept; -1 is none
     * @param files     segments and checkpoints that are kept, by name
     * @param wrongState how the state in its newest checkpoint, from which the new quorum starts, differs from the log
     */
    public record Source(String copy, boolean chosen, int lastEpoch, long endOffset, OptionalLong brokenAt, OptionalLong openFrom,
                         long timestamp, List<KeptFile> files, Optional<String> wrongState) {
        public Source {
            files = List.copyOf(files);
        }
    }

    /** A file of the source. Its first {@code length} bytes are kept. */
    public record KeptFile(CapturedFile file, long length) {
        /** Its own name, without folders. */
        public String name() {
            return file.ownName();
        }
    }

    /**
     * What follows the kept log. If changes can be lost, records that raise the producer ids and leader epochs come first. A
     * static
     * quorum gets no others, only the epoch in quorum-state.
     *
     * @param epoch        above every epoch seen in any copy
     * @param seenEpoch    the highest epoch seen in any copy
     * @param seenEnd      the highest log end seen in any copy
     * @param from         where the NoOp records begin
     * @param votersOffset offset of the batch that sets the voters
     * @param withVersion  whether that batch also sets kraft.version 1
     * @param timestamp    of every batch
     */
    public record Addition(int epoch, int seenEpoch, long seenEnd, long from, long votersOffset, boolean withVersion,
                           long timestamp) {
    }

    /**
     * A voter of the new quorum.
     *
     * @param voter      as the log will have it
     * @param copy       the copy whose directory is kept, with its directory id; empty for a new directory
     * @param identity   meta.properties of that copy, to be kept byte for byte; empty if a new one is written
     * @param logLength  bytes of all segments of that copy, to see whether its node has written more since; 0 without a copy
     * @param alsoBroker whether a broker with this id is registered: then the directory holds partitions as well
     * @param moved      whether its address is not the one in the copies, so that brokers do not find it
     */
    public record NewVoter(Voter voter, Optional<String> copy, Optional<CapturedFile> identity, long logLength,
                           boolean alsoBroker, boolean moved) {
        /** Whether the node gets a new directory. */
        public boolean fresh() {
            return copy.isEmpty();
        }
    }

    /**
     * A node that is not among the new voters.
     *
     * @param broker     whether it is registered as a broker
     * @param controller whether it was a controller
     * @param copied     whether a copy of it is here
     * @param ahead      whether it holds a checkpoint beyond the kept log, or records beyond the new voters: with them it would
     *                   stop, or show lost topics
     */
    public record Node(int id, boolean broker, boolean controller, boolean copied, boolean ahead) {
    }
}
