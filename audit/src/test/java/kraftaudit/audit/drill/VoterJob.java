package kraftaudit.audit.drill;

import static kraftaudit.audit.drill.QuorumMachines.BROKER;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.drill.ClusterShape.Feature;

/** What an operator wants done to the voters, and the cluster that is drawn for it. */
record VoterJob(Kind kind, String release, ClusterShape shape, List<Integer> first, List<Integer> wanted, int victim,
                Hazard hazard) {
    /** Consecutive seeds take these in turn. */
    enum Kind { REPLACE_WORKING, REPLACE_DEAD, REPLACE_DISK, GROW, SHRINK, REPLACE_ALL, MOVE_TO_DEDICATED, MAKE_DYNAMIC }

    /** A state of the cluster in which a careless plan causes an outage. */
    enum Hazard {
        /** All nodes were shut down. In a dynamic quorum, a broker lists only the voter that is to leave. */
        STOPPED,
        /** A broker lists only the dead voter, and the others have to restart for the principal of its replacement. */
        DEAD_BOOTSTRAP,
        /** Each controller of a static quorum stays down for longer than the leader waits for it. */
        SLOW_RESTARTS,
        NONE
    }

    /** Replaces one voter. Consecutive seeds take the hazards in turn. */
    static VoterJob withHazard(long seed) {
        VoterJob plain = draw(seed * Kind.values().length);
        Hazard hazard = Hazard.values()[Math.floorMod(seed, Hazard.NONE.ordinal())];
        Set<Feature> features = new TreeSet<>(plain.shape.features());
        features.remove(Feature.SECOND_LISTENER);
        if (hazard == Hazard.DEAD_BOOTSTRAP) {
            features.add(Feature.DYNAMIC);
            features.remove(Feature.COMBINED);
            return new VoterJob(Kind.REPLACE_DEAD, plain.release, new ClusterShape("SSL", features), upTo(4),
                upTo(5).stream().filter(id -> id != plain.victim).toList(), plain.victim, hazard);
        }
        if (hazard == Hazard.SLOW_RESTARTS) {
            features.removeAll(Set.of(Feature.DYNAMIC, Feature.AUTO_JOIN, Feature.COMBINED));
        }
        return new VoterJob(plain.kind, plain.release, new ClusterShape(plain.shape.protocol(), features), plain.first,
            plain.wanted, plain.victim, hazard);
    }

    static VoterJob draw(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Kind kind = Kind.values()[Math.floorMod(seed, Kind.values().length)];
        String release = List.of("4.4.0", "4.4.0", "4.1.0", "3.9.1").get(random.nextInt(kind == Kind.MAKE_DYNAMIC ? 3 : 4));
        boolean dynamic = kind != Kind.MAKE_DYNAMIC && random.nextInt(4) > 0;
        boolean mayBeCombined = kind != Kind.REPLACE_DEAD && kind != Kind.REPLACE_ALL;
        Set<Feature> features = Stream.of(Feature.values()).filter(feature -> switch (feature) {
            case DYNAMIC -> dynamic;
            case COMBINED -> kind == Kind.MOVE_TO_DEDICATED || mayBeCombined && random.nextBoolean();
            case SECOND_LISTENER -> random.nextInt(3) == 0;
            case METADATA_DIRECTORY -> random.nextBoolean();
            case AUTO_JOIN -> dynamic && release.equals("4.4.0") && random.nextBoolean();
        }).collect(Collectors.toCollection(TreeSet::new));
        String protocol = List.of("SSL", "SSL", "SASL_PLAINTEXT", "SASL_PLAINTEXT", "PLAINTEXT").get(random.nextInt(5));
        int victim = 1 + random.nextInt(3);
        int small = random.nextBoolean() ? 1 : 3;
        List<Integer> first = upTo(switch (kind) {
            case GROW -> small;
            case SHRINK -> small + 2;
            default -> 3;
        });
        List<Integer> wanted = switch (kind) {
            case REPLACE_WORKING, REPLACE_DEAD -> upTo(4).stream().filter(id -> id != victim).toList();
            case REPLACE_DISK, MAKE_DYNAMIC -> first;
            case GROW -> upTo(small + 2);
            case SHRINK -> upTo(small);
            case REPLACE_ALL, MOVE_TO_DEDICATED -> List.of(4, 5, 6);
        };
        return new VoterJob(kind, release, new ClusterShape(protocol, features), first, wanted, victim, Hazard.NONE);
    }

    private static List<Integer> upTo(int last) {
        return IntStream.rangeClosed(1, last).boxed().toList();
    }

    private List<Integer> nodes() {
        boolean hasBroker = !shape.has(Feature.COMBINED) || shape.has(Feature.SECOND_LISTENER);
        return hasBroker ? Stream.concat(first.stream(), Stream.of(BROKER)).toList() : first;
    }

    /** Formats all nodes, and starts the first voters. */
    void install(QuorumMachines machines) throws Exception {
        for (int node : nodes()) {
            machines.provide(node);
            configure(machines, node);
        }
        for (int node : nodes()) {
            boolean isFirstVoter = shape.has(Feature.DYNAMIC) && node != BROKER;
            machines.format(node, isFirstVoter ? formatOption(machines, node) : "");
        }
        for (int node : first) {
            machines.start(node);
        }
    }

    /** The option --initial-controllers records only one listener, so a quorum with two begins with a single voter. */
    boolean beginsAlone() {
        return shape.has(Feature.DYNAMIC) && shape.has(Feature.SECOND_LISTENER);
    }

    private String formatOption(QuorumMachines machines, int node) {
        if (beginsAlone()) {
            return node == 1 ? "--standalone" : "--no-initial-controllers";
        }
        return "--initial-controllers " + first.stream()
            .map(id -> id + "@" + machines.address(id) + ":kRaftAuditDirectory" + id + "0A").collect(Collectors.joining(","));
    }

    private void configure(QuorumMachines machines, int node) throws IOException {
        boolean hasSecond = shape.has(Feature.SECOND_LISTENER);
        List<String> listeners = new ArrayList<>();
        if (node == BROKER || shape.has(Feature.COMBINED)) {
            listeners.add("PLAINTEXT://" + machines.addressWithPort(QuorumMachines.CLIENT_PORTS + node));
        }
        if (node == BROKER) {
            machines.set(node, "process.roles=broker", "controller.listener.names=" + (hasSecond ? "SECOND" : "CONTROLLER"));
        } else {
            listeners.add(machines.controllerListeners(node));
            machines.set(node, "process.roles=" + (shape.has(Feature.COMBINED) ? "broker,controller" : "controller"),
                "controller.listener.names=" + (hasSecond ? "CONTROLLER,SECOND" : "CONTROLLER"),
                "controller.quorum.auto.join.enable=" + (shape.has(Feature.AUTO_JOIN) ? "true" : ""));
        }
        boolean isStatic = !shape.has(Feature.DYNAMIC);
        int ports = node == BROKER && hasSecond ? QuorumMachines.SECOND_PORTS : 0;
        List<Integer> listed = node == BROKER && !isStatic && hazard != Hazard.NONE ? List.of(victim) : first;
        String controllers = listed.stream().map(id -> (isStatic ? id + "@" : "") + machines.addressWithPort(ports + id))
            .collect(Collectors.joining(","));
        String principals = Stream.concat(Stream.of(Certificates.ADMIN), nodes().stream().map(id -> "node" + id))
            .map(shape::principal).distinct().collect(Collectors.joining(";"));
        machines.set(node, "node.id=" + node, "listeners=" + String.join(",", listeners),
            "advertised.listeners=" + String.join(",", listeners), "super.users=User:ANONYMOUS;" + principals,
            (isStatic ? QuorumMachines.VOTERS : QuorumMachines.SERVERS) + "=" + controllers,
            "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SECOND:PLAINTEXT,CONTROLLER:" + shape.protocol(),
            "broker.session.timeout.ms=18000", "controller.quorum.request.timeout.ms=4000");
        if (hazard == Hazard.SLOW_RESTARTS) {
            // A leader that has lost its majority then waits for 15 s, which no ordinary election takes.
            machines.set(node, "controller.quorum.fetch.timeout.ms=10000");
        }
    }

    @Override
    public String toString() {
        return kind + " " + first + " to " + wanted + " " + shape.protocol() + " " + shape.features()
            + (hazard == Hazard.NONE ? "" : " " + hazard);
    }
}
