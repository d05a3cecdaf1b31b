package kraftaudit.audit.facts.account;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.CommonClock;
import kraftaudit.audit.facts.history.Discard;
import kraftaudit.audit.facts.history.DiscardedWrites;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.facts.replicas.MessageLoss;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.replay.account.Account;
import kraftaudit.replay.account.facts.Evidence;
import kraftaudit.replay.account.facts.Factor;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.facts.Inference;
import kraftaudit.replay.account.facts.Loss;
import kraftaudit.replay.account.facts.TopicImpact;
import kraftaudit.replay.account.facts.Trigger;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Chronicle;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.account.nodes.TimeIndex;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.LogEvent;

/** Hands what an analysis has read to the {@link Account}. */
public final class Accounts {
    private Accounts() {
    }

    /** Worked out once, for the whole history. */
    public static Account of(Analysis analysis) {
        return analysis.derived(Account.class, Accounts::find);
    }

    /**
     * Those that overlap the period of the analysis, the worst first. Where the nodes' clocks disagree, the account only widens
     * its times, so those incidents are left to the list of the metadata log, which corrects them.
     */
    public static List<IncidentAccount> incidents(Analysis period) {
        record InPeriod(List<IncidentAccount> incidents) {
        }
        return period.derivedForPeriod(InPeriod.class,
            _ -> new InPeriod(of(period).incidents().stream().filter(incident -> incident.time().overlaps(period.times()))
                .filter(incident -> !isOfOtherLog(incident.time().last(), period) && !followsThisLog(incident, period))
                .filter(incident -> incident.hasSeriousLoss()
                    || !hasSkew(incident, period) && !isToldByEarlierLog(incident, period))
                .toList()))
            .incidents();
    }

    /** A node that led a log of its own can go on fetching from the real quorum, and then has that one's older records too. */
    public static boolean isOfOtherLog(Incident incident, Analysis analysis) {
        return !incident.lasts() && isOfOtherLog(incident.until().timestamp(), analysis);
    }

    private static boolean isOfOtherLog(long end, Analysis analysis) {
        return analysis.whole().coverage().from().filter(first -> first.offset() == 0 && end < first.timestamp()).isPresent()
            && analysis.neighbours().stream()
                .anyMatch(other -> other.cluster().clusterIds().equals(analysis.cluster().clusterIds()));
    }

    /** The text logs of its nodes go on after a restore or a wipe has replaced a log. */
    private static boolean followsThisLog(IncidentAccount incident, Analysis analysis) {
        return analysis.quorum().generation().endedBy()
            .filter(end -> end.kind().isSuccession() && incident.time().first() >= end.time()).isPresent();
    }

    /** A restored log lacks the records of the undone time. A copy from before the restore has them, and tells it better. */
    private static boolean isToldByEarlierLog(IncidentAccount incident, Analysis analysis) {
        Interval time = incident.time();
        return analysis.quorum().isOfEarlierLog(time.first()) && analysis.quorum().isOfEarlierLog(time.last())
            && Generations.before(analysis).reversed().stream().takeWhile(earlier -> time.last() <= earlier.last().timestamp())
                .flatMap(earlier -> incidents(earlier).stream()).anyMatch(told -> told.time().overlaps(time));
    }

    private static boolean hasSkew(IncidentAccount incident, Analysis analysis) {
        return CommonClock.at(analysis, incident.span().from().latest()).skew().widest() > 0;
    }

    /** Whether partitions certainly refused writes, or the quorum held them up. */
    public static boolean didHarm(IncidentAccount incident) {
        return incident.impact().stream().anyMatch(TopicImpact::isCertain) || !incident.heldUp().isEmpty();
    }

    /** The writes that a replaced leader may have acknowledged with acks=1; none unless one of its losses is serious. */
    public static List<Loss> acknowledgedByLeader(IncidentAccount incident) {
        List<Loss> losses = incident.losses().stream().filter(loss -> loss.costsMessages() && loss.leader().isPresent()).toList();
        return losses.stream().anyMatch(Loss::isSerious) && !mayLoseCommitted(incident) ? losses : List.of();
    }

    /** Those whose serious losses are among some lines about truncations. */
    public static List<IncidentAccount> thatLost(List<LogEvent> cuts, Analysis analysis) {
        Set<String> places = cuts.stream().map(Accounts::place).collect(Collectors.toSet());
        return incidents(analysis).stream()
            .filter(incident -> acknowledgedByLeader(incident).stream().map(Accounts::place).anyMatch(places::contains)).toList();
    }

    private static String place(LogEvent cut) {
        return cut.field(Field.PARTITION).orElse("") + " " + cut.field(Field.OFFSET).orElse("");
    }

    private static String place(Loss loss) {
        return loss.partitions().getFirst() + " " + loss.first().orElseThrow();
    }

    /** After an unclean election, a truncation can have taken more than the writes with acks=1. */
    public static boolean mayLoseCommitted(IncidentAccount incident) {
        return incident.losses().stream().anyMatch(loss -> loss.kind() == Loss.Kind.COMMITTED);
    }

    /** The cause of an incident, if that is the replication between brokers, and no other fault had a part in it. */
    public static Optional<Fault> ofReplication(IncidentAccount incident) {
        List<Fault> causes = Trigger.faults(incident.triggers());
        boolean isOnlyCause = causes.size() == 1 && !incident.impact().isEmpty()
            && incident.factors().stream().flatMap(Factor::faults).allMatch(causes::contains);
        return causes.stream().filter(fault -> isOnlyCause && fault.isOfReplication()).findFirst();
    }

    /** Whether the records alone name a follower for what the account knows to be a fault of replication. */
    public static boolean replaces(IncidentAccount incident, Incident recorded) {
        return incident.time().overlaps(Interval.at(recorded.from().timestamp())) && recorded.absences().isEmpty()
            && recorded.episodes().getFirst().trigger().type() == Cause.Type.ISR_SHRANK && ofReplication(incident).isPresent();
    }

    /** The incident of the account that {@link #replaces} one of the records. */
    public static Optional<IncidentAccount> correcting(Incident recorded, Analysis analysis) {
        record OfReplication(TimeIndex<IncidentAccount> byTime) {
        }
        return analysis.derivedForPeriod(OfReplication.class, _ -> {
            TimeIndex<IncidentAccount> byTime = new TimeIndex<>();
            incidents(analysis).stream().filter(one -> ofReplication(one).isPresent())
                .forEach(one -> byTime.add(one, one.time()));
            return new OfReplication(byTime);
        }).byTime().near(Interval.at(recorded.from().timestamp())).filter(incident -> replaces(incident, recorded)).findFirst();
    }

    /** Whether a line about a truncation needs no diagnosis of its own: it is routine, or the account reports its loss. */
    public static Predicate<LogEvent> explainsTruncation(Analysis analysis) {
        Stream<Loss> routine = of(analysis).losses().stream().filter(
            loss -> loss.isCertain() && loss.kind() == Loss.Kind.HANDED_OVER && loss.fault().isPresent() && loss.isSmall());
        Set<String> cuts =
            Stream.concat(routine, incidents(analysis).stream().flatMap(incident -> acknowledgedByLeader(incident).stream()))
                .map(Accounts::place).collect(Collectors.toSet());
        return cut -> cuts.contains(place(cut));
    }

    private static Account find(Analysis analysis) {
        Chronicle chronicle = Histories.of(analysis).chronicle();
        List<Absence> absences = Stream
            .concat(chronicle.faults().stream(), analysis.incidents().stream().flatMap(incident -> incident.absences().stream()))
            .toList();
        // The nodes of a log that a restore has replaced are not down, although their copies end.
        List<NodeEnd> ends = analysis.quorum().generation().endedBy().isPresent() ? List.of() : ClusterEnd.of(analysis).nodes();
        return Account.of(analysis.quorum(), new Account.Replayed(analysis.health(), analysis.coverage(), analysis.end(),
            analysis.incidents(), absences, ends, counted(analysis)));
    }

    private static List<Loss> counted(Analysis analysis) {
        Stream<Loss> messages = Episode.only(Episode.Type.UNCLEAN_ELECTION, analysis.health().episodes()).stream()
            .filter(_ -> analysis.replicas().areExamined()).flatMap(election -> of(election, analysis.replicas().loss(election)));
        Stream<Loss> tails = DiscardedWrites.of(analysis).all().stream().filter(Discard::isNotable).map(Accounts::of);
        Stream<Loss> undone = analysis.quorum().generation().breaks().stream().filter(Break::lostCommits).map(Accounts::of);
        return Stream.of(messages, tails, undone).flatMap(losses -> losses).toList();
    }

    private static Stream<Loss> of(Episode election, MessageLoss loss) {
        long time = election.began().time();
        return loss.holder().stream().filter(holder -> holder.discard().orElseThrow().losesCommitted()).map(holder -> {
            Replica.Discard lost = holder.discard().orElseThrow();
            OptionalLong messages =
                lost.messages().all().isPresent() ? OptionalLong.of(lost.messages().committed()) : OptionalLong.empty();
            return new Loss(Loss.Kind.COMMITTED, true, List.of(holder.partition()), OptionalLong.of(lost.from()),
                OptionalLong.of(lost.end() - lost.from()), OptionalInt.empty(), When.by(time), time, Optional.empty(),
                Evidence.ofCopy(holder.broker(), Inference.FOLDERS_DIFFER),
                Optional.of(new Loss.Committed(lost.committedOffsets(), messages)));
        });
    }

    private static Loss of(Discard lost) {
        return new Loss(Loss.Kind.UNCOMMITTED_METADATA, true, List.of(), OptionalLong.of(lost.offset()),
            OptionalLong.of(lost.count()), lost.leader(), new When(lost.from(), lost.until().orElse(When.NEVER)),
            lost.until().orElse(lost.from()), Optional.empty(), Evidence.proven(lost.offset()).by(Inference.LOGS_DIFFER));
    }

    private static Loss of(Break restore) {
        long first = restore.undoneFrom();
        long kept = restore.undoneTime().first();
        return new Loss(Loss.Kind.COMMITTED_METADATA, true, List.of(), OptionalLong.of(first),
            restore.reached() > first ? OptionalLong.of(restore.reached() - first) : OptionalLong.empty(), OptionalInt.empty(),
            new When(kept < 0 ? When.LONG_AGO : kept, restore.time() < 0 ? When.NEVER : restore.time()), restore.time(),
            Optional.empty(), Evidence.proven(first).by(Inference.LOGS_DIFFER));
    }
}
