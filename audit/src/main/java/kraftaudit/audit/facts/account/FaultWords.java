package kraftaudit.audit.facts.account;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.NodeState;
import kraftaudit.replay.account.facts.VoterStep;
import kraftaudit.replay.account.nodes.CauseKind;

/** What happened to a node, in clauses without a full stop. Each is true of every state that the files leave open. */
public record FaultWords(Nodes nodes) {
    public String clause(Fault fault) {
        return clause(List.of(fault));
    }

    /** One clause for the faults that have the same words, and another for each other kind. */
    public String clause(List<Fault> faults) {
        return byWords(faults).map(same -> {
            List<Integer> ids = ids(same);
            return nodes.brief(ids) + " "
                + (same.getFirst().isOfLink() ? "lost contact with each other" : predicate(same.getFirst(), ids.size() > 1));
        }).collect(Collectors.joining(", and "));
    }

    private Stream<List<Fault>> byWords(List<Fault> faults) {
        return faults.stream()
            .collect(Collectors.groupingBy(fault -> fault.isOfLink() ? fault.nodes().toString() : predicate(fault, false),
                LinkedHashMap::new, Collectors.toList())).values().stream();
    }

    private static List<Integer> ids(List<Fault> faults) {
        return faults.stream().flatMap(fault -> fault.nodes().stream()).distinct().sorted().toList();
    }

    private String predicate(Fault fault, boolean areSeveral) {
        String was = areSeveral ? "were " : "was ";
        return fault.reason().flatMap(reason -> stated(reason, fault, was)).orElseGet(() -> byStates(fault, was));
    }

    private static Optional<String> stated(CauseKind reason, Fault fault, String was) {
        String went = fault.states().equals(Set.of(NodeState.STOPPED)) ? was + "stopped" : "went down";
        return Optional.ofNullable(switch (reason) {
            case POWER_LOSS -> "lost power";
            case DISK_FULL -> "ran out of disk space";
            case DISK_ERROR -> "had a disk error";
            case DISK_REPLACED -> went + ", and came back with an empty disk";
            case DISK_RESTORED -> went + ", and came back with an older disk";
            case OUT_OF_MEMORY -> "ran out of memory";
            case FILE_LIMIT -> "reached a limit on files";
            case SETTING -> "failed because of a setting";
            case CREDENTIAL -> "failed because of a credential";
            case ADMIN_ACTION -> "failed after an admin request";
            case NOT_SHOWN -> fault.hasEnded() ? "halted with an error" : null;
            case KILLED, FROZEN, CUT_OFF, SLOW_NETWORK, STOPPED -> null;
        });
    }

    private String byStates(Fault fault, String was) {
        Set<NodeState> states = fault.states();
        if (states.size() == 1) {
            return switch (states.iterator().next()) {
                case STOPPED -> was + "stopped";
                case DEAD -> was + "killed, or lost power";
                case FROZEN -> "froze";
                case CUT_OFF, SLOW -> lostContact(fault);
                case SLOW_DISK -> "took seconds for each write to the disk";
                case DIRECTORY_FAILED -> "lost a log directory";
            };
        }
        if (fault.hasEnded()) {
            return was + "stopped or killed";
        }
        if (fault.isDown()) {
            return "froze or went down";
        }
        if (states.stream().noneMatch(NodeState::isDown)) {
            return lostContact(fault);
        }
        if (!states.contains(NodeState.DEAD)) {
            return "froze or " + lostContact(fault);
        }
        return states.contains(NodeState.FROZEN) ? "went down, froze or " + was + "cut off" : "went down or " + was + "cut off";
    }

    private String lostContact(Fault fault) {
        Fault.Reach reach = fault.reach();
        String brokers = reach.brokers().isEmpty() ? "" : Names.nodes("broker", reach.brokers());
        if (reach.controllers().isEmpty() && !brokers.isEmpty()) {
            return "could not replicate with " + brokers;
        }
        return "lost contact with the quorum" + (brokers.isEmpty() ? "" : " and with " + brokers);
    }

    /** How it ended. */
    String back(Fault fault) {
        String name = nodes.brief(fault.nodes());
        if (fault.isOfLink()) {
            return name + " were in contact again";
        }
        if (fault.hasEnded()) {
            return name + " had started again";
        }
        return name + (fault.states().equals(Set.of(NodeState.FROZEN)) ? " went on" : " was back");
    }

    /** What the files leave open about some faults. Nothing is open if a line states the reason. */
    List<String> questions(List<Fault> faults) {
        return byWords(faults.stream().filter(fault -> fault.isOfLink()
            || fault.reason().isEmpty() && !fault.states().equals(Set.of(NodeState.STOPPED))).toList())
            .map(this::question).toList();
    }

    private String question(List<Fault> same) {
        Fault fault = same.getFirst();
        String name = nodes.brief(ids(same));
        if (fault.isOfLink()) {
            return "whether one of " + name + " was at fault, or the network between them";
        }
        if (fault.states().size() > 1 && fault.states().stream().anyMatch(NodeState::isDown)) {
            return "which of these happened to " + name + ", and why";
        }
        return "why " + clause(same).replace(", or lost power", " or lost power");
    }

    String clause(VoterStep change) {
        return "the leader wrote " + name(change);
    }

    String lost(VoterStep change) {
        return name(change) + " was lost";
    }

    private String name(VoterStep change) {
        List<String> parts = new ArrayList<>();
        if (!change.added().isEmpty()) {
            parts.add("add " + nodes.brief(change.added()));
        }
        if (!change.removed().isEmpty()) {
            parts.add("remove " + nodes.brief(change.removed()));
        }
        return "the voter change to " + English.and(parts);
    }
}
