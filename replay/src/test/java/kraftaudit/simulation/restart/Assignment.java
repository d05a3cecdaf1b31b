package kraftaudit.simulation.restart;

import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** What the controller knows about one partition. Written from Kafka's PartitionChangeBuilder. */
final class Assignment {
    final List<Integer> replicas;
    final boolean hasElr;
    final int minIsr;
    boolean allowsUnclean;
    /** Up to Kafka 4.1.0, the last known leader is noted whenever the ISR becomes empty, even if there is none. */
    boolean notesAnyLeader;
    List<Integer> isr;
    List<Integer> elr = List.of();
    List<Integer> lastKnownElr = List.of();
    int leader;
    int leaderEpoch;
    /** Whether the last election chose a replica that was neither in sync nor eligible. */
    boolean electedUncleanly;

    Assignment(List<Integer> replicas, boolean hasElr, int minIsr, boolean allowsUnclean) {
        this.replicas = replicas;
        this.hasElr = hasElr;
        this.minIsr = Math.min(minIsr, replicas.size());
        this.allowsUnclean = allowsUnclean;
        isr = replicas;
        leader = replicas.get(0);
    }

    Assignment copy() {
        Assignment copy = new Assignment(replicas, hasElr, minIsr, allowsUnclean);
        copy.notesAnyLeader = notesAnyLeader;
        copy.isr = isr;
        copy.elr = elr;
        copy.lastKnownElr = lastKnownElr;
        copy.leader = leader;
        copy.leaderEpoch = leaderEpoch;
        return copy;
    }

    private static List<Integer> without(List<Integer> ids, int id) {
        return ids.stream().filter(other -> other != id).toList();
    }

    void fence(int broker, Set<Integer> unfenced) {
        if (isr.contains(broker)) {
            change(without(isr, broker), -1, id -> id != broker && unfenced.contains(id), allowsUnclean);
        }
    }

    void register(int broker, boolean clean, Set<Integer> unfenced) {
        if (clean || !hasElr) {
            fence(broker, unfenced);
        } else if (isr.contains(broker) || elr.contains(broker)) {
            change(without(isr, broker), broker, id -> id != broker && unfenced.contains(id), allowsUnclean);
        }
    }

    /** @param unclean whether somebody asks for an unclean election */
    void electIfOffline(Set<Integer> unfenced, boolean unclean) {
        if (leader < 0) {
            change(isr, -1, unfenced::contains, unclean || allowsUnclean);
        }
    }

    void alterIsr(List<Integer> wanted, Set<Integer> unfenced) {
        change(wanted, -1, unfenced::contains, false);
    }

    private void change(List<Integer> wantedIsr, int crashed, IntPredicate acceptable, boolean unclean) {
        List<Integer> newIsr = wantedIsr;
        List<Integer> newElr = !hasElr || wantedIsr.size() >= minIsr ? List.of()
            : Stream.concat(elr.stream(), isr.stream()).distinct().filter(id -> !wantedIsr.contains(id) && id != crashed)
                .toList();
        int elected = -1;
        for (int candidate : Stream.concat(Stream.of(leader), replicas.stream()).toList()) {
            boolean valid = newIsr.contains(candidate) || newIsr.isEmpty() && newElr.contains(candidate);
            if (elected < 0 && valid && acceptable.test(candidate)) {
                elected = candidate;
            }
        }
        boolean clean = elected >= 0;
        if (!clean && hasElr && newIsr.isEmpty() && newElr.isEmpty() && lastKnownElr.size() == 1
            && acceptable.test(lastKnownElr.get(0))) {
            elected = lastKnownElr.get(0);
        }
        if (elected < 0 && unclean) {
            elected = replicas.stream().filter(acceptable::test).findFirst().orElse(-1);
        }
        if (elected >= 0 && (!clean || newElr.contains(elected))) {
            newIsr = List.of(elected);
            newElr = clean ? without(newElr, elected) : List.of();
        }
        if (notesAnyLeader && hasElr && newIsr.isEmpty() && !isr.isEmpty()) {
            lastKnownElr = List.of(leader);
        }
        if (elected != leader) {
            boolean remembers = hasElr && elected < 0;
            lastKnownElr = remembers && lastKnownElr.isEmpty() ? List.of(leader) : lastKnownElr;
            lastKnownElr = elected >= 0 ? List.of() : lastKnownElr;
            leader = elected;
            leaderEpoch++;
            electedUncleanly = !clean;
        }
        isr = newIsr.isEmpty() && !hasElr ? isr : newIsr;
        elr = newElr;
    }
}
