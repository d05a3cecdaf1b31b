package kraftaudit.audit.facts.replicas;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.reader.identity.LeaderEpochs;
import kraftaudit.reader.node.MessageCount;
import kraftaudit.replay.state.Entity;

/**
 * What one unclean election cost one partition, in committed messages.
 *
 * @param atMost     empty unless the former leader's folder is here as it was
 * @param holder     the folder with the most of what the new leader lacks
 * @param epochStart where the new leader's epoch begins; the loss began there or earlier
 */
public record MessageLoss(Evidence evidence, long atLeast, OptionalLong atMost, Optional<Replica> holder,
    OptionalLong epochStart) {

    /** What the files still show. */
    public enum Evidence {
        COUNTED,
        /** The former leader has matched its log to the new one, which leaves no trace of the rest. */
        OVERWRITTEN,
        /** The folder of the former or the new leader, or its segments, are not in the capture. */
        NOT_COPIED
    }

    static final MessageLoss NOT_COPIED = new MessageLoss(Evidence.NOT_COPIED, 0, OptionalLong.empty(), Optional.empty(),
        OptionalLong.empty());

    static MessageLoss of(Outlook outlook, Elections elections, Elections.Election election, Optional<BrokerCopy> former) {
        Entity partition = outlook.partition().orElseThrow();
        List<Replica> cut = Stream.concat(outlook.replicas().stream(), outlook.earlier().stream())
            .filter(one -> one.discard().isPresent() && elections.after(partition, one).equals(Optional.of(election))).toList();
        Optional<Replica> holder = cut.stream().max(Comparator.comparingLong((Replica one) -> count(one).committed())
            .thenComparing(one -> one.broker() == election.former()).thenComparingLong(one -> one.log().end()));
        boolean untouched = former.filter(copy -> !copy.changing() && copy.metadataEnd() > 0
            && copy.metadataEnd() <= election.at().offset()).isPresent();
        // Only what the former leader held when it stopped is an upper bound.
        Optional<Replica> last = cut.stream().filter(one -> one.broker() == election.former()
            && (untouched && !outlook.earlier().contains(one) || one.why() == Why.ALREADY_STRAY)).findFirst();
        Optional<Replica> served = outlook.served(election.former());
        OptionalLong most = last.isPresent() ? count(last.get()).all()
            : untouched && served.filter(one -> one.why() == Why.MATCHES_LEADER).isPresent() ? OptionalLong.of(0)
            : OptionalLong.empty();
        long least = holder.map(one -> count(one).committed()).orElse(0L);
        boolean counted = most.isPresent() && most.getAsLong() >= least;
        boolean returned = !untouched && served.filter(one -> one.why().fate() == Fate.KEPT).isPresent();
        return new MessageLoss(counted ? Evidence.COUNTED : returned ? Evidence.OVERWRITTEN : Evidence.NOT_COPIED, least,
            counted ? most : OptionalLong.empty(), holder, outlook.replicas().stream().flatMap(one -> one.folder().stream())
                .flatMap(folder -> folder.epochs().stream()).filter(start -> start.epoch() == election.epoch())
                .mapToLong(LeaderEpochs.Start::startOffset).min());
    }

    /** The committed offsets that the new leader lacks, if the copy has no batch headers to count their messages by. */
    public long uncountedOffsets() {
        return holder.flatMap(Replica::discard).filter(discard -> discard.messages().equals(MessageCount.UNKNOWN))
            .map(Replica.Discard::committedOffsets).orElse(0L);
    }

    private static MessageCount count(Replica replica) {
        return replica.discard().orElseThrow().messages();
    }
}
