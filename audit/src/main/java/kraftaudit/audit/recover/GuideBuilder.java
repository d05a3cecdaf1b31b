package kraftaudit.audit.recover;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.recover.Guide.Kind;
import kraftaudit.audit.recover.Guide.Part;
import kraftaudit.audit.recover.RecoveryPlan.NewVoter;
import kraftaudit.audit.recover.RecoveryPlan.Node;
import kraftaudit.reader.event.Endpoint;

/**
 * Writes the steps. Every command can be pasted as it is; tests do that on real clusters. Commands that replace files are joined
 * with {@code &&}, so that nothing is copied into a folder that could not be moved away.
 */
final class GuideBuilder {
    static final String STOP = """
        $KAFKA/bin/kafka-server-stop.sh
        while ps ax | grep -q ' kafka\\.Kafk[a] '; do sleep 1; done    # until it has ended""";
    private static final String START = "$KAFKA/bin/kafka-server-start.sh -daemon \"$CONFIG\"";
    private static final String KEEP_LOG = "mkdir -p \"$OLD\" && mv \"$DATA/__cluster_metadata-0\" \"$OLD/\"";

    /** A process that is killed leaves what it wrote to the operating system. */
    private static final String KILL = "If that is too long, end the process with `kill -9`: nothing is lost, but it checks its "
        + "partitions when it starts again, which takes a while if they are large.";

    private final RecoveryPlan plan;
    private final List<Integer> voters;
    /** Former controllers that are not among the new voters. */
    private final List<Node> former;
    /** Brokers that are not controllers after the recovery. */
    private final List<Node> brokers;
    /** Where the tools find the new quorum. */
    private final String address;
    private final List<Guide.Step> steps = new ArrayList<>();
    private List<Part> parts = new ArrayList<>();

    GuideBuilder(RecoveryPlan plan) {
        this.plan = plan;
        this.voters = plan.voters().stream().map(voter -> voter.voter().id()).toList();
        this.former = plan.nodes().stream().filter(Node::controller).toList();
        this.brokers = plan.nodes().stream().filter(Node::broker).filter(node -> !plan.dynamic() || !node.controller()).toList();
        this.address = address(plan.voters().get(0));
    }

    Guide build() {
        List<Part> before = before();
        stop();
        place();
        settings();
        start();
        if (!brokers.isEmpty()) {
            brokers();
        }
        if (!former.isEmpty() || voters.size() == 1) {
            grow();
        }
        return new Guide(before, nodes(), steps, back());
    }

    // ---- what comes first ----

    private static String majority(List<Integer> voters) {
        return voters.size() / 2 + 1 + " of the controllers " + Sentences.ids(voters);
    }

    private List<Part> before() {
        // The best recovery is the one that is not needed.
        if (plan.former().size() > 1) {
            // Nobody knows which of the two sets counts, and trying costs nothing.
            boolean undecided = plan.sure().size() > 1 && !plan.sure().equals(plan.former());
            say("First think: can %s%s still start from their own directories%s %s",
                undecided ? majority(plan.sure()) + ", or " : "", majority(plan.former()),
                plan.dynamic() ? ", at their own addresses? Then start them."
                    : "? Then give all nodes their present addresses in `controller.quorum.voters`, and start them.",
                "They elect a leader by themselves, and you need nothing of what follows.");
        }
        say("""
            Set these in each terminal before you paste a command, with the values of that machine. If systemd, Kubernetes or
            another service runs Kafka, start and stop it there instead.""");
        paste("""
            KAFKA=/opt/kafka                       # where Kafka is installed
            CONFIG=/etc/kafka/server.properties    # the settings of the node
            DATA=/var/lib/kafka/data               # of its log directories the one that holds __cluster_metadata-0
            RECOVERED=/tmp/recovered               # a copy of the folder that `recover --output` wrote
            OLD=/var/lib/kafka-before-recovery     # a new folder for what is replaced, outside of every log directory""");
        return taken();
    }

    private List<Guide.NodeRole> nodes() {
        List<Guide.NodeRole> nodes = new ArrayList<>();
        for (NewVoter voter : plan.voters()) {
            int id = voter.voter().id();
            String was = plan.former().contains(id) ? "controller" : "not a controller";
            nodes.add(new Guide.NodeRole(id, was + (voter.alsoBroker() ? ", broker" : ""), "votes; " + (voter.fresh()
                ? "starts from a new log directory (step 2)" : "keeps its log directory with a new metadata log (step 2)")));
        }
        for (Node node : plan.nodes()) {
            String was = Stream.of(node.controller() ? "controller" : "", node.broker() ? "broker" : "")
                .filter(role -> !role.isEmpty()).collect(Collectors.joining(", "));
            nodes.add(new Guide.NodeRole(node.id(), was, now(node)));
        }
        return nodes;
    }

    private String now(Node node) {
        String ahead = node.ahead() ? "; its metadata goes further than the kept log" : "";
        if (brokers.contains(node)) {
            return (node.controller() ? "no longer votes; " : "") + "loses its `__cluster_metadata-0` and restarts (step 5)"
                + ahead;
        }
        return node.controller() && plan.dynamic()
            ? "must not start from its old metadata log; joins again (step " + (brokers.isEmpty() ? 5 : 6) + ")" + ahead
            : "no longer votes; must not start from its old metadata log" + ahead;
    }

    // ---- the steps ----

    private void stop() {
        say("""
            Make sure that none comes back by itself. Former controllers that start on their old directories before step 4 is
            done can elect a leader of their own. Brokers may go on running.""");
        if (!plan.loss().none() && !brokers.isEmpty() && !cutOff()) {
            say("""
                Brokers that know lost changes end by themselves in step 4, as soon as they find the new quorum. So have step 5
                ready when you begin with step 4.""");
        }
        if (former.stream().anyMatch(Node::broker) || plan.voters().stream().anyMatch(NewVoter::alsoBroker)) {
            say("Without a leader, a controller that is a broker too needs five minutes to stop. " + KILL);
        }
        paste(STOP);
        Stream<Integer> kept = plan.voters().stream().filter(voter -> !voter.fresh()).map(voter -> voter.voter().id());
        step("Stop every controller that still runs", Stream.concat(kept, former.stream().map(Node::id)).sorted().toList());
    }

    private void place() {
        for (NewVoter voter : plan.voters()) {
            if (voter.fresh()) {
                newDirectory(voter);
            } else {
                keptDirectory(voter);
            }
        }
        say("If Kafka runs as a user of its own, give it the files: `chown -R kafka: \"$DATA\"`.");
        step("Put the new metadata log in place", List.of());
    }

    private void newDirectory(NewVoter voter) {
        int id = voter.voter().id();
        say("Controller %d gets a new log directory, as there is no copy of its old one. `$DATA` must be missing or empty:", id);
        if (voter.alsoBroker()) {
            say("""
                It is also a broker. Its partitions will come from other brokers; to keep its own, copy its old log directory
                and run `recover` again.""");
        }
        paste(id, "mkdir -p \"$DATA\" && cp -r \"$RECOVERED/" + RecoveredFolders.folderName(id) + "/.\" \"$DATA/\"");
    }

    private void keptDirectory(NewVoter voter) {
        int id = voter.voter().id();
        say("Controller %d keeps its log directory%s. First check that it has not changed since it was copied:", id,
            voter.alsoBroker() ? " with all its partitions" : "");
        paste(id, "cat \"$DATA\"/__cluster_metadata-0/*.log | wc -c    # has to print " + voter.logLength()
            + (voter.voter().directoryId().isZero() ? "" : "\ngrep directory.id \"$DATA/meta.properties\"         # has to print "
            + "directory.id=" + voter.voter().directoryId()));
        say("""
            If a line prints something else, the node has written more since, or this is another disk: copy it again and run
            `recover` again.""");
        if (!voter.alsoBroker()) {
            say("""
                If the old disk is lost, and the copy came from a backup, copy all of `$RECOVERED/%s` into an empty `$DATA`, and
                go on with step 3.""", RecoveredFolders.folderName(id));
        }
        say("If all is well, replace the metadata log:");
        paste(id, KEEP_LOG + " &&\n  cp -r \"$RECOVERED/" + RecoveredFolders.folderName(id)
            + "/__cluster_metadata-0\" \"$DATA/\"");
    }

    private void settings() {
        for (NewVoter voter : plan.voters()) {
            List<String> lines = new ArrayList<>(List.of("node.id=" + voter.voter().id()));
            List<Endpoint> endpoints = voter.voter().endpoints();
            if (!endpoints.isEmpty()) {
                lines.add("controller.listener.names=" + endpoints.stream().map(Endpoint::name).collect(Collectors.joining(",")));
                lines.add((voter.alsoBroker() ? "# listeners: those for clients stay as they are; the others are " : "listeners=")
                    + endpoints.stream().map(Endpoint::toString).collect(Collectors.joining(",")));
            }
            lines.add(quorumSetting());
            parts.add(new Part(Kind.SETTINGS, OptionalInt.of(voter.voter().id()), String.join("\n", lines)));
        }
        say(plan.dynamic() ? "`controller.quorum.voters` must not be set, here and on the brokers: the log has the voters."
            : "`controller.quorum.voters` has to be the same on every controller and every broker.");
        step(voters.size() == 1 ? "Check the settings of the controller" : "Check the settings of the controllers", voters);
    }

    private void start() {
        paste(START + "\n$KAFKA/bin/kafka-metadata-quorum.sh --bootstrap-controller " + address + " describe --status");
        say("""
            Within half a minute this shows a LeaderId of %s, a LeaderEpoch above %d and a HighWatermark above %d. If there
            is no leader, look into `$KAFKA/logs/server.log`, and compare `directory.id` (step 2) and the listeners (step 3).
            With TLS or SASL, add `--command-config FILE` to the tool.""",
            Sentences.oneOf(voters), plan.addition().epoch(), plan.addition().votersOffset());
        step("Start " + (voters.size() == 1 ? "it" : "them") + ", and see that there is a leader", voters);
    }

    private void brokers() {
        boolean cutOff = cutOff();
        if (cutOff) {
            say("""
                They do not know the new addresses, and a broker that finds no controller needs five minutes to stop. So restart
                all of them at once.""" + " " + KILL);
        }
        say((cutOff ? "They need this setting." : plan.loss().none() ? """
            A broker that kept running joins by itself if its setting already names the new voters. All others, and those that
            stop now, need the setting and a restart."""
            : """
            Restart all of them, since they may know changes that are lost. Begin with those that have ended by themselves,
            all at once (`server.log` says "The leader requested truncation"): there the first command finds no server to stop.
            They need this setting.""")
            + " They fetch the metadata again; their `meta.properties` and their partitions stay:");
        set(quorumSetting());
        List<Integer> wereBoth = brokers.stream().filter(Node::controller).map(Node::id).toList();
        if (!wereBoth.isEmpty()) {
            say("""
                On %s also set `process.roles=broker`, and take the controller's listener out of `listeners`: the node no
                longer votes.""", Sentences.ids(wereBoth));
        }
        paste(STOP + "\n" + KEEP_LOG + " &&\n  " + START);
        List<Integer> ahead = brokers.stream().filter(Node::ahead).map(Node::id).toList();
        if (!ahead.isEmpty()) {
            say("""
                Do not leave out the `mv` on %s: there is metadata from beyond offset %d, where the kept log ends. With it a
                broker would stop, or show topics that no longer exist.""", Sentences.ids(ahead), plan.source().endOffset());
        }
        say("Each broker then has a line in the output of the first command. The second one lists partitions that still lack a "
            + "leader or a copy" + (cutOff ? ":" : ". Wait until it prints nothing before you restart the next broker:"));
        paste("$KAFKA/bin/kafka-metadata-quorum.sh --bootstrap-controller " + address + " describe --replication\n"
            + "$KAFKA/bin/kafka-topics.sh --bootstrap-server BROKER:PORT --describe --under-replicated-partitions");
        step("Restart the brokers, " + (cutOff ? "all at once" : "one after the other"), brokers.stream().map(Node::id).toList());
    }

    /** Whether no broker knows where the new quorum is. */
    private boolean cutOff() {
        return plan.voters().stream().allMatch(NewVoter::moved);
    }

    private void grow() {
        if (!plan.dynamic()) {
            say("""
                A static quorum has no command that adds one. If you want more voters than these, run `recover` again with
                all of them in `--voters`; with `--dynamic` too, controllers can be added by command from then on (Kafka 3.9 or
                later).""");
            step("Add further controllers", List.of());
            return;
        }
        int settings = steps.stream().filter(step -> step.title().startsWith("Check the settings")).findFirst().orElseThrow()
            .number();
        if (voters.size() == 1) {
            say("One voter is a single point of failure: add others soon.");
        }
        if (!former.isEmpty()) {
            say("Give them the ids of the lost ones (%s), or the registrations of the lost ones can block a later upgrade.",
                Sentences.ids(former.stream().map(Node::id).toList()));
        }
        say("""
            Their settings are those of step %d, each with its own `node.id` and address. They start from empty directories,
            never from their old ones:""", settings);
        String add = "$KAFKA/bin/kafka-metadata-quorum.sh --command-config \"$CONFIG\" --bootstrap-controller " + address
            + " add-controller";
        paste("mkdir -p \"$OLD\" && mv \"$DATA\"/* \"$OLD/\"        # only where an old directory is left\n"
            + "$KAFKA/bin/kafka-storage.sh format --cluster-id " + plan.clusterId()
            + " --no-initial-controllers --config \"$CONFIG\" &&\n  " + START + "\n" + add);
        say("""
            The last command fails until the new controller has started and caught up: repeat it after some seconds. If only one
            of several log directories was lost, add `--ignore-formatted` to the `format` command.""");
        List<Integer> combined = former.stream().filter(Node::broker).map(Node::id).toList();
        if (!combined.isEmpty()) {
            say("""
                Of these, %s %s too. Where the old log directory is left, keep it with its partitions, and take out only the
                metadata log:""", Sentences.ids(combined), combined.size() == 1 ? "is a broker" : "are brokers");
            paste(KEEP_LOG + " &&\n  " + START + "\n" + add);
        }
        step("Add further controllers", former.stream().map(Node::id).toList());
        tellEveryone();
    }

    /** Learned the hard way: a broker without a leader asks only the addresses in its settings, not the voters it knows. */
    private void tellEveryone() {
        say("""
            A broker that loses its leader asks only the addresses in this setting. Give every broker and every controller
            the whole list, and restart them one after the other:""");
        set(quorumSetting() + ",HOST:PORT,HOST:PORT");
        paste(STOP + "\n" + START);
        step("Tell every node about the new controllers", List.of());
    }

    private List<Part> back() {
        say("""
            Nothing was deleted. Stop every controller and every broker (step 1), and give them their former settings. On each
            node, set the new metadata log aside and put back what is in `$OLD`:""");
        paste("""
            mkdir "${OLD:?}/.undone" && mv "${DATA:?}/__cluster_metadata-0" "$OLD/.undone/" &&
              mv "$OLD"/* "$DATA/\"""");
        say("Then start all of them. Every change made to the cluster since step 4 is lost.");
        return taken();
    }

    private String quorumSetting() {
        return (plan.dynamic() ? "controller.quorum.bootstrap.servers=" : "controller.quorum.voters=") + plan.voters().stream()
            .map(voter -> (plan.dynamic() ? "" : voter.voter().id() + "@") + address(voter)).collect(Collectors.joining(","));
    }

    private static String address(NewVoter voter) {
        return voter.voter().endpoints().stream().findFirst().map(endpoint -> endpoint.toString().replaceFirst(".*://", ""))
            .orElse("HOST:PORT");
    }

    // ---- parts ----

    /** Closes a step. */
    private void step(String title, List<Integer> nodes) {
        steps.add(new Guide.Step(steps.size() + 1, title, nodes, taken()));
    }

    private List<Part> taken() {
        List<Part> taken = parts;
        parts = new ArrayList<>();
        return taken;
    }

    private void say(String words, Object... values) {
        String whole = values.length == 0 ? words : words.formatted(values);
        parts.add(new Part(Kind.WORDS, OptionalInt.empty(), whole.replace('\n', ' ')));
    }

    private void paste(String lines) {
        parts.add(new Part(Kind.COMMANDS, OptionalInt.empty(), lines));
    }

    private void paste(int node, String lines) {
        parts.add(new Part(Kind.COMMANDS, OptionalInt.of(node), lines));
    }

    private void set(String lines) {
        parts.add(new Part(Kind.SETTINGS, OptionalInt.empty(), lines));
    }
}
