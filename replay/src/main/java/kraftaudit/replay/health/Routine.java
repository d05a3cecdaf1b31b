package kraftaudit.replay.health;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.state.Origin;

/** Decides which brokers went down as part of routine. */
final class Routine {
    private Routine() {
    }

    /**
     * Finds the times when the last broker left in an orderly shutdown of all. Brokers that had stopped long before are not part
     * of one, and it is not orderly if a broker failed meanwhile.
     *
     * @param downs the groups of brokers that went down, by the offset of that record
     * @return the members of each full shutdown
     */
    static List<List<EpisodeGroup>> fullShutdowns(List<Health.BrokerPhase> phases, List<EpisodeGroup> downs, Origin end) {
        List<List<EpisodeGroup>> shutdowns = new ArrayList<>();
        Set<Integer> online = new HashSet<>();
        List<EpisodeGroup> open = new ArrayList<>();
        int next = 0;
        for (int i = 0; i < phases.size(); i++) {
            Health.BrokerPhase phase = phases.get(i);
            long offset = phase.from().offset();
            if (phase.phase() == Broker.Phase.ONLINE) {
                online.add(phase.broker());
                continue;
            }
            boolean left = online.remove(phase.broker()) || phase.from().checkpoint() || i == 0;
            if (!left || !online.isEmpty() || !phase.phase().isDown() || i + 1 < phases.size() && phases.get(i + 1).from()
                .offset() == offset) {
                continue;
            }
            while (next < downs.size() && downs.get(next).down().from().offset() <= offset) {
                open.add(downs.get(next++));
            }
            open.removeIf(group -> group.down().until(end).offset() < offset);
            List<EpisodeGroup> members = members(open);
            if (!members.isEmpty()) {
                shutdowns.add(members);
                open.clear();
            }
        }
        return shutdowns;
    }

    private static List<EpisodeGroup> members(List<EpisodeGroup> open) {
        List<EpisodeGroup> members = new ArrayList<>();
        boolean failure = false;
        for (int i = open.size() - 1; i >= 0; i--) {
            Cause.Type how = open.get(i).down().began().type();
            if (!members.isEmpty() && members.getLast().from() - open.get(i).from() > Thresholds.GRACE) {
                break;
            } else if (how != Cause.Type.CONTROLLED_SHUTDOWN && (how != Cause.Type.STOPPED || open.get(i).down().amount() > 0)) {
                failure |= how != Cause.Type.REGISTERED;
            } else if (failure) {
                return List.of();
            } else {
                members.add(open.get(i));
            }
        }
        return members;
    }

    /** A full shutdown excuses only itself: not what lasts after the brokers are back, and not a broker that stays away. */
    static Predicate<Episode> excusedBy(List<EpisodeGroup> members, Origin end) {
        long lastBack = Long.MIN_VALUE;
        boolean allBack = true;
        for (EpisodeGroup member : members) {
            allBack &= !member.down().lasts();
            lastBack = member.down().lasts() ? lastBack : Math.max(lastBack, member.down().until(end).timestamp());
        }
        long deadline = lastBack == Long.MIN_VALUE ? members.getFirst().from() + Thresholds.LONG_SHUTDOWN : lastBack
            + Thresholds.GRACE;
        boolean over = allBack;
        return episode -> episode.type() != Episode.Type.UNCLEAN_ELECTION && episode.until(end).timestamp() <= deadline
            && !(over && episode.lasts() && episode.type() == Episode.Type.OFFLINE);
    }

    /** Whether a partition is below min ISR and lacks more replicas than one restart explains. */
    static boolean lacksTwo(Episode episode) {
        return episode.type() == Episode.Type.BELOW_MIN_ISR
            && episode.state().replicaCount() - episode.state().adding().count() - episode.state().isrCount() > 1;
    }

    /** Whether a broker stopped in order or is new, came back, and did no more harm than its partitions are set up for. */
    static boolean isHarmless(EpisodeGroup group, Origin end) {
        Episode down = group.down();
        boolean wanted = switch (down.began().type()) {
            case CONTROLLED_SHUTDOWN, REGISTERED -> true;
            case STOPPED -> down.amount() == 0;
            // The log can begin in the middle of a restart.
            case BEFORE_LOG -> !down.lasts() && down.milliseconds(end) <= Thresholds.GRACE;
            default -> false;
        };
        return wanted && !group.any(episode -> switch (episode.type()) {
            case BROKER_DOWN -> episode.lasts() && episode.milliseconds(end) > Thresholds.GRACE;
            case OFFLINE -> episode.state().replicaCount() > 1 || episode.lasts()
                || episode.milliseconds(end) > Thresholds.LONG_OUTAGE;
            case BELOW_MIN_ISR -> lacksTwo(episode)
                || episode.milliseconds(end) > (episode.lasts() ? Thresholds.GRACE : Thresholds.LONG_OUTAGE);
            case UNCLEAN_ELECTION -> true;
            default -> false;
        });
    }
}
