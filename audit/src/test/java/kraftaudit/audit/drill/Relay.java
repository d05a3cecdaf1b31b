package kraftaudit.audit.drill;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.IntBinaryOperator;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/** The network in front of the nodes. It passes requests and answers on, or delays them, or holds them back. */
public final class Relay implements AutoCloseable {
    /** After its size, a request has an API key, a version, a correlation id and the length of its client id. */
    private static final int CLIENT_ID_AT = 14;

    private final List<AutoCloseable> sockets = new CopyOnWriteArrayList<>();
    private volatile BiPredicate<Integer, Integer> cut = (caller, callee) -> false;
    private volatile IntPredicate losesAnswers = callee -> false;
    private volatile IntBinaryOperator delayMs = (caller, callee) -> 0;
    private volatile Map<Integer, Integer> bytesPerMs = Map.of();

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    /** Takes connections for a node on one port, and leads them to the port on which it listens, until the result is closed. */
    public ServerSocket serve(int node, int port, int realPort) throws IOException {
        ServerSocket server = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        sockets.add(server);
        inBackground(() -> {
            while (!server.isClosed()) {
                Socket caller = server.accept();
                inBackground(() -> connect(caller, node, realPort));
            }
        });
        return server;
    }

    /** Nothing passes on the connections that match, as behind a firewall that drops packets. */
    public void cut(BiPredicate<Integer, Integer> callerAndCallee) {
        cut = callerAndCallee;
    }

    void delay(int eachWayMs) {
        delay((caller, callee) -> eachWayMs);
    }

    public void delay(IntBinaryOperator eachWayMsOfCallerAndCallee) {
        delayMs = eachWayMsOfCallerAndCallee;
    }

    /** Limits the speed of the connections that these nodes have opened. */
    void throttle(List<Integer> callers, int kilobytesPerSecond) {
        bytesPerMs = callers.stream().collect(Collectors.toMap(caller -> caller, caller -> kilobytesPerSecond));
    }

    /** These nodes still get every request, but their answers are lost. */
    void dropAnswers(IntPredicate callee) {
        losesAnswers = callee;
    }

    void mend() {
        bytesPerMs = Map.of();
        cut = (caller, callee) -> false;
        losesAnswers = callee -> false;
        delay(0);
    }

    private void connect(Socket caller, int node, int realPort) throws IOException, InterruptedException {
        try (caller; Socket callee = new Socket(InetAddress.getLoopbackAddress(), realPort)) {
            caller.setTcpNoDelay(true);
            callee.setTcpNoDelay(true);
            byte[] first = read(caller);
            int from = callerOf(first);
            inBackground(() -> {
                try (caller) {
                    pump(read(callee), callee, caller, from, node, () -> losesAnswers.test(node));
                }
            });
            pump(first, caller, callee, from, node, () -> false);
        }
    }

    /** Nodes put their id into their client id, as in {@code raft-client-2} and {@code broker-2-fetcher-0}. */
    private static int callerOf(byte[] request) {
        String client = new String(request, CLIENT_ID_AT, ByteBuffer.wrap(request).getShort(CLIENT_ID_AT - 2),
            StandardCharsets.UTF_8);
        return Integer.parseInt("0" + client.replaceFirst("\\D*(\\d*).*", "$1"));
    }

    private void pump(byte[] first, Socket in, Socket out, int caller, int callee, BooleanSupplier isLost)
        throws IOException, InterruptedException {
        for (byte[] message = first; ; message = read(in)) {
            Thread.sleep(delayMs.applyAsInt(caller, callee)
                + message.length / bytesPerMs.getOrDefault(caller, Integer.MAX_VALUE));
            while (cut.test(caller, callee)) {
                Thread.sleep(100);
            }
            if (!isLost.getAsBoolean()) {
                out.getOutputStream().write(message);
            }
        }
    }

    private static byte[] read(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int size = in.readInt();
        byte[] message = ByteBuffer.allocate(Integer.BYTES + size).putInt(size).array();
        in.readFully(message, Integer.BYTES, size);
        return message;
    }

    private static void inBackground(Work work) {
        Thread thread = new Thread(() -> {
            try {
                work.run();
            } catch (IOException | InterruptedException closed) {
                // One side has hung up, and the other one learns it from its closed socket.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() {
        mend();
        for (AutoCloseable socket : sockets) {
            try {
                socket.close();
            } catch (Exception failure) {
                throw new IllegalStateException(failure);
            }
        }
    }
}
