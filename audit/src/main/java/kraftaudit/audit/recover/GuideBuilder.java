package kraftaudit.audit.recover;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.quote.Quote;
import kraftaudit.audit.recover.Guide.Kind;
import kraftaudit.audit.recover.Guide.Part;
import kraftaudit.audit.recover.RecoveryPlan.NewVoter;
import kraftaudit.audit.recover.RecoveryPlan.Node;
import kraftaudit.reader.event.Endpoint;

/** Writes the steps, by the role of each node. {@link Commands} has what they paste. */
final class GuideBuilder {
    /** A process that is killed leaves what it wrote to the operating system. */
    private static final String KILL = "If that is too long, end the process with `kill -9`: nothing is lost, but it checks its "
        + "partitions when it starts again, which takes a while if they are large.";
    private static final String LEFT_ASIDE = """
        LEFT ASIDE means that another folder has the partition's name. If you want the stray one, move the other out of the log
        directories and paste the block again.""";
    private static final String EMPTY_BROKER = """
        An empty broker fetches its partitions from the others. But where it was the last replica in sync, it leads with an
        empty log, and THE OTHER REPLICAS DISCARD THEIR MESSAGES. `kraft-audit state --kind partition` shows who was in sync:
        back up those partition folders on the other brokers before it starts.""";

    private final RecoveryPlan plan;
    private final List<Integer> voters;
    /** Former controllers that are not among the new voters. */
    private final List<Node> former;
    /** Brokers that are not controllers after the recovery. */
    private final List<Node> brokers;
    /** Nodes that are controllers after the recovery, or must not start. */
    private final List<Integer> controllers;
    private final Commands commands;
    private final List<Guide.Step> steps = new ArrayList<>();
    private List<Part> parts = new ArrayList<>();

    GuideBuilder(RecoveryPlan plan) {
        this.plan = plan;
        this.voters = plan.voters().stream().map(voter -> voter.voter().id()).toList();
        this.former = plan.nodes().stream().filter(Node::controller).toList();
        this.brokers = plan.nodes().stream().filter(Node::broker).filter(node -> !plan.dynamic() || !node.controller()).toList();
        this.controllers = Stream.concat(voters.stream(), former.stream().filter(node -> !brokers.contains(node)).map(Node::id))
            .toList();
        this.commands = new Commands(plan);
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
        if (plan.former().size() > 1 && !reformatted() && plan.circumstances().before().isEmpty()) {
            // Nobody knows which of the two sets counts, and trying costs nothing.
            boolean undecided = plan.sure().size() > 1 && !plan.sure().equals(plan.former());
            say("First think: can %s%s still start from their own directories%s %s",
                undecided ? majority(plan.sure()) + ", or " : "", majority(plan.former()),
                plan.dynamic() ? ", at their own addresses? Then start them."
                    : "? Then give all nodes their present addresses in `controller.quorum.voters`, and start them.",
                "They elect a leader by themselves, and you need nothing of what follows.");
        }
        say("""
            Set these in each terminal, with the values of that node. `KAFKA` is where Kafka is installed, and `CONFIG` the
            node's settings, spelled as in its start command. `DATA` is the log directory that holds `__cluster_metadata-0`.
            `RECOVERED` is a copy of the folder that `recover --output` wrote. `OLD` is a new folder for what is replaced,
            outside every log directory, on a disk that lasts. `BROKER` is any broker's address. With TLS or SASL, `CLIENT` is a
            file with the client settings for Kafka's tools (`security.protocol` and so on).""");
        paste(Commands.VARIABLES);
        say("""
            Paste each block whole, from `(` to `)`. No block deletes anything. Each checks the node first, and prints STOPPED
            with the reason if it does not fit: do not go on then. Format and start Kafka as its own user. If systemd,
            Kubernetes or another service runs it, start and stop it there instead.""");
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
            return (node.controller() ? "no longer votes; " : "") + "sets its metadata log aside and restarts (step 5)"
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
            done can elect a leader of their own.""" + (stopAll() ? " Stop every broker too." : " Brokers may go on running."));
        if (!plan.loss().none() && !brokers.isEmpty() && !cutOff() && !stopAll()) {
            say("""
                Brokers that know lost changes end by themselves in step 4, as soon as they find the new quorum. So have step 5
                ready when you begin with step 4. They can also drop records that no copy has: copy them first.""");
        }
        if (former.stream().anyMatch(Node::broker) || plan.voters().stream().anyMatch(NewVoter::alsoBroker)) {
            say("Without a leader, a controller that is a broker too needs five minutes to stop. " + KILL);
        }
        List<Integer> nodes = Stream.concat(voters.stream(), former.stream().map(Node::id)).sorted().toList();
        paste(commands.stop(stopAll() ? commands.block() : commands.block().onlyOn(nodes)));
        step("Stop every controller " + (stopAll() ? "and broker " : "") + "that still runs", !stopAll() ? nodes
            : Stream.concat(voters.stream(), plan.nodes().stream().map(Node::id)).sorted().toList());
    }

    private boolean reformatted() {
        return !plan.circumstances().abandoned().isEmpty();
    }

    /** A running broker would join with another history, or create empty folders in place of its stray ones. */
    private boolean stopAll() {
        return reformatted() || plan.circumstances().strays();
    }

    private void place() {
        for (NewVoter voter : plan.voters()) {
            if (voter.fresh()) {
                newDirectory(voter);
            } else {
                keptDirectory(voter);
            }
            paste(voter.voter().id(), commands.place(voter));
        }
        say("""
            The log holds credentials, so only its owner can read it. The block's `chown` gives it to the owner of
            `meta.properties`, or of a new `$DATA`. That has to be the user that runs Kafka.""");
        List<Integer> combined = plan.voters().stream().filter(NewVoter::alsoBroker).map(voter -> voter.voter().id()).toList();
        if (!combined.isEmpty()) {
            strays(commands.block().onlyOn(combined));
        }
        step("Put the new metadata log in place", List.of());
    }

    private void newDirectory(NewVoter voter) {
        say("""
            Controller %d gets a new log directory, as there is no copy of its old one. Create an empty `$DATA` for Kafka's
            user, and put that path and the `node.id` into `$CONFIG`. If the node still has a log directory, copy that and
            run `recover` again.""", voter.voter().id());
        if (voter.alsoBroker()) {
            say("It is also a broker. " + EMPTY_BROKER);
        }
    }

    private void keptDirectory(NewVoter voter) {
        int id = voter.voter().id();
        say("""
            Controller %d keeps its log directory%s. If the block finds that the log has changed, or that this is another
            disk, copy the node again and run `recover` again.""", id, voter.alsoBroker() ? " with all its partitions" : "");
        if (!voter.alsoBroker()) {
            say("""
                If the old disk is lost, and the copy came from a backup, copy all of `$RECOVERED/%s` into an empty `$DATA`
                instead, and give the files to Kafka's user.""", RecoveredFolders.folderName(id));
        }
    }

    private void strays(Block nodes) {
        if (plan.circumstances().strays()) {
            say("""
                A broker that started without the old metadata has renamed its partition folders to `NAME.<letters>-stray`, and
                never takes them back. Rename them before it starts. Do not do that by hand: with its old indexes, a folder
                loses its messages at the first retention check. This block needs only `topic-ids` from `$RECOVERED`:""");
            paste(commands.renameStrays(nodes, true));
            say(LEFT_ASIDE);
        }
    }

    private void settings() {
        for (NewVoter voter : plan.voters()) {
            List<String> lines = new ArrayList<>(List.of("node.id=" + voter.voter().id()));
            List<Endpoint> endpoints = voter.voter().endpoints();
            if (!endpoints.isEmpty()) {
                String listeners = Quote.property(endpoints.stream().map(Endpoint::toString).collect(Collectors.joining(",")));
                lines.add("controller.listener.names="
                    + Quote.property(endpoints.stream().map(Endpoint::name).collect(Collectors.joining(","))));
                String is = voter.alsoBroker() ? "# %s: those for clients stay as they are; the others are " : "%s=";
                lines.add(is.formatted("listeners") + listeners);
                // Before 3.9, Kafka refuses to advertise a controller's listener.
                lines.add((plan.dynamic() ? is : "# %s: only if it names the controller's listeners, they are ")
                    .formatted("advertised.listeners") + listeners);
            }
            lines.add(quorumSetting());
            parts.add(new Part(Kind.SETTINGS, OptionalInt.of(voter.voter().id()), String.join("\n", lines)));
        }
        say(plan.dynamic() ? """
            `controller.quorum.voters` must not be set, here and on the brokers: the log has the voters. The leader writes
            `advertised.listeners` into the log, so an old address there would come back."""
            : "`controller.quorum.voters` has to be the same on every controller and every broker.");
        if (plan.circumstances().migrating()) {
            say("Keep `zookeeper.metadata.migration.enable=true`, `zookeeper.connect` and the other settings for ZooKeeper.");
        }
        step(voters.size() == 1 ? "Check the settings of the controller" : "Check the settings of the controllers", voters);
    }

    private void start() {
        Block nodes = commands.block().onlyOn(voters);
        paste(commands.startOnNewLog(plan.voters().stream().anyMatch(NewVoter::alsoBroker) ? commands.afterStrays(nodes)
            : nodes));
        say("""
            Within half a minute the next command shows leader %s and an epoch above %d%s. If there is no leader, look into
            `$KAFKA/logs/server.log`, and check the listeners (step 3).""", Sentences.oneOf(voters), plan.addition().epoch(),
            commands.controllersAnswer() ? ", with a HighWatermark above " + plan.addition().votersOffset() : "");
        paste(commands.showLeader());
        step("Start " + (voters.size() == 1 ? "it" : "them") + ", and see that there is a leader", voters);
    }

    private void brokers() {
        boolean cutOff = cutOff() || stopAll();
        if (cutOff && !stopAll()) {
            say("""
                They do not know the new addresses, and a broker that finds no controller needs five minutes to stop. So restart
                all of them at once.""" + " " + KILL);
        }
        say((cutOff ? "They need this setting." : plan.loss().none() ? """
            A broker that kept running joins by itself if its setting already names the new voters. All others, and those that
            stop now, need the setting and a restart."""
            : """
            Restart all of them, since they may know changes that are lost. Begin with those that have ended by themselves,
            all at once (`server.log` says "The leader requested truncation"): there the first block finds no process to stop.
            They need this setting.""")
            + " They fetch the metadata again; their `meta.properties` and their partitions stay:");
        set(quorumSetting());
        List<Integer> wereBoth = brokers.stream().filter(Node::controller).map(Node::id).toList();
        if (!wereBoth.isEmpty()) {
            say("""
                On %s also set `process.roles=broker`, and take the controller's listener out of `listeners`: the node no
                longer votes.""", Sentences.ids(wereBoth));
        }
        say("Stop the broker:");
        paste(commands.stop(commands.block().notOn(controllers)));
        say("Set its metadata log aside:");
        paste(commands.setAside(commands.block().notOn(controllers)));
        strays(commands.block().notOn(controllers));
        say("Start it:");
        paste(commands.startWithoutOldLog(commands.afterStrays(commands.block().notOn(controllers))));
        List<Integer> ahead = brokers.stream().filter(Node::ahead).map(Node::id).toList();
        if (!ahead.isEmpty()) {
            say("""
                Do not leave out the `mv` on %s: there is metadata from beyond offset %d, where the kept log ends. With it a
                broker would stop, or show topics that no longer exist.""", Sentences.ids(ahead), plan.source().endOffset());
        }
        say("Each broker then has a line in the output of the first command. The second one lists partitions that still lack a "
            + "leader or a copy" + (cutOff ? ":" : ". Wait until it prints nothing before you restart the next broker:"));
        paste(commands.showReplication());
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
        if (voters.size() == 1) {
            say("One voter is a single point of failure: add others soon.");
        }
        if (!former.isEmpty()) {
            say("Give them the ids of the lost ones (%s), or the registrations of the lost ones can block a later upgrade.",
                Sentences.ids(former.stream().map(Node::id).toList()));
        }
        List<Integer> others = Stream.concat(voters.stream(), brokers.stream().map(Node::id)).toList();
        boolean combined = former.stream().anyMatch(Node::broker);
        say("""
            Their settings are those of step 3, each with its own `node.id` and address. They never start from their old
            metadata log. On a node that still has its log directory, set that log aside; any partitions stay:""");
        paste(commands.setAside(commands.block().notOn(others)));
        say((combined ? EMPTY_BROKER + " " : "") + "On a node with an empty disk, format it instead:");
        paste(commands.format(commands.block().notOn(others)));
        Block starting = commands.block().notOn(others);
        if (combined) {
            strays(commands.block().notOn(others));
        }
        say("Start the node:");
        paste(commands.startWithoutOldLog(combined ? commands.afterStrays(starting) : starting));
        say("Make it a voter. This fails until it has started and caught up: repeat it after some seconds.");
        paste(commands.addController(commands.block().notOn(others)));
        step("Add further controllers", former.stream().map(Node::id).toList());
        tellEveryone();
    }

    /** Learned the hard way: a broker without a leader asks only the addresses in its settings, not the voters it knows. */
    private void tellEveryone() {
        say("""
            A broker that loses its leader asks only the addresses in this setting. Give every broker and every controller
            the whole list, and restart them one after the other:""");
        set(quorumSetting() + ",HOST:PORT,HOST:PORT");
        paste(commands.stop(commands.block()));
        paste(commands.startOnNewLog(commands.block()));
        step("Tell every node about the new controllers", List.of());
    }

    private List<Part> back() {
        say("""
            Going back helps only if a majority of the old controllers can start from their old logs. Every change made to the
            cluster since step 4 is lost, and replicas can discard the messages written since: back up the partition folders
            first if you need them. Stop every broker, then every controller:""");
        paste(commands.stop(commands.block()));
        say("""
            On each node that the steps changed, whatever its roles, set the new metadata log aside and put the old one back.
            A node that began with an empty disk has no old log, and stays stopped.""");
        paste(commands.putBack());
        if (!brokers.isEmpty()) {
            say("A broker that was running in step 4 still knows the new quorum, and would wait for it. So on each broker:");
            paste(commands.leaveNewQuorum(commands.block().notOn(Stream.concat(voters.stream(), former.stream().map(Node::id))
                .toList())));
        }
        if (!plan.loss().none()) {
            say("On each broker, give the folders of topics that the new quorum did not know their names back:");
            paste(commands.renameStrays(commands.block(), false));
            say(LEFT_ASIDE);
        }
        say("Give all nodes their former settings. Then start the controllers, and after them the brokers:");
        paste(commands.startOnOldLog());
        say(Sentences.PRODUCER_IDS);
        return taken();
    }

    private String quorumSetting() {
        return (plan.dynamic() ? "controller.quorum.bootstrap.servers=" : "controller.quorum.voters=") + plan.voters().stream()
            .map(voter -> (plan.dynamic() ? "" : voter.voter().id() + "@") + Commands.address(voter)).map(Quote::property)
            .collect(Collectors.joining(","));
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
        String whole = values.length == 0 ? words : String.format(Locale.ROOT, words, values);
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
