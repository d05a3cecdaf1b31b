package kraftaudit.audit.start;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.advice.Action.Type;
import kraftaudit.audit.advice.Assessment;
import kraftaudit.audit.advice.Assessment.Role;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.diagnosis.Nodes;
import kraftaudit.audit.replicas.BrokerCopy;
import kraftaudit.audit.replicas.Replica;
import kraftaudit.audit.replicas.Why;
import kraftaudit.audit.words.IncidentWords;
import kraftaudit.audit.words.Names;
import kraftaudit.audit.words.TimeWords;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.crash.AssumedRecovery;
import kraftaudit.replay.crash.Liveness;

/** N06: partitions in which a start lets a replica lead that lacks what another one has, as after a power loss. */
final class CrashChecks {
    private static final String COPY_TOO = "Copy the log directories too, and repeat the audit. If they are gone for good, "
        + "repeat it with the node's new, empty directories and its server.properties. Until then, this plan cannot promise to "
        + "keep the messages that only they hold, or that Kafka elects a complete replica.";

    private final Analysis analysis;
    private final Nodes nodes;
    private final List<ShortLeader> atStake;

    private CrashChecks(Analysis analysis) {
        this.analysis = analysis;
        nodes = Nodes.of(analysis);
        atStake = ShortLeader.of(analysis);
    }

    /** One problem for each broker that must not start as it is. Together they are one diagnosis. */
    static List<Problem> of(Analysis analysis) {
        if (!analysis.replicas().areExamined()) {
            return List.of();
        }
        CrashChecks checks = new CrashChecks(analysis);
        return Stream.concat(checks.shortLeaders().stream(), checks.notCompared().stream()).toList();
    }

    private List<Problem> shortLeaders() {
        List<Integer> brokers = atStake.stream().flatMap(one -> one.brokers().stream()).distinct().sorted().toList();
        List<Problem> found = new ArrayList<>();
        List<Action> repair = brokers.isEmpty() ? List.of() : new CrashRepair(analysis, nodes.quorum(), atStake).actions();
        for (int broker : brokers) {
            List<ShortLeader> own = atStake.stream().filter(one -> one.brokers().contains(broker)).toList();
            boolean certain = nodes.liveness(broker).isKnownDown() && own.stream().anyMatch(one -> one.replicas().stream()
                .anyMatch(replica -> replica.broker() == broker && one.committedBeyond(replica) > 0));
            String what = (nodes.liveness(broker).isKnownDown() ? "" : "if it is down, ") + "it can become the leader of "
                + Problem.some(own.stream().map(one -> one.outlook().name()))
                + " without all messages, and the other replicas would then discard them";
            Assessment part = found.isEmpty() ? diagnosis(brokers).needs(repair)
                : Assessment.of(Urgency.ACT_NOW, Liveness.LOST_TAIL, "").as(Role.DETAIL).about(List.of(broker));
            found.add(Problem.of("N06", certain ? Problem.Effect.LOSES : Problem.Effect.ENDANGERS, analysis.replicas()
                .node(broker).orElseThrow(),
                what, Action.of(Type.KEEP_DOWN, "Keep it stopped, and follow the plan of `kraft-audit partitions --output`."))
                .assessed(any -> part));
        }
        return found;
    }

    private Assessment diagnosis(List<Integer> brokers) {
        List<Integer> down = atStake.stream().flatMap(one -> one.outlook().replicas().stream()).map(Replica::broker)
            .filter(id -> nodes.liveness(id).mayBeDown()).distinct().sorted().toList();
        List<Integer> unsure = down.stream().filter(id -> !nodes.liveness(id).isKnownDown()).toList();
        String order = unsure.isEmpty() ? "Do not start " + nodes.name(down) + " yet."
            : "If " + nodes.name(down) + Names.verb(down.size(), "is down, do not start it", "are down, do not start them")
                + " yet.";
        String condition = unsure.isEmpty() ? "" : "If all are running, these are copies of live nodes and this plan is not "
            + "needed. If only some are down, name them with --stopped=IDS and repeat the audit.";
        return Assessment.of(Urgency.ACT_NOW, Liveness.LOST_TAIL, order + " A start can destroy acknowledged messages in "
            + Names.count(atStake.size(), "partition") + ".").as(Role.CAUSE).about(down)
            .affecting(atStake.stream().map(one -> one.outlook().name()).toList())
            .shownBy(atStake.stream().flatMap(one -> one.replicas().stream()).filter(one -> one.folder().isPresent())
                .map(Replica::place).toList())
            .because(causes(down)).because(example(brokers)).at(crashed(down).isEmpty() ? -1 : analysis.last().timestamp())
            .needs(Action.of(Type.KEEP_DOWN, down, condition)).needs(uncopied().stream().toList());
    }

    private boolean wentBack() {
        return analysis.recovery().filter(AssumedRecovery::wentBack).isPresent();
    }

    /** The brokers that died while the metadata shows them running. */
    private List<Integer> crashed(List<Integer> down) {
        return down.stream().filter(id -> nodes.liveness(id).mayHaveLostWrites() && nodes.liveness(id) != Liveness.OLDER_DISK
            && analysis.replicas().node(id).filter(node -> node.phase() == Broker.Phase.ONLINE && !node.blank()).isPresent())
            .toList();
    }

    private List<String> causes(List<Integer> down) {
        if (wentBack()) {
            return List.of("The recovered log has the leaders and in-sync replicas of an earlier time.");
        }
        List<String> causes = new ArrayList<>();
        List<Integer> crashed = crashed(down);
        if (!crashed.isEmpty()) {
            boolean sure = crashed.stream().allMatch(id -> nodes.liveness(id).isKnownDown());
            String stopped = sure ? " stopped" : Names.verb(crashed.size(), "seems", "seem") + " to have stopped";
            causes.add(IncidentWords.sentence(nodes.name(crashed) + stopped + " at " + TimeWords.second(analysis.last()
                .timestamp())
                + " without shutting down, as in a power loss") + " Kafka does not sync topic data to disk.");
        }
        List<Integer> older = down.stream().filter(id -> nodes.liveness(id) == Liveness.OLDER_DISK).toList();
        if (!older.isEmpty()) {
            causes.add("The files of " + nodes.name(older) + " are older than the metadata says: the disk was restored from a "
                + "snapshot, or the copy is old. If only the copy is old, take a new one and repeat the audit.");
        }
        return causes;
    }

    private String example(List<Integer> brokers) {
        ShortLeader worst = Collections.max(atStake, Comparator.comparingLong(one -> one.committedBeyond(shortest(one))));
        Replica replica = shortest(worst);
        String example = worst.outlook().name() + " is shorter on broker " + replica.broker() + " than on broker "
            + worst.best().broker();
        if (replica.folder().isEmpty()) {
            example = worst.outlook().name() + " has no folder on broker " + replica.broker();
        } else if (worst.committedBeyond(replica) > 0) {
            example = worst.outlook().name() + " ends at " + replica.log().end() + " on broker " + replica.broker() + ", but "
                + worst.best().committedEnd() + " was committed";
        }
        return "Kafka can elect " + Names.nodes("broker", brokers)
            + " although messages are missing there, and the replicas that still "
            + "have those messages would truncate. For example, " + example + ".";
    }

    private static Replica shortest(ShortLeader one) {
        return Collections.min(one.replicas(), Comparator.comparingLong(replica -> replica.log().end()));
    }

    private Optional<Action> uncopied() {
        List<Integer> brokers = atStake.stream().flatMap(one -> one.outlook().replicas().stream())
            .filter(replica -> replica.why() == Why.NOT_COPIED).map(Replica::broker).distinct().toList();
        return copyToo(brokers);
    }

    /** A broker whose empty directories are here gets a step of its own, which formats them. */
    private Optional<Action> copyToo(List<Integer> brokers) {
        List<Integer> absent = brokers.stream()
            .filter(id -> analysis.replicas().node(id).filter(BrokerCopy::isUnformatted).isEmpty()).toList();
        return absent.isEmpty() ? Optional.empty() : Optional.of(Action.of(Type.CHECK, absent, COPY_TOO));
    }

    /** After a crash, replicas that cannot be compared with each other give no all-clear. */
    private List<Problem> notCompared() {
        List<Problem> found = new ArrayList<>();
        for (int broker : crashed(nodes.brokers())) {
            BrokerCopy node = analysis.replicas().node(broker).orElseThrow();
            BrokerRows rows = new BrokerRows(node, analysis.replicas().outlooks());
            List<Replica> listed = rows.where(one -> one.why() == Why.NOT_COMPARED && !one.log().exact() && canLead(rows, one));
            List<Replica> alone = rows.where(one -> (one.why() == Why.LEADS_SHORT || one.why() == Why.ORDER_DECIDES)
                && atStake.stream().noneMatch(stake -> stake.outlook() == rows.outlook(one))
                && rows.outlook(one).replicas().stream().anyMatch(other -> other.why() == Why.NOT_COPIED));
            if (!listed.isEmpty()) {
                found.add(Problem.of("N06", Problem.Effect.ENDANGERS, node,
                    (wentBack() ? "the recovered log may be out of date" : "it stopped without shutting down")
                        + ", and the listing of `collect` does not show whether it still has all of " + BrokerRows.names(listed),
                    Action.of(Type.HOLD, "Leave it stopped, and run `kraft-audit partitions` on the log directories of all "
                        + "brokers. It reads only the ends of their logs.")).affecting(listed));
            }
            if (!alone.isEmpty()) {
                found.add(Problem.of("N06", Problem.Effect.ENDANGERS, node, (nodes.liveness(broker).isKnownDown() ? ""
                    : "if it is down, ")
                    + "it can become the leader of " + BrokerRows.names(alone) + ", whose logs end below their high watermarks. "
                    + "The rest may be on " + Names.nodes("broker", uncopied(rows, alone)) + ", whose replicas were not copied",
                    copyToo(uncopied(rows, alone)).stream().toArray(Action[]::new)).affecting(alone));
            }
        }
        return found;
    }

    private static List<Integer> uncopied(BrokerRows rows, List<Replica> replicas) {
        return replicas.stream().flatMap(one -> rows.outlook(one).replicas().stream())
            .filter(other -> other.why() == Why.NOT_COPIED).map(Replica::broker).distinct().sorted().toList();
    }

    private boolean canLead(BrokerRows rows, Replica replica) {
        return analysis.replicas().possibleLeaders(rows.outlook(replica).partition().orElseThrow(), Set.of())
            .contains(replica.broker());
    }
}
