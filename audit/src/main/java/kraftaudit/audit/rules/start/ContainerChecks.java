package kraftaudit.audit.rules.start;

import static kraftaudit.audit.rules.start.ContainerNode.hasId;
import static kraftaudit.audit.rules.start.ContainerNode.launch;
import static kraftaudit.audit.rules.start.ContainerNode.name;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import kraftaudit.audit.facts.settings.NodeSettings;
import kraftaudit.audit.print.English;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.reader.settings.Launch;
import kraftaudit.reader.settings.Site;

/** Whether the settings of nodes fit the containers that run them. */
final class ContainerChecks {
    private static final String OFFSETS_FACTOR = "offsets.topic.replication.factor";
    /** Where people mount a volume that is meant for the data, and where one that is not. */
    private static final Pattern FOR_DATA = Pattern.compile("(?i).*/[^/.]*(data|kafka|kraft|logs|storage)[^/.]*");
    private static final Pattern FOR_OTHERS = Pattern.compile("(?i)/(etc|usr|var/log)/.*|/opt/.*kafka/logs"
        + "|.*(conf|secret|cert|ssl|tls|script|plugin|jmx|backup).*");

    private final ContainerNode container;
    private final NodeSettings node;

    private ContainerChecks(ContainerNode container) {
        this.container = container;
        node = container.node();
    }

    static List<Problem> of(Collection<NodeSettings> nodes, boolean hasRun) {
        List<NodeSettings> containers = nodes.stream().filter(node -> !node.given().list("process.roles").isEmpty())
            .filter(node -> node.given().launch().filter(Launch::isContainer).isPresent()).toList();
        return containers.stream().filter(node -> node.acceptance().refusals().isEmpty())
                .flatMap(node -> new ContainerChecks(new ContainerNode(node, containers)).run(hasRun).stream()).toList();
    }

    private List<Problem> run(boolean hasRun) {
        outsideVolume();
        if (hasRun) {
            return container.found();
        }
        new VoterAddresses(container).check();
        new AdvertisedAddresses(container).check();
        certificates();
        storage();
        replicas();
        return container.found();
    }

    private void certificates() {
        if (launch(node).lacking().contains(Launch.Credential.KEY_STORE) && node.given().isBroker()) {
            node.advertisedNames().orElse(List.of()).stream().filter(name -> node.protocol(name).orElse("").endsWith("SSL"))
                .forEach(name -> container.add(ConnectionChecks.RULE, Effect.AT_RISK,
                    "has no key store, so nobody can connect to its TLS listener " + name, "Set ssl.keystore.location."));
        }
    }

    private static List<String> storage(NodeSettings node) {
        return node.directories().stream().flatMap(directory -> ContainerNode.site(node).storageOf(directory).stream()).toList();
    }

    /** Without any such volume, the container is probably meant to be thrown away. */
    private void outsideVolume() {
        Site site = container.site();
        List<Site.Volume> used = node.directories().stream().flatMap(directory -> site.volumeOf(directory).stream()).toList();
        Optional<Site.Volume> meant = site.volumes().stream().filter(volume -> !volume.readOnly())
            .filter(volume -> used.contains(volume) || FOR_DATA.matcher(volume.target()).matches()
                && !FOR_OTHERS.matcher(volume.target()).matches()).max(Comparator.comparing(Site.Volume::lasts));
        for (String directory : meant.isPresent() ? node.directories() : List.<String>of()) {
            boolean isKept = site.volumeOf(directory).filter(own -> own.lasts() || !meant.get().lasts()).isPresent();
            if (directory.matches("/[^$]*") && !isKept) {
                container.add(RuleId.N01, Effect.AT_RISK, "keeps data in " + directory + ", outside its volume at "
                    + meant.get().target() + ", so that data is lost when the container is recreated",
                    "Copy any data out of the container, and then put the log directory on a volume.");
            }
        }
    }

    private void storage() {
        List<String> own = storage(node);
        if (!own.isEmpty() && launch(node).replicas() > 1) {
            container.add(RuleId.N01, Effect.BROKEN, "runs " + launch(node).replicas()
                    + " times with one log directory, so only one "
                + "can start", "Give each container a volume of its own.");
        }
        container.together().stream().takeWhile(other -> other != node && !own.isEmpty())
            .filter(other -> !Collections.disjoint(own, storage(other))).findFirst()
            .ifPresent(other -> container.add(RuleId.N01, Effect.BROKEN, "has its log directory on the same volume as "
                    + name(other)
                + ", so only one of them can start", "Give each container a volume of its own."));
    }

    /** {@link WorkChecks} counts the brokers by their ids. Here, a script gives each replica its id. */
    private void replicas() {
        if (hasId(node) || !node.given().isController()) {
            return;
        }
        int replicas = launch(node).replicas();
        int voters = node.given().list(QuorumChecks.VOTERS).size();
        long factor = node.number(OFFSETS_FACTOR).orElse(0L);
        boolean isWholeCluster = container.together().size() == 1 && node.given().isBroker() && voters == replicas;
        if (voters > 0 && voters < replicas) {
            container.add(RuleId.N02, Effect.BROKEN, "runs as " + replicas + " controllers, but " + QuorumChecks.VOTERS
                + " lists only " + voters,
                MemberAdvice.forNewCluster("Every controller of a new cluster has to be in that list."));
        } else if (isWholeCluster && factor > replicas) {
            container.add(WorkChecks.RULE, Effect.AT_RISK, "runs as " + English.count(replicas, "broker")
                + ", so no consumer group can work: __consumer_offsets needs " + factor,
                "Add brokers, or set " + OFFSETS_FACTOR + "=" + replicas + ".");
        }
    }
}
