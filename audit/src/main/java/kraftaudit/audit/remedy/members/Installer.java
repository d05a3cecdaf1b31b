package kraftaudit.audit.remedy.members;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A tool that writes the settings of the nodes. It is recognised by the names that it gives to hosts, listeners and folders. */
public enum Installer {
    STRIMZI("Strimzi", "CONTROLPLANE-9090://.*|.*-kafka-brokers\\.[^.]+\\.svc.*", "Do not make its quorum dynamic by hand: "
        + "nothing would give a controller with a replaced volume its vote back."),
    STACKABLE("Stackable's operator", "/stackable/.*", "Its pods add and remove themselves as voters, and would race with "
        + "changes made by hand."),
    BITNAMI("Bitnami's chart", ".*-controller-headless\\.[^.]+\\.svc.*", "Do not empty a volume or move metadata aside: the "
        + "pod formats itself with its old directory id, and can then vote with an empty log."),
    CONFLUENT("Confluent for Kubernetes", "/mnt/data/data0/logs.*", "Kafka's own commands for adding and removing a voter "
        + "still apply to a dynamic quorum."),
    KUBERNETES("an operator or a chart on Kubernetes", ".*://[^:]+\\.svc[.:].*", "Before you empty a volume or make the quorum "
        + "dynamic, find out how a pod formats itself and how it gets its vote back."),
    ANSIBLE("cp-ansible", "/var/lib/controller/data.*", "Put each change into the inventory too, or the next run of the "
        + "playbook undoes it.");

    private final String title;
    private final Pattern sign;
    private final String danger;

    Installer(String title, String sign, String danger) {
        this.title = title;
        this.sign = Pattern.compile(sign);
        this.danger = danger;
    }

    public static Optional<Installer> of(Members members) {
        List<String> names = new ArrayList<>();
        for (int id : members.listings().voters()) {
            members.addresses().of(id).ifPresent(address -> names.add(address.toString()));
            members.machines().settings(id).ifPresent(own -> names.addAll(own.directories()));
        }
        return Stream.of(values()).filter(installer -> names.stream().anyMatch(installer.sign.asMatchPredicate())).findFirst();
    }

    /** Whether an edit is lost as soon as the node restarts. */
    boolean overwritesEdits() {
        return this != ANSIBLE;
    }

    /** Whole sentences. */
    public String warning() {
        return "This cluster appears to be managed by " + title
            + (overwritesEdits() ? ", which overwrites edited settings, so make every change through it. " : ". ") + danger;
    }
}
