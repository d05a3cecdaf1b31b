package kraftaudit.replay.health;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.replay.nodes.Absence;
import kraftaudit.replay.nodes.Absences;
import kraftaudit.replay.nodes.Notice;

/** Hands the episodes of nodes to the history of nodes, which explains them. */
final class Notices {
    private final Absences absences;
    /** The phases in which brokers had none of the log directories of the phase before. */
    private final List<Health.BrokerPhase> newDisks = new ArrayList<>();
    private final Map<Episode, Optional<Absence>> explained = new IdentityHashMap<>();

    Notices(Absences absences, List<Health.BrokerPhase> phases) {
        this.absences = absences;
        Map<Integer, List<String>> directories = new HashMap<>();
        for (Health.BrokerPhase phase : phases) {
            List<String> before = Objects.requireNonNullElse(directories.put(phase.broker(), phase.directories()), List.of());
            if (!before.isEmpty() && !phase.directories().isEmpty() && Collections.disjoint(before, phase.directories())) {
                newDisks.add(phase);
            }
        }
    }

    private boolean endsWithNewDisks(Episode episode) {
        return episode.type() == Episode.Type.BROKER_DOWN && episode.wasEndedBy(Cause.Type.UNFENCED) && newDisks.stream()
            .anyMatch(phase -> phase.broker() == episode.node() && phase.from().offset() >= episode.from().offset()
                && phase.from().offset() <= episode.ended().orElseThrow().at().offset());
    }

    /** Empty unless the episode is about a node that was away. */
    Optional<Absence> absence(Episode episode) {
        Optional<Notice.Type> type = type(episode);
        if (type.isEmpty() || episode.node() < 0) {
            return Optional.empty();
        }
        OptionalLong back = episode.ended().stream().mapToLong(Cause::time).findFirst();
        return explained.computeIfAbsent(episode, any -> Optional.of(absences.explain(
            new Notice(episode.node(), type.get(), episode.from(), back, endsWithNewDisks(episode)))));
    }

    /** A node that is both broker and controller is noticed twice. Its broker tells more. */
    List<Absence> absences(List<Episode> episodes) {
        List<Absence> all = new ArrayList<>();
        for (Episode episode : episodes) {
            if (episode.partition().isEmpty()) {
                absence(episode).ifPresent(all::add);
            }
        }
        return all.stream().filter(absence -> absence.notice().type() != Notice.Type.NEW_CONTROLLER
            || all.stream().noneMatch(other -> isBrokerOf(other, absence))).toList();
    }

    /** Whether a broker was away because of the restart of the controller in the same process. */
    static boolean isBrokerOf(Absence broker, Absence controller) {
        Notice ofBroker = broker.notice();
        long restart = controller.notice().at().timestamp();
        return controller.notice().type() == Notice.Type.NEW_CONTROLLER && broker.node() == controller.node()
            && ofBroker.type() != Notice.Type.NEW_CONTROLLER && !broker.isStall()
            && ofBroker.at().timestamp() - restart <= Thresholds.AFTERMATH
            && restart - ofBroker.back().orElse(restart) <= Thresholds.AFTERMATH;
    }

    private static Optional<Notice.Type> type(Episode episode) {
        return Optional.ofNullable(switch (episode.type()) {
            case BROKER_DOWN -> ofBroker(episode);
            case DIRECTORY_FAILED -> Notice.Type.DIRECTORY_FAILED;
            case CONTROLLER_RESTART -> Notice.Type.NEW_CONTROLLER;
            case VOTER_DOWN, VOTER_ENDS_EARLY -> Notice.Type.VOTER_BEHIND;
            default -> null;
        });
    }

    private static Notice.Type ofBroker(Episode down) {
        if (down.isStall()) {
            return Notice.Type.STALL;
        }
        return switch (down.began().type()) {
            case CONTROLLED_SHUTDOWN -> Notice.Type.CONTROLLED_SHUTDOWN;
            case FENCED, RESTARTED -> Notice.Type.FAILURE;
            default -> Notice.Type.DOWN;
        };
    }
}
