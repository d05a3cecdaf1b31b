package kraftaudit.audit.remedy.members;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.copies.SideTopics;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.lineage.SecondLogs;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.textlog.NodeLog;

/**
 * The histories whose nodes were meant to be one cluster.
 *
 * @param kept    the one that is the cluster
 * @param foreign those that a wrong format or a wrong list of voters has begun beside it
 */
public record Rivals(Analysis kept, List<Analysis> foreign) {
    static Rivals of(Analysis analysis) {
        return analysis.derived(Rivals.class, Rivals::find);
    }

    private static Rivals find(Analysis analysis) {
        Rivals sameId = withOneId(analysis);
        Analysis kept = hostOf(sameId.kept());
        Rivals own = kept == sameId.kept() ? sameId : withOneId(kept);
        Stream<Analysis> strangers = kept.neighbours().stream()
            .filter(other -> haveOtherIds(other, kept) && hostOf(withOneId(other).kept()) == kept);
        return new Rivals(kept, Stream.concat(own.foreign().stream(), strangers).toList());
    }

    /** A history with topics and another cluster id, whose controllers may have been formatted again to make the kept one. */
    public Optional<Analysis> perhapsReplaced() {
        return withMostTopics(foreign.stream().filter(other -> haveOtherIds(other, kept))
            .filter(other -> SideTopics.namesIn(kept).isEmpty() || !claimedBy(other).isEmpty()));
    }

    /** The kept history, and one with the same cluster id that has topics of its own. */
    public Optional<TwoHistories> twins() {
        return withMostTopics(foreign.stream().filter(other -> !haveOtherIds(other, kept)))
            .map(other -> new TwoHistories(kept, other));
    }

    /** Either of those other histories, if a plan recovers it in place of the kept one. */
    public Optional<Analysis> toBringBack() {
        return withMostTopics(Stream.concat(perhapsReplaced().filter(this::outweighs).stream(),
            twins().map(TwoHistories::anew).filter(anew -> SideTopics.kept(kept, anew) == anew).stream()));
    }

    /** Whether another history began after the kept one, as a cluster does that a recovery has given up. */
    boolean isNewer(Analysis other) {
        return birth(other) > birth(kept);
    }

    /** With equally many topics, only a common name shows that the other history is the old one, and not a stranger's. */
    private boolean outweighs(Analysis replaced) {
        List<String> topics = SideTopics.namesIn(replaced);
        long own = SideTopics.inUse(kept);
        if (own > 0 && isNewer(replaced)) {
            return false;
        }
        return topics.size() > own || topics.size() == own && !Collections.disjoint(topics, Set.copyOf(SideTopics.namesIn(kept)));
    }

    private static Optional<Analysis> withMostTopics(Stream<Analysis> histories) {
        return histories.filter(one -> !SideTopics.namesIn(one).isEmpty())
            .max(Comparator.comparingInt(one -> SideTopics.namesIn(one).size()));
    }

    /** The nodes of the kept history that another one has as its voters. */
    public List<Integer> claimedBy(Analysis other) {
        return QuorumSigns.atEnd(other).voters().stream().filter(ids(kept)::contains).toList();
    }

    static boolean haveOtherIds(Analysis one, Analysis other) {
        List<String> own = one.cluster().clusterIds();
        return !own.isEmpty() && !other.cluster().clusterIds().isEmpty()
            && Collections.disjoint(own, other.cluster().clusterIds());
    }

    /**
     * The quorum under another cluster id that the nodes of a history call, or else the history itself. If each can elect a
     * leader, one that is in use comes first, then the larger and the older one.
     */
    private static Analysis hostOf(Analysis history) {
        List<Analysis> all = Stream.concat(Stream.of(history), history.neighbours().stream()
            .filter(other -> haveOtherIds(other, history) && Collections.disjoint(ids(other), ids(history))
                && !Collections.disjoint(called(other), called(history)) && withOneId(other).kept() == other)).toList();
        // Unrelated clusters can have the same addresses, but each of them then names only controllers that it has.
        long controllers = history.settings().entrySet().stream()
            .filter(node -> node.getValue().isController() && !hasLeft(history, node.getKey())).count();
        boolean callsStrangers = called(history).stream().distinct().count() > controllers;
        if (all.size() == 1 || ids(history).isEmpty() || !callsStrangers) {
            return history;
        }
        return all.stream().filter(one -> canElect(one, all))
            .min(Comparator.comparing((Analysis one) -> isUnused(one, all))
                .thenComparingInt(one -> -QuorumSigns.atEnd(one).voters().size()).thenComparingLong(Rivals::birth)
                .thenComparing(one -> ids(one).toString())).orElse(history);
    }

    /** Whether only a text log shows a node in this history, and that log goes on under another cluster id. */
    private static boolean hasLeft(Analysis history, int node) {
        return !ids(history).contains(node)
            && history.textLogs().ofNode(node).stream().map(NodeLog::continuedIn).anyMatch(Optional::isPresent);
    }

    /** Whether it has records and one of its voters, and the other histories have not taken a majority of those. */
    private static boolean canElect(Analysis history, List<Analysis> all) {
        List<Integer> taken = all.stream().filter(other -> other != history).flatMap(other -> ids(other).stream()).toList();
        return history.last().offset() >= 0 && !Collections.disjoint(QuorumSigns.atEnd(history).voters(), ids(history))
            && QuorumSigns.atEnd(history).worksWithout(taken);
    }

    private static Rivals withOneId(Analysis analysis) {
        List<Analysis> all = SecondLogs.family(analysis).toList();
        Rivals alone = new Rivals(analysis, List.of());
        if (all.size() == 1) {
            return alone;
        }
        Analysis kept = Collections.min(all, Comparator.comparing((Analysis one) -> isUnused(one, all))
            .thenComparingLong(Rivals::birth).thenComparing(one -> ids(one).toString()));
        List<Analysis> foreign = all.stream().filter(other -> other != kept && belongsTo(other, kept)).toList();
        List<Integer> voters = QuorumSigns.atEnd(kept).voters();
        List<Integer> taken = foreign.stream().flatMap(other -> ids(other).stream()).toList();
        // If only brokers are left of the old history, the new one may well be the cluster by now.
        boolean hasControllers = !Collections.disjoint(voters, ids(kept)) || QuorumSigns.atEnd(kept).worksWithout(taken);
        boolean isAmong = kept == analysis || foreign.stream().anyMatch(other -> other == analysis);
        return hasControllers && isAmong ? new Rivals(kept, foreign) : alone;
    }

    /** Whether it has nothing to lose, and no claim on the nodes of the others. */
    private static boolean isUnused(Analysis history, List<Analysis> all) {
        List<Integer> voters = QuorumSigns.atEnd(history).voters();
        boolean claimsOthers = all.stream().anyMatch(other -> other != history && !Collections.disjoint(voters, ids(other)));
        boolean isYoung = birth(history) != Long.MIN_VALUE;
        return isYoung && !claimsOthers && Stream.of(kraftaudit.replay.state.Kind.TOPIC, kraftaudit.replay.state.Kind.ACL)
            .allMatch(kind -> history.end().map(end -> end.count(kind)).orElse(0) == 0);
    }

    /** A history that has already deleted its first segment is older than any that has not. */
    private static long birth(Analysis history) {
        if (history.cluster().main().filter(main -> main.held().startOffset() > 0).isPresent()) {
            return Long.MIN_VALUE;
        }
        return history.coverage().from().map(Origin::timestamp).orElse(Long.MAX_VALUE);
    }

    /**
     * Unrelated clusters can have the same id, such as that of a container image. They then have the same node ids and
     * addresses too, whereas a twin has an address of its own.
     */
    private static boolean belongsTo(Analysis other, Analysis kept) {
        boolean sharesVoters = !Collections.disjoint(ids(other), QuorumSigns.atEnd(kept).voters())
            || !Collections.disjoint(ids(kept), QuorumSigns.atEnd(other).voters());
        boolean callsTheSame = !Collections.disjoint(called(other), called(kept));
        if (Collections.disjoint(ids(other), ids(kept))) {
            return sharesVoters || callsTheSame || listsOnlyItself(other);
        }
        return callsTheSame && machines(other).allMatch(one -> machines(kept).filter(own -> own.copy().id() == one.copy().id())
            .map(Machine::claimant).allMatch(one.claimant()::hasOtherAddressThan));
    }

    static Stream<Machine> machines(Analysis history) {
        return history.nodes().stream().map(copy -> new Machine(copy, history));
    }

    private static boolean listsOnlyItself(Analysis history) {
        return ids(history).size() == 1 && history.settings().values().stream()
            .anyMatch(settings -> settings.voterIds().equals(ids(history)));
    }

    private static List<String> called(Analysis history) {
        return history.settings().values().stream().flatMap(settings -> settings.controllers().stream()).toList();
    }

    public static List<Integer> ids(Analysis history) {
        return machines(history).map(machine -> machine.otherId().orElse(machine.copy().id())).toList();
    }
}
