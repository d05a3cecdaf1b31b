package kraftaudit.reader.deployment;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kraftaudit.reader.settings.Network;
import kraftaudit.reader.settings.Site;
import tools.jackson.databind.JsonNode;

/**
 * The names that Kubernetes gives Services and pods, as the pods of one workload see them.
 *
 * @param around the objects that are applied together with the workload, in its namespace
 */
record PodNetwork(JsonNode workload, Around around) implements Network {
    private static final Pattern QUALIFIED = Pattern.compile("(.+)\\.([^.]+)\\.svc(\\..*)?");
    private static final Pattern TOOL = Pattern.compile("[^|;]*--bootstrap-server[ "
        + "=](?:localhost|127\\.0\\.0\\.1):([0-9]{1,5})[^|;]*");
    /** The kinds that are read, or that change nothing that is checked. */
    private static final Pattern UNDERSTOOD = Pattern.compile("|Pod|\\w*(Set|Job)|Deployment|Service(Account)?|ConfigMap|Secret"
        + "|Namespace|PersistentVolume(Claim)?|StorageClass|\\w*Role(Binding)?|PodDisruptionBudget|Ingress|\\w+Monitor|Event");

    /**
     * @param services   by their names
     * @param hasPods    for each Service that was looked up, whether it selects any workload
     * @param otherKinds the first few that are not understood, such as NetworkPolicy
     */
    record Around(Map<String, List<JsonNode>> services, List<JsonNode> workloads, Map<JsonNode, Boolean> hasPods,
        List<String> otherKinds) {
        static Around of(List<JsonNode> objects) {
            return new Around(objects.stream().filter(object -> is("Service", object))
                .collect(Collectors.groupingBy(PodNetwork::name)),
                objects.stream().filter(object -> pod(object).at("/spec/containers").isArray()).toList(),
                Collections.synchronizedMap(new IdentityHashMap<>()),
                objects.stream().map(object -> object.path("kind").asString(""))
                    .filter(kind -> !UNDERSTOOD.matcher(kind).matches())
                    .distinct().limit(3).toList());
        }
    }

    static JsonNode pod(JsonNode workload) {
        return workload.path("spec").has("template") ? workload.path("spec").get("template") : workload;
    }

    private static String name(JsonNode object) {
        return object.at("/metadata/name").asString("");
    }

    private static boolean is(String kind, JsonNode object) {
        return object.path("kind").asString("").equals(kind);
    }

    @Override
    public Destination find(String host, int port) {
        String namespace = workload.at("/metadata/namespace").asString("");
        Matcher qualified = QUALIFIED.matcher(host);
        if (qualified.matches() && !namespace.isEmpty() && !qualified.group(2).equals(namespace)) {
            return new Destination(Kind.UNLISTED, port);
        }
        String local = qualified.matches() ? qualified.group(1) : withoutNamespace(host, namespace);
        String[] labels = local.split("\\.", -1);
        if (labels.length == 2) {
            return new Destination(ofPod(labels[0], labels[1], qualified.matches()), port);
        }
        if (labels.length > 2 || !local.matches("[\\w-]+")) {
            return new Destination(Kind.UNKNOWN, port);
        }
        if (local.equals(host) && isOwnHostName(host)) {
            return new Destination(Kind.OWN, port);
        }
        List<JsonNode> services = services(local);
        if (services.size() == 1) {
            return through(services.get(0), port);
        }
        boolean isUnlisted = services.isEmpty() && !around.services().isEmpty();
        return new Destination(isUnlisted ? Kind.UNLISTED : Kind.UNKNOWN, port);
    }

    /** A namespace and the Service of a StatefulSet often have the same name. */
    private String withoutNamespace(String host, String namespace) {
        String local = host.endsWith("." + namespace) ? host.substring(0, host.length() - namespace.length() - 1) : host;
        return isNumbered(local) && services(local).isEmpty() ? host : local;
    }

    private List<JsonNode> services(String name) {
        return around.services().getOrDefault(name, List.of());
    }

    private boolean isOwnHostName(String host) {
        if (is("StatefulSet", workload)) {
            return isNumbered(host);
        }
        return host.equals(pod(workload).at("/spec/hostname").asString(is("Pod", workload) ? name(workload) : ""));
    }

    private boolean isNumbered(String pod) {
        String start = name(workload) + "-";
        return pod.startsWith(start) && pod.substring(start.length()).matches("[0-9]{1,9}");
    }

    /** A pod of a StatefulSet is called NAME-NUMBER.SERVICE, after the Service in serviceName. */
    private Kind ofPod(String pod, String service, boolean isQualified) {
        boolean isOwnService = service.equals(workload.at("/spec/serviceName").asString(""));
        if (!isOwnService && !isQualified && (services(service).isEmpty() || !services(pod).isEmpty())) {
            // The second label can also be a namespace or a domain.
            return isNumbered(pod) && services(pod).isEmpty() ? Kind.UNLISTED : Kind.UNKNOWN;
        }
        if (!isNumbered(pod)) {
            boolean isNobodys = isOwnService && !pod.equals(service)
                && around.workloads().stream().noneMatch(other -> other != workload && pod.startsWith(name(other)));
            return isNobodys ? Kind.UNLISTED : Kind.UNKNOWN;
        }
        if (!is("StatefulSet", workload)) {
            return pod(workload).path("spec").has("subdomain") ? Kind.UNKNOWN : Kind.UNLISTED;
        }
        int index = Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1)) - workload.at("/spec/ordinals/start").asInt(0);
        int replicas = workload.path("spec").has("replicas") ? workload.at("/spec/replicas").asInt(0) : 1;
        if (!isOwnService || replicas > 0 && index >= replicas) {
            return Kind.NO_POD;
        }
        // A pod finds its own name in /etc/hosts.
        List<JsonNode> services = services(service);
        if (replicas == 1 || services.stream().anyMatch(one -> selects(one, workload))) {
            return Kind.OWN;
        }
        if (services.isEmpty()) {
            return around.services().isEmpty() ? Kind.OWN : Kind.UNLISTED;
        }
        return services.get(0).at("/spec/selector").isEmpty() ? Kind.UNKNOWN : Kind.EMPTY_SERVICE;
    }

    private static boolean selects(JsonNode service, JsonNode workload) {
        JsonNode labels = pod(workload).at("/metadata/labels");
        JsonNode selector = service.at("/spec/selector");
        return !selector.isEmpty() && selector.propertyStream().allMatch(label -> label.getKey().contains("kubernetes.io/pod-")
            || labels.path(label.getKey()).equals(label.getValue()));
    }

    private Destination through(JsonNode service, int port) {
        if (service.at("/spec/selector").isEmpty()) {
            return new Destination(Kind.UNKNOWN, port);
        }
        boolean isOwn = selects(service, workload);
        if (!isOwn && !around.hasPods().computeIfAbsent(service,
            any -> around.workloads().stream().anyMatch(other -> selects(service, other)))) {
            // Its pods can be in a file that is not here, unless it is named after these.
            return new Destination(name(service).equals(name(workload)) ? Kind.EMPTY_SERVICE : Kind.UNKNOWN, port);
        }
        if (service.at("/spec/clusterIP").asString("").equals("None")) {
            return new Destination(isOwn ? Kind.OWN : Kind.OTHER, port);
        }
        for (JsonNode entry : service.at("/spec/ports")) {
            int offered = entry.path("port").asInt(0);
            if (offered == port || offered == 0 || port == 0) {
                int targetPort = offered == port ? target(entry) : 0;
                return new Destination(isOwn ? Kind.OWN_SERVICE : Kind.OTHER, targetPort);
            }
        }
        return new Destination(Kind.CLOSED_PORT, port);
    }

    private int target(JsonNode entry) {
        return number(entry.hasNonNull("targetPort") ? entry.get("targetPort") : entry.path("port"));
    }

    /** A port can be given by its name. 0 if it is unknown. */
    private int number(JsonNode port) {
        return pod(workload).findParents("containerPort").stream().filter(named -> port.equals(named.get("name"))).findFirst()
            .map(named -> named.get("containerPort")).orElse(port).asInt(0);
    }

    Optional<Site.Gate> gate(JsonNode container) {
        JsonNode probe = container.path("readinessProbe");
        Matcher tool = TOOL.matcher(Documents.words(probe.at("/exec/command")));
        // Earlier releases may open their ports before they have a quorum.
        boolean opensEarly = ImageName.of(container.path("image").asString("")).release()
            .filter(release -> release.compareTo("3.6") < 0).isPresent();
        int port = opensEarly ? 0 : number(probe.at("/tcpSocket/port"));
        if (tool.matches()) {
            port = Integer.parseInt(tool.group(1));
        }
        if (port == 0) {
            return Optional.empty();
        }
        boolean isOrdered = is("StatefulSet", workload) && !workload.at("/spec/podManagementPolicy").asString("")
            .equals("Parallel");
        Set<String> services = around.services().values().stream().flatMap(List::stream)
            .filter(service -> selects(service, workload))
            .filter(service -> !service.at("/spec/publishNotReadyAddresses").asBoolean(false)).map(PodNetwork::name)
            .collect(Collectors.toSet());
        return Optional.of(new Site.Gate(port, isOrdered, services));
    }
}
