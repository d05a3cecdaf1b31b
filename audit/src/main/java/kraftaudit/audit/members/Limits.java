package kraftaudit.audit.members;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.settings.ClusterSettings;
import kraftaudit.audit.settings.NodeSettings;
import kraftaudit.reader.settings.Launch;
import kraftaudit.replay.members.Member.Disk;
import kraftaudit.replay.members.Member.Process;
import kraftaudit.replay.members.Member.Role;
import kraftaudit.replay.members.Move;
import kraftaudit.replay.members.Move.Kind;
import kraftaudit.replay.members.Quorum;
import kraftaudit.replay.members.Route;

/** Recognises the routes that are safe for the majority of the voters, and would still cause an outage. */
record Limits(Members members, Route route) {
    /** Why the steps must not be printed, as a clause. */
    Optional<String> refusal() {
        if (route.recovers() || moves(Kind.CONFIGURE, Kind.ADD, Kind.REMOVE, Kind.MAKE_DYNAMIC).findAny().isEmpty()) {
            return Optional.empty();
        }
        Quorum first = route.moves().get(0).before();
        Collection<NodeSettings> settings = ClusterSettings.of(members.analysis()).byId().values();
        boolean endsDynamic = first.isDynamic() || route.target().becomesDynamic();
        if (endsDynamic && Collections.disjoint(first.voters(), route.target().voters()) && hasBroker(first)
            || moves(Kind.REMOVE).filter(move -> move.member().isRunning()).count() > 1 && hasBroker(first)) {
            return Optional.of("the running brokers could lose every voter that they know, and would be fenced");
        }
        if (settings.stream().anyMatch(node -> node.controllerListeners().size() > 1)) {
            return Optional.of("the controllers have several listeners, and the steps would set only the first");
        }
        if (moves(Kind.REMOVE).anyMatch(move -> move.member().process() == Process.UNKNOWN && move.member().disk() == Disk.OWN)) {
            return Optional.of("the copy of a voter that leaves is too old to show whether it works");
        }
        if (endsDynamic && settings.stream().anyMatch(node -> node.given().launch().filter(Launch::isContainer).isPresent())) {
            return Optional.of("the container image may not start without " + Addresses.VOTERS);
        }
        if (route.target().voters().size() > 1 && settings.stream().filter(node -> node.given().isController())
            .anyMatch(node -> node.text("sasl.mechanism.controller.protocol").orElse("").startsWith("SCRAM"))) {
            return Optional.of("voters that log in to each other with SCRAM cannot elect a leader after a full restart");
        }
        return Optional.empty();
    }

    /** A setting with which a node that the route restarts would not come back. */
    Optional<String> refusedSetting() {
        return moves(Kind.RESTART).flatMap(move -> move.nodes().stream())
            .flatMap(id -> Stream.ofNullable(ClusterSettings.of(members.analysis()).byId().get(id)))
            .flatMap(node -> node.acceptance().refusals().stream().filter(one -> !one.key().startsWith("controller.quorum."))
                .map(one -> "node " + node.id() + " would not start again: " + one.what())).findFirst();
    }

    private static boolean hasBroker(Quorum quorum) {
        return !quorum.ids(member -> member.role() != Role.CONTROLLER).isEmpty();
    }

    private Stream<Move> moves(Kind... kinds) {
        return route.moves().stream().filter(move -> List.of(kinds).contains(move.kind()));
    }
}
