package kraftaudit.audit.facts.replicas;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import kraftaudit.reader.identity.LeaderEpochs;
import kraftaudit.replay.plan.crash.BestReplica;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.crash.Leadership;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.PartitionState;
import kraftaudit.replay.state.Partitions;

/**
 * Shows, folder by folder, what happens once the brokers of a partition meet. Who can lead and who is short comes from the model
 * of a restart.
 */
final class Replication {
    private final Outlook loaded;
    private final Entity partition;
    private final PartitionState state;
    private final Map<Integer, FolderSorting> brokers;
    private final Replicas all;
    private final Elections elections;
    /** The leader if it runs, or else all who can become it. */
    private final List<Integer> candidates;
    private final boolean electing;
    private final Optional<Replica> leader;
    /** Present if a start elects a leader. */
    private final Optional<ClusterAtEnd.Partition> model;

    /** @param loaded as each broker loads it */
    Replication(Outlook loaded, Map<Integer, FolderSorting> brokers, Metadata metadata, Replicas all) {
        this.loaded = loaded;
        this.brokers = brokers;
        this.all = all;
        elections = all.elections();
        partition = loaded.partition().orElseThrow();
        state = metadata.state().orElseThrow().certain(partition);
        electing = state.leader() < 0 || isDown(state.leader());
        model = electing ? all.leadership(partition).map(any -> all.model(loaded)) : Optional.empty();
        candidates = electing ? possibleLeaders() : List.of(state.leader());
        leader = electing ? loaded.best(one -> one.isServed() && candidates.contains(one.broker()))
            .or(() -> loaded.replicas().stream().filter(one -> leadsAlone(one) && isEmpty(one)).findFirst())
            : loaded.served(state.leader()).or(() -> loaded.best(one -> one.isServed() && state.isr().has(one.broker())));
    }

    private List<Integer> possibleLeaders() {
        return model.isEmpty() ? Outlook.candidates(state)
            : all.possibleLeaders(partition, Set.of()).stream().filter(id -> id != Leadership.NONE).toList();
    }

    private boolean isDown(int broker) {
        return all.liveness(broker).mayBeDown();
    }

    /** @param earlier its folders in older copies of the nodes */
    Outlook outlook(List<Replica> earlier) {
        return new Outlook(loaded.name(), loaded.partition(), loaded.replicas().stream().map(this::meet).toList(),
            earlier.stream().map(this::counted).filter(replica -> replica.discard().isPresent()).toList());
    }

    private boolean isStopped(int broker) {
        return brokers.containsKey(broker) && !brokers.get(broker).broker().changing();
    }

    private boolean leadsAlone(Replica replica) {
        return candidates.equals(List.of(replica.broker()));
    }

    private boolean isEmpty(Replica replica) {
        return replica.why() == Why.FOLLOWS_WITHOUT_FOLDER || replica.why() == Why.IN_USE && isStopped(replica.broker())
            && brokers.get(replica.broker()).isEmptied(replica.folder().orElseThrow());
    }

    private Replica meet(Replica replica) {
        if (replica.why() != Why.IN_USE && !isEmpty(replica)) {
            return setAside(replica);
        }
        // Without a leader, the log of a running broker stands still too.
        boolean standsStill = isDown(replica.broker()) || state.leader() == Leadership.NONE;
        boolean mayLead = electing && standsStill && candidates.contains(replica.broker());
        if (leadsAlone(replica)) {
            return replica.because(isEmpty(replica) ? Why.LEADS_WITHOUT_FOLDER : mayLead && isShort(replica) ? Why.LEADS_SHORT
                : Why.IN_USE);
        } else if (mayLead && isShort(replica)) {
            return replica.because(Why.ORDER_DECIDES);
        } else if (mayLead && all.mayBeBehind(replica.broker()) && !isEmpty(replica) && hasUnknownLog()) {
            return replica.because(Why.NOT_COMPARED);
        } else if (isEmpty(replica)) {
            return replica.because(candidates.isEmpty() ? Why.NO_METADATA : Why.FOLLOWS_WITHOUT_FOLDER);
        }
        return leader.filter(one -> one == replica).isPresent() ? replica : follow(replica);
    }

    /** A folder that is not served can still be the only one with what the leader lacks. */
    private Replica setAside(Replica replica) {
        return switch (replica.why()) {
            case EXPIRES -> replica.folder().orElseThrow().segments().size() == 1 && leadsAlone(replica) ? replica.cutAt(0)
                : replica;
            case NOT_ASSIGNED, ALREADY_STRAY, MARKED_DELETED, NO_TOPIC_ID, WRONG_NAME, DAMAGED_END, TWICE,
                MALFORMED_FILE -> counted(replica);
            default -> replica;
        };
    }

    private boolean isShort(Replica replica) {
        return model.filter(known -> known.leadership().replicas().contains(replica.broker())
            && BestReplica.isShort(known, replica.broker())).isPresent();
    }

    private boolean hasUnknownLog() {
        return model.stream().flatMap(known -> known.replicas().stream())
            .anyMatch(replica -> replica.log().isEmpty() && loaded.served(replica.broker()).isPresent());
    }

    private Replica follow(Replica replica) {
        Replica counted = counted(replica);
        if (counted.discard().isPresent()) {
            return counted.because(Why.DIVERGED);
        } else if (fork(replica).isPresent() && replica.log().exact()) {
            return replica.because(Why.MATCHES_LEADER);
        }
        boolean settled = replica.committedEnd() == replica.log().end()
            && (replica.log().exact() || replica.disk().orElseThrow().stoppedInOrder());
        boolean sameEpoch = leader.filter(one -> one.log().lastEpoch() == replica.log().lastEpoch()
            && (!electing || one.log().end() >= replica.log().end())).isPresent();
        return replica.log().exact() && !replica.log().hasRecords() || state.isr().has(replica.broker())
            || (settled || sameEpoch) && elections.after(partition, replica).isEmpty() ? replica
            : replica.because(Why.NOT_COMPARED);
    }

    private Replica counted(Replica replica) {
        OptionalLong fork = fork(replica);
        return fork.isPresent() ? replica.cutAt(fork.getAsLong()) : replica;
    }

    private OptionalLong fork(Replica replica) {
        if (leader.isEmpty() || leader.get() == replica || replica.folder().isEmpty()) {
            return OptionalLong.empty();
        }
        Replica lead = leader.get();
        if (isEmpty(lead)) {
            return leadsAlone(lead) ? OptionalLong.of(0) : OptionalLong.empty();
        }
        List<LeaderEpochs.Start> epochs = new ArrayList<>(lead.folder().orElseThrow().epochs());
        if (electing && leadsAlone(lead) && isDown(lead.broker()) && lead.log().exact()) {
            epochs.removeIf(start -> start.startOffset() >= lead.log().end());
            epochs.add(new LeaderEpochs.Start(Integer.MAX_VALUE, lead.log().end()));
        } else if (isOutdated(lead, epochs)) {
            return OptionalLong.empty();
        }
        if (replica.why() == Why.MALFORMED_FILE && replica.folder().get().epochs().isEmpty()) {
            return Fork.atLatest(replica.log().lastEpoch(), epochs);
        }
        return Fork.of(replica.folder().get().epochs(), replica.log().end(), epochs);
    }

    /** A copy from before its broker was elected may have been truncated itself since. */
    private boolean isOutdated(Replica lead, List<LeaderEpochs.Start> epochs) {
        long known = brokers.get(lead.broker()).broker().metadataEnd();
        return !isDown(lead.broker()) && epochs.stream().noneMatch(start -> start.epoch() == state.leaderEpoch())
            && partition.origin(Partitions.LEADER).filter(at -> at.offset() < known).isEmpty();
    }
}
