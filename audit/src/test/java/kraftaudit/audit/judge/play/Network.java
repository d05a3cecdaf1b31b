package kraftaudit.audit.judge.play;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import kraftaudit.audit.drill.Relay;
import kraftaudit.audit.judge.Truth.Kind;
import kraftaudit.audit.judge.play.Plot.Step;

/** The nodes reach each other through relays, which play the faults of the network. Clients go around them. */
final class Network implements AutoCloseable {
    private static final int BROKER_PORTS = 20;
    private static final int BEHIND_RELAY = 40;

    enum Listener { CONTROLLER, PLAINTEXT }

    private final int firstPort;
    private final Relay toControllers = new Relay();
    private final Relay toBrokers = new Relay();
    private final Set<Step> faults = ConcurrentHashMap.newKeySet();

    Network(int firstPort) {
        this.firstPort = firstPort;
        toControllers.cut((caller, callee) -> isCut(caller, callee, Kind.CUT_FROM_CONTROLLERS));
        toBrokers.cut((caller, callee) -> isCut(caller, callee, Kind.CUT_FROM_BROKERS));
        List.of(toControllers, toBrokers).forEach(relay -> relay.delay(
            (caller, callee) -> between(caller, callee).mapToInt(Step::delayMs).sum()));
    }

    private boolean isCut(int caller, int callee, Kind kind) {
        return between(caller, callee).anyMatch(fault -> fault.kind() == kind || fault.kind() == Kind.CUT_FROM_ALL);
    }

    /** A combined node always reaches itself. */
    private Stream<Step> between(int caller, int callee) {
        return faults.stream().filter(fault -> (fault.node() == caller) != (fault.node() == callee));
    }

    int advertisedPort(int node, Listener listener) {
        return firstPort + node + (listener == Listener.PLAINTEXT ? BROKER_PORTS : 0);
    }

    int boundPort(int node, Listener listener) {
        return advertisedPort(node, listener) + BEHIND_RELAY;
    }

    /** Takes connections for a node until the result is closed. After that they are refused, as those to a dead node are. */
    ServerSocket open(int node, Listener listener) throws IOException {
        return (listener == Listener.PLAINTEXT ? toBrokers : toControllers)
            .serve(node, advertisedPort(node, listener), boundPort(node, listener));
    }

    void begin(Step fault) {
        faults.add(fault);
    }

    void end(Step fault) {
        faults.remove(fault);
    }

    @Override
    public void close() {
        toControllers.close();
        toBrokers.close();
    }
}
