package kraftaudit.audit.facts.copies;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.WipedMetadata;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.audit.facts.voters.Split;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.Branch;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.StateFold;

/**
 * The branches of one history that each have committed records, after a split or a restore. A topic from before they parted
 * counts for neither, because a side can only lack it if someone has deleted it there.
 */
public final class SplitSides {
    private final Analysis analysis;
    /** The main one first. */
    private final List<Branch> branches;
    private final Map<Branch, List<SideMessages.Topic>> topics = new ConcurrentHashMap<>();
    private final Map<List<Branch>, SideTopics> pairs = new ConcurrentHashMap<>();

    private SplitSides(Analysis analysis) {
        this.analysis = analysis;
        branches = Stream.of(analysis.cluster().main().stream(),
            Split.all(analysis.cluster()).stream().map(split -> split.other().branch()),
            analysis.cluster().branches().stream().filter(branch -> forksWithinEpoch(branch) || hasReachedBrokers(branch)),
            Generations.lostTails(analysis).keySet().stream()).flatMap(some -> some).distinct().toList();
    }

    /** Kafka compares only offsets and epochs, so it takes such a branch for the main one, and cannot bring them together. */
    public boolean forksWithinEpoch(Branch branch) {
        return !branch.isMain()
            && analysis.cluster().main().orElseThrow().held().forkWithinEpoch(branch.held()).equals(branch.forkOffset());
    }

    /** Brokers only learn of committed records, so messages in a topic of its own show that a branch was in use. */
    private boolean hasReachedBrokers(Branch branch) {
        if (branch.isMain()) {
            return false;
        }
        Set<DirectoryId> unknown = analysis.nodes().stream().flatMap(NodeCopy::folders)
            .filter(folder -> folder.log().hasRecords()).flatMap(folder -> folder.topicId().stream())
            .filter(id -> analysis.end().flatMap(end -> end.topicWithId(id)).isEmpty()).collect(Collectors.toSet());
        return !unknown.isEmpty() && !Collections.disjoint(unknown, ids(own(branch, analysis.cluster().main().orElseThrow())));
    }

    /** Worked out once for each analysis. */
    public static SplitSides of(Analysis analysis) {
        return analysis.derived(SplitSides.class, SplitSides::new);
    }

    /** What one branch has and another lacks. */
    public SideTopics only(Branch side, Branch opposite) {
        return pairs.computeIfAbsent(List.of(side, opposite), _ -> compare(side, opposite));
    }

    /** All sides, if each lacks messages that another one may have and the operator has not chosen; otherwise none. */
    public List<SideTopics> toChooseFrom() {
        return branches.isEmpty() || !best().isEmpty() ? List.of() : branches.stream().map(this::againstAll).toList();
    }

    /** The side that a plan keeps; empty if the operator has to choose, or if these two are equally good. */
    public Optional<Branch> kept(Branch one, Branch other) {
        List<Branch> best = best();
        return best.containsAll(List.of(one, other)) ? Optional.empty() : best.stream().findFirst();
    }

    /** The side that a recovery has to start from in place of the main branch. */
    Optional<PreferredSide> insteadOfMain() {
        return best().stream().findFirst().filter(side -> !side.isMain()).map(side -> preferred(side, branches.getFirst()));
    }

    /** What speaks for one branch and against another. */
    public PreferredSide preferred(Branch side, Branch opposite) {
        return new PreferredSide(side, only(side, opposite).names(), allBrokersOn(side));
    }

    /**
     * The chosen side, or else those that lack no message, and if possible no empty topic either. Of those, the side that all
     * brokers followed is the only one that has served clients.
     */
    private List<Branch> best() {
        Optional<Branch> chosen = analysis.keptCopy().flatMap(copy -> Stream.concat(
            branches.stream().filter(side -> side.holders().contains(copy)),
            branches.stream().filter(side -> side.copies().contains(copy))).findFirst());
        if (chosen.isPresent()) {
            return List.of(chosen.get());
        }
        List<Branch> whole = branches.stream().filter(side -> lacking(side).noneMatch(one -> one.messages().mayExist())).toList();
        List<Branch> complete = whole.stream().filter(side -> lacking(side).allMatch(one -> one.names().isEmpty())).toList();
        List<Branch> equals = complete.isEmpty() ? whole : complete;
        List<Branch> followed = equals.stream().filter(side -> equals.size() > 1 && !allBrokersOn(side).isEmpty()).toList();
        return followed.isEmpty() ? equals : followed;
    }

    /** None unless two groups of controllers have split, and the copies show every broker on this side. */
    private List<Integer> allBrokersOn(Branch branch) {
        List<Split> splits = Split.all(analysis.cluster());
        if (splits.size() != 1 || !splits.getFirst().isBetweenControllers() || Split.succession(analysis).isPresent()) {
            return List.of();
        }
        List<Split.Side> sides = List.of(splits.getFirst().main(), splits.getFirst().other());
        List<Integer> brokers = Stream.concat(analysis.entitiesAtEnd(Kind.BROKER).map(Entity::nodeId),
            sides.stream().flatMap(side -> side.brokers().stream())).distinct().sorted().toList();
        return sides.stream().anyMatch(side -> side.branch() == branch && brokers.stream()
            .allMatch(id -> side.brokers().contains(id) || side.controllers().contains(id))) ? brokers : List.of();
    }

    private Stream<SideTopics> lacking(Branch side) {
        return branches.stream().filter(other -> other != side).map(other -> only(other, side));
    }

    private SideTopics againstAll(Branch side) {
        List<SideTopics> each = branches.stream().filter(other -> other != side).map(other -> only(side, other)).toList();
        return new SideTopics(analysis, side, each.stream().flatMap(one -> one.names().stream()).distinct().sorted().toList(),
            each.stream().map(SideTopics::messages).reduce(SideMessages::and).orElseThrow());
    }

    /** The topics of which the brokers have messages, although no branch has ever heard of them. */
    public List<String> onNoSide() {
        List<Replica> unknown = WipedMetadata.of(analysis, analysis.replicas().outlooks().stream()
            .flatMap(outlook -> outlook.replicas().stream()).toList()).unknown();
        Set<DirectoryId> known = unknown.isEmpty() ? Set.of()
            : ids(analysis.cluster().branches().stream().flatMap(branch -> atEnd(branch).stream()).toList());
        return unknown.stream().map(one -> one.folder().orElseThrow())
            .filter(folder -> !known.contains(folder.topicId().orElseThrow()))
            .map(folder -> folder.name().topic()).distinct().sorted().toList();
    }

    private List<SideMessages.Topic> own(Branch side, Branch opposite) {
        List<SideMessages.Topic> own = without(atEnd(side), atEnd(opposite));
        long fork = side.held().divergence(opposite.held())
            .orElseGet(() -> Math.max(side.forkOffset().orElse(0), opposite.forkOffset().orElse(0)));
        return own.isEmpty() ? own : without(own, at(opposite, fork));
    }

    private SideTopics compare(Branch side, Branch opposite) {
        List<SideMessages.Topic> own = own(side, opposite);
        return new SideTopics(analysis, side, own.stream().map(SideMessages.Topic::name).sorted().toList(),
            SideMessages.of(analysis, own).withDiverged(nodesOf(side), nodesOf(opposite)));
    }

    private List<NodeCopy> nodesOf(Branch side) {
        return analysis.nodes().stream().filter(node -> BrokerCopy.history(node, analysis.cluster())
            .filter(log -> side.holders().contains(log.id().name())).isPresent()).toList();
    }

    private static List<SideMessages.Topic> without(List<SideMessages.Topic> all, List<SideMessages.Topic> others) {
        Set<DirectoryId> ids = ids(others);
        return all.stream().filter(topic -> !ids.contains(topic.id())).toList();
    }

    private static Set<DirectoryId> ids(List<SideMessages.Topic> some) {
        return some.stream().map(SideMessages.Topic::id).collect(Collectors.toSet());
    }

    private List<SideMessages.Topic> atEnd(Branch branch) {
        return topics.computeIfAbsent(branch, _ -> at(branch, Long.MAX_VALUE));
    }

    private List<SideMessages.Topic> at(Branch branch, long highWatermark) {
        try (StateFold fold = analysis.replay(branch, true)) {
            fold.advance(highWatermark, Change.Listener.NONE);
            return SideMessages.Topic.of(fold.state().entities(Kind.TOPIC), fold.state().entities(Kind.PARTITION));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
