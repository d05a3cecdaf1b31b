package kraftaudit.replay.account.faults;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.replay.account.facts.Inference;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.nodes.Interval;

/**
 * Finds who is at fault for the silences that no known fault explains. The first rule that applies decides.
 *
 * <ol>
 * <li>A broker that was fenced, and came back as a new process or not at all, is at fault.
 * <li>So is a node that lost contact with a leader of the quorum who kept its majority, and
 * <li>a node whose connections are refused while nothing shows that it runs.
 * <li>Otherwise the node is at fault that shares more failed links than any node at their other ends.
 * <li>What is left names a pair.
 * </ol>
 */
final class Blaming {
    /** One timeout happens to any busy node. */
    private static final long SHORTEST_MS = 3_500;
    /** After a fenced broker has found the next leader, it is unfenced within this time. */
    private static final long RECOVERY_MS = 20_000;

    private final Leadership leadership;
    private final Signs signs;
    private final Narrowing narrowing;
    private final List<Suspect> found = new ArrayList<>();

    Blaming(Leadership leadership, Signs signs, Narrowing narrowing) {
        this.leadership = leadership;
        this.signs = signs;
        this.narrowing = narrowing;
    }

    List<Suspect> of(List<Silence> silences) {
        rows(silences).forEach(this::blame);
        return joined(found).stream().filter(Blaming::isLongEnough).map(this::withoutEarlyStart).toList();
    }

    /** The others call a node only now and then. Unless it showed a sign of life in between, they met the same fault. */
    private List<Suspect> joined(List<Suspect> all) {
        List<Suspect> joined = new ArrayList<>();
        Map<List<Integer>, Suspect> latest = new HashMap<>();
        for (Suspect next : all.stream().sorted(Comparator.comparingLong(suspect -> suspect.reach().first())).toList()) {
            Suspect earlier = latest.get(next.nodes);
            if (earlier != null && next.nodes.size() == 1 && isRefused(earlier) && isRefused(next)
                && signs.nextAlive(next.node(), earlier.reach().first() + 2 * Suspect.SLACK_MS) > next.reach().first()) {
                earlier.silences.addAll(next.silences);
            } else {
                joined.add(next);
                latest.put(next.nodes, next);
            }
        }
        return joined;
    }

    private static boolean isRefused(Suspect suspect) {
        return suspect.rule == Inference.REFUSED;
    }

    private static boolean isLongEnough(Suspect suspect) {
        Interval seen = suspect.silences.stream().map(Silence::seen).reduce(Interval::with).orElseThrow();
        return seen.last() - seen.first() >= SHORTEST_MS
            || suspect.silences.stream().anyMatch(silence -> silence.sign().isFencing());
    }

    /** Those that overlap or follow each other at once. */
    private static List<List<Silence>> rows(List<Silence> silences) {
        List<List<Silence>> rows = new ArrayList<>();
        long until = When.LONG_AGO;
        for (Silence next : silences.stream().sorted(Comparator.comparingLong(silence -> silence.seen().first())).toList()) {
            if (rows.isEmpty() || next.seen().first() - Suspect.SLACK_MS > until) {
                rows.add(new ArrayList<>());
            }
            rows.getLast().add(next);
            until = Math.max(until, next.seen().last());
        }
        return rows;
    }

    private void blame(List<Silence> row) {
        Set<Silence> open = new LinkedHashSet<>(row);
        for (Silence silence : row) {
            if (open.contains(silence)) {
                culprit(silence).ifPresent(culprit -> take(withOthers(culprit, silence, open), open));
            }
        }
        // While the quorum is in trouble, a broker can be fenced through no fault of its own.
        open.removeIf(silence -> silence.sign().isFencing() && !hadLed(silence));
        for (Optional<Suspect> shared = sharedNode(open); shared.isPresent(); shared = sharedNode(open)) {
            take(shared.get(), open);
        }
        open.stream().filter(silence -> silence.peer() >= 0)
            .collect(Collectors.groupingBy(
                silence -> List.of(Math.min(silence.node(), silence.peer()), Math.max(silence.node(), silence.peer())),
                LinkedHashMap::new, Collectors.toList()))
            .forEach((pair, own) -> rows(own).forEach(link -> found.add(ofPair(pair, link))));
    }

    private void take(Suspect suspect, Set<Silence> open) {
        found.add(suspect);
        suspect.silences.forEach(open::remove);
    }

    private Suspect withOthers(Suspect culprit, Silence first, Set<Silence> open) {
        List<Silence> own = open.stream().filter(silence -> isPartOf(culprit.node(), silence))
            .filter(silence -> silence == first || !isCallToFailedLeader(culprit.node(), silence)).toList();
        return new Suspect(culprit.nodes,
            rows(own).stream().filter(row -> row.contains(first)).findFirst().orElse(List.of(first)), culprit.rule);
    }

    /** Every node's calls fail when the leader does, so they say nothing against the caller. */
    private boolean isCallToFailedLeader(int caller, Silence silence) {
        long began = silence.span().from().latest();
        return silence.node() == caller && silence.sign() == Silence.Sign.TIMED_OUT && silence.channel() == Silence.Channel.QUORUM
            && leadership.at(silence.seen().first()).filter(term -> term.leader() == silence.peer() && term.brokeOff()
                && term.last() - began <= Leadership.PATIENCE_MS).isPresent();
    }

    /**
     * A session can run out while a broker looks for the next leader. If the broker then stays away, its own fault can have
     * begun after the fencing, and only its other silences date it.
     */
    private Suspect withoutEarlyStart(Suspect suspect) {
        if (suspect.silences.stream().allMatch(silence -> silence.sign().isFencing())) {
            return suspect;
        }
        return new Suspect(suspect.nodes, suspect.silences.stream().map(silence -> silence.sign() == Silence.Sign.FENCED
            && !isFencedByItself(silence) ? silence.withOpenStart() : silence).toList(), suspect.rule);
    }

    private boolean isFencedByItself(Silence fencing) {
        When from = fencing.span().from();
        return leadership.isSteady(from.earliest(), from.latest() + Suspect.SLACK_MS) || hadLed(fencing);
    }

    /** That a node fenced a broker says nothing against it. */
    private static boolean isPartOf(int node, Silence silence) {
        return silence.sign().isFencing() ? silence.node() == node : silence.touches(node);
    }

    private Optional<Suspect> culprit(Silence silence) {
        long began = silence.span().from().latest();
        return switch (silence.sign()) {
            case FENCED_FOR_GOOD, FENCED_OR_STOPPED, COPY_ENDS -> blamed(silence.node(), Inference.LEADER_WENT_ON);
            case FENCED -> isFencedByItself(silence) || leadership.before(silence.span().end().latest(), RECOVERY_MS) > began
                ? blamed(silence.node(), Inference.LEADER_WENT_ON) : Optional.empty();
            case REFUSED -> signs.nextAlive(silence.peer(), began + Suspect.SLACK_MS) > silence.seen().last()
                ? blamed(silence.peer(), Inference.REFUSED) : besideLeader(silence);
            case TIMED_OUT -> besideLeader(silence);
            case FELL_BEHIND -> Optional.empty();
        };
    }

    /** Whether the fenced broker is also the leader whose term broke off just before. */
    private boolean hadLed(Silence fencing) {
        When from = fencing.span().from();
        return leadership.during(from.earliest() + Leadership.PATIENCE_MS, from.latest()).stream().anyMatch(
            term -> term.leader() == fencing.node() && term.brokeOff() && term.last() <= from.latest() + Suspect.SLACK_MS);
    }

    private Optional<Suspect> besideLeader(Silence silence) {
        long began = silence.span().from().latest();
        if (silence.channel() != Silence.Channel.QUORUM || !leadership.isSteady(began, began)) {
            return Optional.empty();
        }
        return Stream.of(silence.peer(), silence.node()).filter(end -> leadership.ledThrough(end, began)).findFirst()
            .flatMap(leader -> blamed(silence.other(leader), Inference.LEADER_WENT_ON));
    }

    private static Optional<Suspect> blamed(int node, Inference rule) {
        return Optional.of(new Suspect(List.of(node), List.of(), rule));
    }

    private static Optional<Suspect> sharedNode(Set<Silence> open) {
        List<Suspect> all = open.stream().flatMap(silence -> Stream.of(silence.node(), silence.peer())).filter(node -> node >= 0)
            .distinct().sorted().flatMap(node -> rows(open.stream().filter(silence -> isPartOf(node, silence)).toList()).stream()
                .map(row -> new Suspect(List.of(node), row, Inference.SHARED_NODE)))
            .toList();
        Map<Suspect, Long> links = new IdentityHashMap<>();
        all.forEach(suspect -> links.put(suspect, links(suspect)));
        return all.stream().filter(suspect -> links.get(suspect) > 1)
            .sorted(Comparator.<Suspect>comparingLong(links::get).reversed())
            .filter(suspect -> all.stream().noneMatch(other -> other != suspect && links.get(other) >= links.get(suspect)
                && !Collections.disjoint(other.silences, suspect.silences)))
            .findFirst();
    }

    /** How many of its links can have failed at the same moment. */
    private static long links(Suspect suspect) {
        long began = Suspect.start(suspect.silences).latest();
        return suspect.silences.stream().filter(silence -> silence.span().from().earliest() <= began + Suspect.SLACK_MS)
            .mapToInt(silence -> silence.other(suspect.node())).filter(node -> node >= 0).distinct().count();
    }

    private Suspect ofPair(List<Integer> pair, List<Silence> link) {
        List<Suspect> silent = pair.stream().map(node -> new Suspect(List.of(node), link, Inference.SILENT_LOG))
            .filter(narrowing::loggedNothing).toList();
        return silent.size() == 1 ? silent.getFirst() : new Suspect(pair, link, Inference.FAILED_LINK);
    }
}
