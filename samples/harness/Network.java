import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.apache.kafka.common.requests.RequestHeader;

/** Relays the requests between controllers on the loopback address, and silently drops those of the nodes that are cut off. */
final class Network implements AutoCloseable {
    private static final InetAddress HOST = InetAddress.getLoopbackAddress();

    private final List<ServerSocket> listeners = new CopyOnWriteArrayList<>();
    private volatile Set<Integer> cutOff = Set.of();
    private volatile Map<Integer, Integer> delays = Map.of();

    /** Makes a node reachable at the port that it advertises. */
    void connect(int node, int advertisedPort, int boundPort) throws IOException {
        ServerSocket listener = new ServerSocket(advertisedPort, 50, HOST);
        listeners.add(listener);
        untilClosed(() -> {
            while (true) {
                Socket caller = listener.accept();
                untilClosed(() -> relay(caller, node, boundPort));
            }
        });
    }

    /** Cuts these nodes off from every other node, and reconnects the rest. */
    void cutOff(Collection<Integer> nodes) {
        cutOff = Set.copyOf(nodes);
    }

    /** Delays each request of some nodes, and each response to them, by this many milliseconds. */
    void slowDown(Map<Integer, Integer> millisByNode) {
        delays = Map.copyOf(millisByNode);
    }

    /** A controller has one request in flight on each connection, and its client id ends with its node id. */
    private Void relay(Socket caller, int target, int port) throws IOException, InterruptedException {
        try (caller; Socket called = new Socket(HOST, port)) {
            while (true) {
                byte[] request = read(caller);
                String client = RequestHeader.parse(ByteBuffer.wrap(request)).clientId();
                int source = Integer.parseInt("0" + client.replaceAll("\\D", ""));
                if (isOpen(source, target)) {
                    Thread.sleep(delays.getOrDefault(source, 0));
                    write(called, request);
                    byte[] response = read(called);
                    Thread.sleep(delays.getOrDefault(source, 0));
                    if (isOpen(source, target)) {
                        write(caller, response);
                    }
                }
            }
        }
    }

    private boolean isOpen(int source, int target) {
        return source == target || !cutOff.contains(source) && !cutOff.contains(target);
    }

    private static byte[] read(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return in.readNBytes(in.readInt());
    }

    private static void write(Socket socket, byte[] message) throws IOException {
        socket.getOutputStream().write(ByteBuffer.allocate(4 + message.length).putInt(message.length).put(message).array());
    }

    /** The work ends with an exception when one of its sockets is closed. */
    private static void untilClosed(Callable<Void> work) {
        new Thread(new FutureTask<>(work)).start();
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket listener : listeners) {
            listener.close();
        }
    }
}
