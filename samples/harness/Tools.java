import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.utils.Time;

/**
 * Runs many of Kafka's command line tools in one process, since a process of its own for each takes seconds while the
 * cluster goes on. Nodes can run in it too.
 *
 * <p>Each line of standard input is {@code FILE TOOL ARGUMENT...}, separated by spaces. What the tool prints is appended
 * to FILE. Ends with the number of tools that failed. With the option {@code --status} the exit status of a tool stands on
 * a line of its own behind what it printed.
 *
 * <p>{@code kafka-server-start SETTINGS} and {@code kafka-server-stop SETTINGS} return at once. While the node runs there
 * is a file {@code SETTINGS.running}. One that fails leaves {@code SETTINGS.died}.
 */
class Tools {
    private static final Map<String, String> CLASSES = Map.ofEntries(
            Map.entry("kafka-acls", "org.apache.kafka.tools.AclCommand"),
            Map.entry("kafka-broker-api-versions", "org.apache.kafka.tools.BrokerApiVersionsCommand"),
            Map.entry("kafka-cluster", "org.apache.kafka.tools.ClusterTool"),
            Map.entry("kafka-configs", "org.apache.kafka.tools.ConfigCommand"),
            Map.entry("kafka-delegation-tokens", "org.apache.kafka.tools.DelegationTokenCommand"),
            Map.entry("kafka-dump-log", "org.apache.kafka.tools.DumpLogSegments"),
            Map.entry("kafka-features", "org.apache.kafka.tools.FeatureCommand"),
            Map.entry("kafka-leader-election", "org.apache.kafka.tools.LeaderElectionCommand"),
            Map.entry("kafka-metadata-quorum", "org.apache.kafka.tools.MetadataQuorumCommand"),
            Map.entry("kafka-reassign-partitions", "org.apache.kafka.tools.reassign.ReassignPartitionsCommand"),
            Map.entry("kafka-storage", "kafka.tools.StorageTool"),
            Map.entry("kafka-topics", "org.apache.kafka.tools.TopicCommand"));
    /** The nodes that run here, by the file of their settings. */
    private static final Map<String, Node> NODES = new ConcurrentHashMap<>();
    /** The settings of the node that a thread belongs to. */
    private static final ThreadLocal<String> SETTINGS = new InheritableThreadLocal<>();

    public static void main(String[] options) throws Exception {
        boolean status = Arrays.asList(options).contains("--status");
        onExit();
        PrintStream console = System.out;
        int failed = 0;
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            String[] words = line.trim().split(" +");
            Path file = Path.of(words[0]);
            Files.createDirectories(file.toAbsolutePath().getParent());
            try (PrintStream out = new PrintStream(new FileOutputStream(file.toFile(), true), true, StandardCharsets.UTF_8)) {
                System.setOut(out);
                int code = run(words[1], Arrays.copyOfRange(words, 2, words.length));
                if (code != 0) {
                    System.err.println("failed: " + line);
                    failed++;
                }
                if (status) {
                    out.print("\n" + code + "\n");
                }
            } finally {
                System.setOut(console);
            }
        }
        // ends the threads that tools have left behind, too
        Runtime.getRuntime().halt(failed);
    }

    /**
     * Runs a tool in a thread of its own and returns its exit status. Where it would end the process only that thread stops
     * for good: an exception in its place would be caught and printed by some tools.
     */
    private static int run(String tool, String[] arguments) throws Exception {
        switch (tool) {
            case "kafka-server-start":
                return start(arguments[0]);
            case "kafka-server-stop":
                Node node = NODES.remove(arguments[0]);
                if (node != null) {
                    node.stop();
                }
                return node == null ? 1 : 0;
            default:
                break;
        }
        Tool thread = new Tool(toolClass(tool).getMethod("main", String[].class), arguments);
        thread.start();
        return thread.status.get();
    }

    /** Some tools were still written in Scala in 3.9. */
    private static Class<?> toolClass(String tool) throws ClassNotFoundException {
        try {
            return Class.forName(CLASSES.get(tool));
        } catch (ClassNotFoundException older) {
            return Class.forName(CLASSES.get(tool).replace("org.apache.kafka.tools", "kafka.admin"));
        }
    }

    /** Notes that the node of this thread would have ended its process. */
    private static void died() {
        try {
            if (SETTINGS.get() != null) {
                Files.write(Path.of(SETTINGS.get() + ".died"), new byte[0]);
            }
        } catch (IOException e) {
            e.printStackTrace();
        }
    }

    private static class Tool extends Thread {
        private final CompletableFuture<Integer> status = new CompletableFuture<>();
        private final Method main;
        private final String[] arguments;

        Tool(Method main, String[] arguments) {
            this.main = main;
            this.arguments = arguments;
            setDaemon(true);
        }

        @Override
        public void run() {
            try {
                main.invoke(null, (Object) arguments);
                status.complete(0);
            } catch (ReflectiveOperationException e) {
                e.printStackTrace();
                status.complete(1);
            }
        }
    }

    private static int start(String settings) {
        try {
            SETTINGS.set(settings);
            NODES.put(settings, new Node(settings));
            return 0;
        } catch (IOException | ReflectiveOperationException e) {
            e.printStackTrace(System.out);
            return 1;
        }
    }

    /** Kafka ends a process through a class that has moved in 4.4. */
    private static void onExit() throws ReflectiveOperationException {
        Class<?> exit;
        try {
            exit = Class.forName("org.apache.kafka.common.utils.Exit");
        } catch (ClassNotFoundException moved) {
            exit = Class.forName("org.apache.kafka.common.utils.internals.Exit");
        }
        Class<?> procedure = Class.forName(exit.getName() + "$Procedure");
        Object end = Proxy.newProxyInstance(procedure.getClassLoader(), new Class<?>[] {procedure}, (proxy, method, values) -> {
            if (Thread.currentThread() instanceof Tool) {
                ((Tool) Thread.currentThread()).status.complete((Integer) values[0]);
                while (true) {
                    LockSupport.park();
                }
            }
            died();
            nodeEnds(Thread.currentThread().getName());
            throw new Error("the node ends itself");
        });
        exit.getMethod("setExitProcedure", procedure).invoke(null, end);
        exit.getMethod("setHaltProcedure", procedure).invoke(null, end);
    }

    /** A node meets something that it cannot live with. Its threads have names such as kafka-11-raft-io-thread. */
    private static void nodeEnds(String thread) {
        for (Map.Entry<String, Node> node : NODES.entrySet()) {
            if (thread.contains("-" + node.getValue().id + "-") && NODES.remove(node.getKey(), node.getValue())) {
                System.err.println("node " + node.getValue().id + " ends itself");
                node.getValue().stop();
            }
        }
    }

    /** A controller, a broker, or both. */
    private static class Node {
        /** A broker waits five minutes for a controller to let it go; here nobody has the time. */
        private static final Duration PATIENCE = Duration.ofSeconds(10);

        private final String id;
        private final Path running;
        private final Object server;
        private final Thread starting;

        Node(String settings) throws IOException, ReflectiveOperationException {
            running = Path.of(settings + ".running");
            Properties properties = new Properties();
            try (InputStream in = Files.newInputStream(Path.of(settings))) {
                properties.load(in);
            }
            id = properties.getProperty("node.id");
            Object config = Class.forName("kafka.server.KafkaConfig").getMethod("fromProps", Properties.class)
                    .invoke(null, properties);
            server = Class.forName("kafka.server.KafkaRaftServer").getConstructors()[0].newInstance(config, Time.SYSTEM);
            Files.write(running, new byte[0]);
            starting = new Thread(() -> call(server, "startup"), "start " + settings);
            starting.start();
        }

        void stop() {
            new Thread(() -> {
                try {
                    // One that waits for a quorum would wait for ever.
                    starting.join(PATIENCE.toMillis());
                    starting.interrupt();
                    starting.join();
                    Field field = server.getClass().getDeclaredField("broker");
                    field.setAccessible(true);
                    Object broker = field.get(server);
                    if ((boolean) broker.getClass().getMethod("isDefined").invoke(broker)) {
                        Object value = broker.getClass().getMethod("get").invoke(broker);
                        try {
                            value.getClass().getMethod("shutdown", Duration.class).invoke(value, PATIENCE);
                        } catch (NoSuchMethodException older) {
                            // Kafka 3.6 takes no time limit.
                            call(value, "shutdown");
                        }
                    }
                    call(server, "shutdown");
                    call(server, "awaitShutdown");
                    Files.delete(running);
                } catch (IOException | InterruptedException | ReflectiveOperationException e) {
                    e.printStackTrace();
                }
            }, "stop " + running).start();
        }

        private static void call(Object on, String method) {
            try {
                on.getClass().getMethod(method).invoke(on);
            } catch (ReflectiveOperationException e) {
                died();
                e.printStackTrace();
            }
        }
    }
}
