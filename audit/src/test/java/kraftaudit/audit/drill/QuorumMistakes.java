package kraftaudit.audit.drill;

import static kraftaudit.audit.drill.QuorumMachines.BROKER;
import static kraftaudit.audit.drill.QuorumMachines.SERVERS;
import static kraftaudit.audit.drill.QuorumMachines.TWIN;
import static kraftaudit.audit.drill.QuorumMachines.VOTERS;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Sets up a real quorum, and does to it what operators and bad luck do. One of the first voters always keeps its disk. */
final class QuorumMistakes {
    private static final int MOST_CONTROLLERS = 5;

    private final QuorumMachines machines;
    private final QuorumView view;
    private final Random random;
    private final boolean dynamic;
    private final SortedSet<Integer> wanted = new TreeSet<>();
    /** The controllers that have not lost their disks, or got a wrong one. */
    private final SortedSet<Integer> intact = new TreeSet<>();
    private final List<String> acknowledged = new ArrayList<>();
    private final List<String> done = new ArrayList<>();
    private List<Integer> first;
    private int survivor;
    private int nextId;

    /** The first two are only for a static quorum, and those after {@link #MOVE} only for a dynamic one. */
    private enum Operation {
        HALF_ROLL, GROW_WHILE_DOWN, KILL, STOP, DESTROY, REPLACE, OBSERVER, SAME_FORMAT, ALONE, CLONE, MOVE,
        NEW_DISK, ADD, REMOVE, REMOVE_WHILE_DOWN, TWIN
    }

    QuorumMistakes(QuorumMachines machines, Random random, boolean dynamic) {
        this.machines = machines;
        this.random = random;
        this.dynamic = dynamic;
        view = new QuorumView(machines);
    }

    List<Integer> wanted() {
        return List.copyOf(wanted);
    }

    List<Integer> intact() {
        return List.copyOf(intact);
    }

    List<String> acknowledged() {
        return acknowledged;
    }

    List<String> done() {
        return done;
    }

    void install(int voters, boolean withBroker) throws Exception {
        first = IntStream.rangeClosed(1, voters).boxed().toList();
        survivor = pick(first);
        nextId = voters + 1;
        wanted.addAll(first);
        intact.addAll(first);
        for (int node : Stream.concat(first.stream(), Stream.of(BROKER).filter(any -> withBroker)).toList()) {
            provide(node, !dynamic, first);
            machines.format(node, node == BROKER ? "" : firstFormat());
            machines.start(node);
        }
        if (!view.catchUp(machines.present(), 120) || !QuorumView.within(60, this::write)) {
            throw new IllegalStateException("the cluster did not come up");
        }
    }

    private String firstFormat() {
        return !dynamic ? "" : "--initial-controllers " + first.stream()
            .map(id -> id + "@" + machines.addressWithPort(id) + ":kRaftAuditDirectory" + id + "0A")
            .collect(Collectors.joining(","));
    }

    private void provide(int node, boolean isStatic, Collection<Integer> controllers) throws Exception {
        machines.provide(node);
        machines.listen(node, machines.addressWithPort(node));
        machines.set(node, "node.id=" + node, "process.roles=" + (node == BROKER ? "broker" : "controller"),
            (isStatic ? VOTERS : SERVERS) + "=" + machines.list(controllers, isStatic));
    }

    private boolean write() {
        String name = "change-" + done.size() + "-acknowledged";
        return view.write(intact(), name) && acknowledged.add(name);
    }

    private int pick(List<Integer> nodes) {
        return nodes.get(random.nextInt(nodes.size()));
    }

    /** One operation that fits the cluster, and then a write. */
    void strike() throws Exception {
        List<Operation> all = List.copyOf(dynamic ? EnumSet.range(Operation.KILL, Operation.TWIN)
            : EnumSet.range(Operation.HALF_ROLL, Operation.MOVE));
        Operation operation;
        int node;
        do {
            operation = all.get(random.nextInt(all.size()));
            node = pick(intact());
        } while (!fits(operation, node));
        done.add(operation + " " + node);
        apply(operation, node);
        view.catchUp(machines.running(), 20);
        write();
    }

    private boolean fits(Operation operation, int node) {
        boolean hasRoom = nextId <= MOST_CONTROLLERS;
        return switch (operation) {
            case KILL, STOP, MOVE -> true;
            case DESTROY, NEW_DISK, ALONE, REMOVE, REMOVE_WHILE_DOWN -> node != survivor;
            case SAME_FORMAT -> node != survivor && first.contains(node);
            case REPLACE -> node != survivor && hasRoom;
            case OBSERVER -> hasRoom && !machines.kafka().isBefore39();
            case ADD, CLONE, HALF_ROLL -> hasRoom;
            case GROW_WHILE_DOWN -> nextId == 2;
            case TWIN -> machines.isRunning(node) && !Files.exists(machines.folder(TWIN));
        };
    }

    private void apply(Operation operation, int node) throws Exception {
        switch (operation) {
            case KILL -> machines.kill(node);
            case STOP -> machines.stop(node);
            case DESTROY -> destroy(node);
            case REPLACE -> {
                destroy(node);
                newControllers(1, !dynamic);
            }
            case OBSERVER -> newControllers(1, false);
            case NEW_DISK -> formatAgain(node, "--no-initial-controllers");
            case SAME_FORMAT -> formatAgain(node, firstFormat());
            case ALONE -> {
                machines.set(node, VOTERS + "=" + (dynamic ? "" : machines.list(List.of(node), true)));
                formatAgain(node, dynamic ? "--standalone" : "");
            }
            case MOVE -> {
                machines.stop(node);
                machines.listen(node, machines.addressWithPort(20 + done.size()));
                machines.start(node);
            }
            case CLONE -> cloneDisk(node, nextId++, random.nextBoolean());
            case TWIN -> cloneDisk(node, TWIN, false);
            case ADD -> add();
            case REMOVE -> remove(node);
            case REMOVE_WHILE_DOWN -> {
                machines.kill(survivor);
                view.catchUp(machines.running(), 15);
                remove(node);
            }
            case HALF_ROLL -> {
                newControllers(Math.min(1 + random.nextInt(2), MOST_CONTROLLERS + 1 - nextId), true);
                view.catchUp(machines.running(), 20);
                giveNewList(node);
                machines.start(node);
            }
            case GROW_WHILE_DOWN -> {
                machines.stop(node);
                newControllers(2, true);
                giveNewList(node);
            }
            default -> throw new AssertionError(operation);
        }
    }

    private void giveNewList(int node) throws IOException {
        machines.stop(node);
        machines.set(node, VOTERS + "=" + machines.list(wanted, true));
    }

    private void destroy(int node) throws Exception {
        machines.retire(node, false);
        wanted.remove(node);
        intact.remove(node);
    }

    private void newControllers(int count, boolean isStatic) throws Exception {
        List<Integer> ids = Stream.generate(() -> nextId++).limit(count).toList();
        wanted.addAll(ids);
        for (int id : ids) {
            provide(id, isStatic, wanted);
            machines.format(id, isStatic ? "" : "--no-initial-controllers");
            machines.start(id);
        }
    }

    private void formatAgain(int node, String options) throws Exception {
        intact.remove(node);
        machines.emptyDisk(node);
        machines.format(node, options);
        machines.start(node);
    }

    private void cloneDisk(int original, int node, boolean edits) throws Exception {
        wanted.add(node == TWIN ? original : node);
        provide(node, !dynamic, wanted);
        machines.set(node, "node.id=" + (node == TWIN ? original : node));
        machines.run(node, "cp -a " + machines.data(original) + "/. \"$DATA\""
            + (edits ? " && sed -i s/^node.id=.*/node.id=" + node + "/ \"$DATA/meta.properties\"" : ""));
        machines.start(node);
    }

    private void add() throws Exception {
        int node = nextId;
        newControllers(1, false);
        if (view.catchUp(List.of(node), 25) && change(node, "--command-config $CONFIG add-controller")) {
            intact.add(node);
        }
    }

    private void remove(int node) throws Exception {
        wanted.remove(node);
        if (change(node, "remove-controller --controller-id " + node + " --controller-directory-id "
            + "$(sed -n s/^directory.id=//p \"$DATA/meta.properties\")")) {
            machines.stop(node);
        }
        intact.remove(node);
    }

    /** Whether Kafka reports success. The operator does not wait long for that. */
    private boolean change(int node, String arguments) throws Exception {
        List<Integer> led = view.following().stream().filter(intact::contains).toList();
        Files.writeString(machines.work().resolve("impatient"), "default.api.timeout.ms=8000\nrequest.timeout.ms=8000\n");
        String patience = arguments.startsWith("--") ? " " : " --command-config $PWD/impatient ";
        return !led.isEmpty() && machines.run(node, "kafka-metadata-quorum.sh --bootstrap-controller " + machines.list(led, false)
            + patience + arguments + " && echo SUCCESS || :").contains("SUCCESS");
    }

    /** Some operators then want a machine that does not exist yet, or one voter fewer. */
    void reconsider() {
        int choice = random.nextInt(6);
        if (choice == 0 && wanted.size() < MOST_CONTROLLERS) {
            wanted.add(nextId++);
        } else if (choice == 1 && wanted.size() > 1) {
            wanted.remove(pick(wanted()));
        }
    }
}
