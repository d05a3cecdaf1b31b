package kraftaudit.reader.deployment;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import kraftaudit.reader.settings.Site;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** What the pod of a workload gives one of its containers. */
final class PodSpec {
    /** The fields that are read, or that change nothing that is checked. */
    private static final Pattern UNDERSTOOD = Pattern.compile("containers|initContainers|volumes|hostname|subdomain|dnsPolicy"
        + "|hostNetwork|enableServiceLinks|securityContext|affinity|tolerations|topologySpreadConstraints|node\\w+|priority\\w*"
        + "|(automountS|s)erviceAccount\\w*|\\w+Policy|\\w+Seconds|schedulerName|imagePullSecrets|hostIPC|hostPID|os|resources"
        + "|shareProcessNamespace");

    private PodSpec() {
    }

    static boolean hasOtherNames(JsonNode workload) {
        JsonNode pod = PodNetwork.pod(workload).path("spec");
        return pod.path("hostNetwork").asBoolean(false) || pod.has("hostAliases") || pod.has("dnsConfig")
            || !pod.path("dnsPolicy").asString("ClusterFirst").startsWith("ClusterFirst");
    }

    /** What is not modelled, as noun phrases. None of it changes a variable. */
    static List<String> gaps(JsonNode workload, JsonNode container) {
        JsonNode pod = PodNetwork.pod(workload).path("spec");
        List<String> gaps = new ArrayList<>();
        pod.propertyStream().map(Map.Entry::getKey).filter(key -> !UNDERSTOOD.matcher(key).matches())
            .forEach(key -> gaps.add("what " + Container.shown(key) + " does"));
        if (hasOtherNames(workload)) {
            gaps.add("where its addresses lead, because of its pod's network or DNS settings");
        }
        if (container.at("/securityContext/readOnlyRootFilesystem").asBoolean(false)) {
            gaps.add("what readOnlyRootFilesystem does");
        }
        Set<String> mounted = new TreeSet<>(Documents.texts(container.path("volumeMounts"), "name"));
        if (pod.path("initContainers").findValues("volumeMounts").stream()
            .flatMap(mounts -> Documents.texts(mounts, "name").stream()).anyMatch(mounted::contains)) {
            gaps.add("what an init container does to its volumes");
        }
        pod.path("volumes").forEach(volume -> mounted.remove(volume.path("name").asString("")));
        workload.at("/spec/volumeClaimTemplates").forEach(claim -> mounted.remove(claim.at("/metadata/name").asString("")));
        mounted.forEach(name -> gaps.add("the volume " + Container.shown(name) + ", which its pod does not define"));
        return gaps;
    }

    static List<Site.Volume> volumes(JsonNode workload, JsonNode container) {
        Map<JsonNode, JsonNode> byName = new HashMap<>();
        PodNetwork.pod(workload).at("/spec/volumes").forEach(volume -> byName.put(volume.path("name"), volume));
        return Documents.elements(container.path("volumeMounts")).stream().map(mount -> {
            JsonNode volume = byName.getOrDefault(mount.path("name"), MissingNode.getInstance());
            Optional<String> claim = Optional.ofNullable(volume.at("/persistentVolumeClaim/claimName").stringValue(null))
                .filter(name -> !mount.has("subPathExpr"))
                .map(name -> workload.at("/metadata/namespace").asString("") + "/" + name + "/"
                    + mount.path("subPath").asString(""));
            return new Site.Volume(mount.path("mountPath").asString(""), claim, mount.path("readOnly").asBoolean(false),
                !volume.has("emptyDir"));
        }).toList();
    }
}
