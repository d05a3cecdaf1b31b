package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.replicas.Outlook;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.audit.facts.replicas.Why;
import kraftaudit.audit.print.Names;
import kraftaudit.replay.state.Entity;

/** The replicas of one broker, each with its partition. */
final class BrokerRows {
    static final String TOPIC_ID = "partition.metadata";

    private final BrokerCopy node;
    private final List<Replica> replicas = new ArrayList<>();
    private final Map<Replica, Outlook> outlooks = new IdentityHashMap<>();

    BrokerRows(BrokerCopy node, Collection<Outlook> all) {
        this.node = node;
        for (Outlook outlook : all) {
            for (Replica replica : outlook.replicas()) {
                if (replica.broker() == node.id() && replica.disk().map(node.node().disks()::contains).orElse(true)) {
                    replicas.add(replica);
                    outlooks.put(replica, outlook);
                }
            }
        }
    }

    BrokerCopy node() {
        return node;
    }

    Outlook outlook(Replica replica) {
        return outlooks.get(replica);
    }

    List<Replica> where(Predicate<Replica> wanted) {
        return replicas.stream().filter(wanted).toList();
    }

    List<Replica> with(Why why) {
        return where(replica -> replica.why() == why);
    }

    static String names(List<Replica> some) {
        return Names.partitions(some.stream().map(Replica::partition));
    }

    /** Gives a folder the id of the topic of its name, if there is one. */
    void writeTopicId(DiskCommands commands, Replica replica) {
        outlook(replica).partition().flatMap(Entity::id).ifPresent(id -> commands.write(replica.folderName() + "/" + TOPIC_ID,
            List.of("version: 0", "topic_id: " + id)));
    }
}
