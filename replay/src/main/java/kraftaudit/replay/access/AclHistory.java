package kraftaudit.replay.access;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.cluster.Decision;
import kraftaudit.replay.cluster.Observer;
import kraftaudit.replay.state.Action;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;

/** Which ACLs and topics existed when. It divides the log into stages in which none of them changes. */
public final class AclHistory implements Observer {
    private final List<Stage> stages = new ArrayList<>();
    private final List<Life> lives = new ArrayList<>();
    private final Map<DirectoryId, Life> living = new HashMap<>();
    private final Set<DirectoryId> unknown = new HashSet<>();
    /** For each name, the first stage with such a topic and the first after the last one. */
    private final Map<String, int[]> topics = new HashMap<>();
    private final List<AclChange> changes = new ArrayList<>();
    private List<Life> sorted = List.of();
    private NetworkSupport networks = NetworkSupport.UNKNOWN;
    private boolean anyNetwork;
    private Optional<Origin> beforeGap = Optional.empty();

    /**
     * @param highWatermark the first one in it
     * @param began         the record that began it; for a gap, the record before it
     * @param blind         whether records are missing, so that anything may have changed
     * @param unknownAcls   whether ACLs exist of which only the id is known
     * @param networks      whether the nodes apply ACLs for networks
     */
    record Stage(long highWatermark, Origin began, boolean blind, boolean unknownAcls, NetworkSupport networks) {
    }

    /** An ACL in the stages {@code [from, until)}. */
    static final class Life {
        final Acl acl;
        final int from;
        int until = Integer.MAX_VALUE;
        /** Set if it comes from a checkpoint, whose ACLs are listed in the order of reports. */
        private final Optional<Entity> restored;

        private Life(Acl acl, int from, Optional<Entity> restored) {
            this.acl = acl;
            this.from = from;
            this.restored = restored;
        }
    }

    /** @param born when the first record was written, if the log begins at offset 0 */
    public AclHistory(OptionalLong born) {
        stages.add(new Stage(0, new Origin(-1, -1, born.orElse(-1), true), born.isEmpty(), false, networks));
    }

    @Override
    public void decided(Decision decision, ClusterState state) {
        boolean changed = false;
        boolean nodesChanged = false;
        for (Change change : decision.changes()) {
            Kind kind = change.entity().kind();
            changed |= kind == Kind.ACL || kind == Kind.TOPIC;
            nodesChanged |= kind == Kind.BROKER || kind == Kind.CONTROLLER || kind == Kind.FEATURE;
            if (kind == Kind.ACL) {
                DirectoryId id = change.entity().id().orElseThrow();
                Optional<Acl> removed = acl(id);
                remove(id);
                boolean added = change.action() != Action.DELETED;
                if (added) {
                    add(change.entity(), change.at(), false);
                }
                changes.add(new AclChange(added ? acl(id) : removed, added, change.at(), Optional.empty()));
            } else if (kind == Kind.TOPIC) {
                topic(change.entity(), change.action() == Action.DELETED ? stages.size() : Integer.MAX_VALUE);
            }
        }
        // The releases matter only once there is an ACL for a network, which few clusters have.
        if (anyNetwork && (nodesChanged || changed && networks == NetworkSupport.UNKNOWN)) {
            NetworkSupport now = NetworkSupport.of(state);
            changed |= now != networks;
            networks = now;
        }
        if (changed) {
            begin(decision.last().offset() + 1, decision.last(), stages.getLast().blind());
        }
    }

    @Override
    public void restored(Origin at, ClusterState state, List<Change> acrossGap) {
        Set<DirectoryId> gone = new HashSet<>(living.keySet());
        unknown.clear();
        state.unsorted(Kind.ACL).stream().filter(acl -> !gone.remove(acl.id().orElseThrow()))
            .forEach(acl -> add(acl, at, true));
        for (Change change : acrossGap) {
            if (change.entity().kind() == Kind.ACL) {
                changes.add(new AclChange(acl(change.entity().id().orElseThrow()), change.action() != Action.DELETED, at,
                    beforeGap));
            }
        }
        gone.forEach(this::remove);
        networks = anyNetwork ? NetworkSupport.of(state) : NetworkSupport.UNKNOWN;
        topics.values().forEach(life -> life[1] = Math.min(life[1], stages.size()));
        state.unsortedTopics().forEach(topic -> topic(topic, Integer.MAX_VALUE));
        begin(at.offset() + 1, at, false);
    }

    @Override
    public void missing(Origin last) {
        beforeGap = Optional.of(last);
        networks = NetworkSupport.UNKNOWN;
        begin(last.offset() + 2, last, true);
    }

    private void begin(long highWatermark, Origin at, boolean blind) {
        stages.add(new Stage(highWatermark, at, blind, !unknown.isEmpty(), networks));
    }

    private void add(Entity entity, Origin at, boolean isRestored) {
        DirectoryId id = entity.id().orElseThrow();
        entity.acl().flatMap(Resource::of).ifPresentOrElse(resource -> {
            Life life = new Life(new Acl(id, entity.acl().orElseThrow(), resource, at), stages.size(),
                isRestored ? Optional.of(entity.snapshot()) : Optional.empty());
            anyNetwork |= Hosts.isNetwork(life.acl.binding().host());
            lives.add(life);
            living.put(id, life);
        }, () -> unknown.add(id));
    }

    private Optional<Acl> acl(DirectoryId id) {
        return Optional.ofNullable(living.get(id)).map(life -> life.acl);
    }

    private void remove(DirectoryId id) {
        unknown.remove(id);
        Life life = living.remove(id);
        if (life != null) {
            life.until = stages.size();
        }
    }

    private void topic(Entity topic, int until) {
        if (topic.isNamed()) {
            topics.computeIfAbsent(topic.name(), name -> new int[] {stages.size(), 0})[1] = until;
        }
    }

    List<Stage> stages() {
        return stages;
    }

    /** In the order in which they began. Most audits never ask, so they are sorted only here. */
    synchronized List<Life> lives() {
        if (sorted.size() < lives.size()) {
            sorted = lives.stream().sorted(Comparator.comparingInt((Life life) -> life.from)
                .thenComparing(life -> life.restored.orElse(null), Comparator.nullsLast(ClusterState::order))).toList();
        }
        return sorted;
    }

    /** The names of the topics that existed between two stages, both included, in no order. */
    Stream<String> topics(int first, int last) {
        return topics.entrySet().stream().filter(topic -> topic.getValue()[0] <= last && topic.getValue()[1] > first)
            .map(Map.Entry::getKey);
    }

    /** The names of all topics that ever existed. */
    public Set<String> topics() {
        return Collections.unmodifiableSet(new TreeSet<>(topics.keySet()));
    }

    /** Every ACL that was added or removed, in the order of the log. Of a gap, only the net difference is known. */
    public List<AclChange> changes() {
        return Collections.unmodifiableList(changes);
    }

    /** The known ACLs at a high watermark; in a gap, those before it. */
    public List<Acl> at(long highWatermark) {
        int stage = Sorted.first(stages.size(), i -> stages.get(i).highWatermark() > highWatermark) - 1;
        return lives().stream().filter(life -> life.from <= stage && stage < life.until).map(life -> life.acl).toList();
    }

    /** All principals that an ACL ever named. */
    public Set<String> principals() {
        return lives.stream().map(life -> life.acl.binding().principal()).collect(Collectors.toCollection(TreeSet::new));
    }
}
