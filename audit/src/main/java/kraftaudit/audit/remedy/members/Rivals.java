package kraftaudit.audit.remedy.members;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.copies.SideTopics;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.lineage.SecondLogs;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.replay.lineage.UnrelatedLogs;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.textlog.NodeLog;

/**
 * The histories whose nodes were meant to be one cluster.
 *
 * @param kept    the one that is the cluster
 * @param foreign those that a wrong format or a wrong list of voters has begun beside it
 */
public record Rivals(Analysis kept, List<Analysis> foreign) {
    public static Rivals of(Analysis analysis) {
        return analysis.derived(Rivals.class, Rivals::find);
    }

    /** A side that a plan keeps needs no recovery if it has a quorum of its own. The nodes of the others then join that. */
    private static Rivals find(Analysis analysis) {
        Rivals usual = byAge(analysis);
        List<Analysis> all = usual.histories();
        if (all.size() == 1) {
            return usual;
        }
        List<Analysis> wanted = all.stream().anyMatch(Analysis::isChosen) ? all.stream().filter(Analysis::isChosen).toList()
            : all.stream().filter(SideTopics::mayHaveMessages).toList();
        return wanted.size() == 1 && usual.goesOn(wanted.getFirst())
            ? new Rivals(wanted.getFirst(), all.stream().filter(other -> other != wanted.getFirst()).toList()) : usual;
    }

    private static Rivals byAge(Analysis analysis) {
        Rivals sameId = withOneId(analysis);
        Analysis kept = hostOf(sameId.kept());
        Rivals own = kept == sameId.kept() ? sameId : withOneId(kept);
        Stream<Analysis> strangers = kept.neighbours().stream()
            .filter(other -> haveOtherIds(other, kept) && hostOf(withOneId(other).kept()) == kept);
        return new Rivals(kept, Stream.concat(own.foreign().stream(), strangers).toList());
    }

    /** The kept history, the foreign ones, and any that has replaced one of them or was replaced by it. */
    List<Analysis> histories() {
        List<Analysis> all = new ArrayList<>(List.of(kept));
        all.addAll(foreign);
        kept.neighbours().stream().filter(other -> all.stream().noneMatch(one -> one.cluster() == other.cluster()))
            .filter(other -> all.stream().anyMatch(one -> hasReplaced(one, other) || hasReplaced(other, one))).toList()
            .forEach(all::add);
        return all;
    }

    private static boolean hasReplaced(Analysis anew, Analysis old) {
        return overwrites(anew, old) || hasReformatted(anew, old);
    }

    static boolean hasReformatted(Analysis anew, Analysis old) {
        return UnrelatedLogs.of(old.cluster(), anew.cluster()).filter(logs -> !logs.reformattedVoters().isEmpty()).isPresent();
    }

    private static boolean overwrites(Analysis anew, Analysis old) {
        return UnrelatedLogs.of(old.cluster(), anew.cluster()).filter(logs -> logs.isOtherNewer() && !logs.splices().isEmpty())
            .isPresent();
    }

    /** Whether one of the histories has a majority of its voters, and is not a part of another quorum that has one too. */
    boolean hasMajority(Analysis history) {
        List<Analysis> all = histories();
        return canElect(history, all, this::nodes) && all.stream()
            .noneMatch(other -> other != history && canElect(other, all, this::nodes) && isPartOf(history, other));
    }

    /** The same, if the voters whose side is unknown can be on this one. */
    boolean mayHaveMajority(Analysis history) {
        List<Analysis> others = histories().stream().filter(other -> other != history).toList();
        return hasMajority(history) || history.last().offset() >= 0
            && QuorumSigns.atEnd(history).worksWithout(others.stream().flatMap(other -> nodes(other).stream()).toList())
            && others.stream().noneMatch(other -> hasMajority(other) && isPartOf(history, other));
    }

    /** Whether another quorum counts a controller of a history among its voters. */
    private boolean isPartOf(Analysis history, Analysis other) {
        return !Collections.disjoint(Ids.common(QuorumSigns.atEnd(history).voters(), nodes(history)),
            Ids.minus(QuorumSigns.atEnd(other).voters(), nodes(other)));
    }

    /** The nodes on the side of a history, whether they were copied or not. */
    private List<Integer> nodes(Analysis history) {
        return Ids.union(ids(history), UncopiedNodes.on(history, histories()));
    }

    /** The nodes of the kept cluster that were not copied, and were last seen with a foreign log. */
    List<Integer> uncopiedStrays() {
        return foreign.stream().flatMap(other -> UncopiedNodes.on(other, histories()).stream())
            .filter(Nodes.of(kept).all()::contains).sorted().toList();
    }

    /** Whether its quorum can go on as it is. Only a recovery sorts out logs that have got mixed. */
    private boolean goesOn(Analysis history) {
        return hasMajority(history) && history.unreplayable(history.cluster().main().orElseThrow()).isEmpty()
            && histories().stream().noneMatch(other -> overwrites(history, other) || overwrites(other, history));
    }

    /** Whether a plan for the kept history gives up messages that the operator has not chosen to give up. */
    boolean needsChoice() {
        return !kept.isChosen() && histories().stream().skip(1).anyMatch(SideTopics::mayHaveMessages);
    }

    /** A history with topics and another cluster id, whose controllers may have been formatted again to make the kept one. */
    public Optional<Analysis> perhapsReplaced() {
        return withMostAtStake(foreign.stream().filter(other -> haveOtherIds(other, kept)).filter(other ->
            SideTopics.namesIn(kept).isEmpty() || !claimedBy(other).isEmpty() || SideTopics.kept(kept, other) == other));
    }

    /** The kept history, and one with the same cluster id that has topics of its own. */
    public Optional<TwoHistories> twins() {
        return withMostAtStake(foreign.stream().filter(other -> !haveOtherIds(other, kept)))
            .map(other -> new TwoHistories(kept, other));
    }

    /** Either of those other histories, if a plan recovers it in place of the kept one. */
    public Optional<Analysis> toBringBack() {
        return withMostAtStake(Stream.concat(perhapsReplaced().filter(this::outweighs).stream(),
            twins().map(TwoHistories::anew).filter(anew -> SideTopics.kept(kept, anew) == anew).stream()));
    }

    /** Whether the kept cluster was formatted in place of another one, or a plan takes it to be. */
    public boolean wasReplaced(Analysis other) {
        return Stream.concat(toBringBack().stream(), perhapsReplaced().filter(old -> !isNewer(old)).stream())
            .anyMatch(other::equals);
    }

    /** Whether another history began after the kept one, as a cluster does that a recovery has given up. */
    boolean isNewer(Analysis other) {
        return birth(other) > birth(kept);
    }

    /** Whether the kept history is not the cluster's first one, and is only kept for its messages or by the operator's choice. */
    boolean keepsNewer() {
        Rivals usual = byAge(kept);
        return !foreign.isEmpty() && (usual.kept != kept || usual.foreign.isEmpty());
    }

    /** If all topics are empty, those of the replaced cluster win, because tools create such topics again. */
    private boolean outweighs(Analysis replaced) {
        return SideTopics.kept(kept, replaced) == replaced || SideTopics.stake(kept) == SideTopics.Stake.EMPTY_TOPICS;
    }

    private static Optional<Analysis> withMostAtStake(Stream<Analysis> histories) {
        return histories.filter(one -> SideTopics.stake(one) != SideTopics.Stake.NOTHING)
            .max(Comparator.comparing(SideTopics::stake));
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
        return all.stream().filter(one -> canElect(one, all, Rivals::ids))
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
    private static boolean canElect(Analysis history, List<Analysis> all, Function<Analysis, List<Integer>> nodes) {
        List<Integer> taken = all.stream().filter(other -> other != history).map(nodes).flatMap(List::stream).toList();
        return history.last().offset() >= 0 && !Collections.disjoint(QuorumSigns.atEnd(history).voters(), nodes.apply(history))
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
