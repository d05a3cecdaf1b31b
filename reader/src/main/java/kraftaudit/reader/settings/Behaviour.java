package kraftaudit.reader.settings;

/** How the releases from 3.3 on differ, beyond their definitions of settings and features. The manual shows this table. */
public enum Behaviour {
    DELETES_STRAY_FOLDERS("3.3", "3.6", "A partition folder that the metadata does not assign to the broker is deleted within a "
        + "minute of the start. Later releases rename it to `*-stray`."),
    RECREATES_OFFLINE_REPLICAS("3.3", "3.6", "A broker that cannot load one of several log directories starts anyway, even if "
        + "that one holds the metadata log. It can create the affected replicas again, empty, in the other directories."),
    CAPS_MIN_ISR("3.7", "", "`min.insync.replicas` is capped at the partition's number of replicas. Before, a higher value "
        + "refuses every write with `acks=all`."),
    HAS_DIRECTORY_IDS("3.7", "", "Each log directory has an id in `meta.properties`, and controllers register in the metadata "
        + "log."),
    CHECKS_LEVEL_FOR_JBOD("3.8", "", "A broker with several log directories logs a fault if `metadata.version` is below "
        + "3.7-IV2. So does 3.7.1, but not 3.7.0."),
    HAS_TIERED_STORAGE("3.6", "", "A broker with tiered storage needs `remote.log.storage.manager.class.name`."),
    TIERS_ONE_DIRECTORY_ONLY("3.6", "3.7", "Tiered storage is refused together with several log directories."),
    PROMOTES_FUTURE_FOLDERS("3.7", "", "At the start, a `*-future` folder replaces the current one if the metadata already names "
        + "its directory. Kafka 3.7.0 does not do that yet."),
    SHARES_PORT_OF_IP_VERSIONS("3.6", "", "Two listeners may have the same port if one has an IPv4 and the other an IPv6 "
        + "address."),
    HAS_DYNAMIC_QUORUM("3.9", "", "`controller.quorum.bootstrap.servers` can replace `controller.quorum.voters`, and a "
        + "controller's listener may be advertised."),
    IGNORES_STORED_VOTERS("3.8", "", "A node starts although its `quorum-state` has other voters than its settings."),
    UPDATES_VOTER_ADDRESSES("4.1", "", "The voters record is updated when a voter returns at a different address. On 3.9 it is "
        + "not, and 4.0 is treated like 3.9."),
    MAKES_QUORUM_DYNAMIC("4.1", "", "`kraft.version` can be raised on a static quorum. 3.9 reports success, and stays static."),
    JOINS_BY_ITSELF("4.2", "", "With `controller.quorum.auto.join.enable`, a controller adds itself to the voters."),
    HAS_ZOOKEEPER_MODE("3.3", "3.9", "A node without `process.roles` uses ZooKeeper, and a migration is possible."),
    DROPS_OLD_LEVELS("4.0", "", "A `metadata.version` below 3.3-IV3 cannot be read."),
    RESERVES_CONTROLLER_LISTENERS("4.0", "", "`inter.broker.listener.name` must not name a controller's listener, even on a node "
        + "that is not a broker."),
    MATCHES_WHOLE_ADDRESSES("4.0", "", "The address of a controller must be nothing but a host and a port. Before, other text "
        + "in front of the host is skipped."),
    CHECKS_GROUP_HEARTBEATS("4.0", "", "The heartbeat interval of a group must be less than its session timeout."),
    LIMITS_FUTURE_TIMESTAMPS("3.6", "", "`message.timestamp.after.max.ms` limits how far ahead a message may be dated. Before, "
        + "only `message.timestamp.difference.max.ms` does, in both directions."),
    REFUSES_FUTURE_TIMESTAMPS("4.0", "", "By default, a message that is dated more than an hour ahead is refused."),
    CHECKS_SMALL_SEGMENTS("4.0", "", "`log.segment.bytes` must be at least 1 MiB."),
    CHECKS_SMALL_TOPIC_SEGMENTS("4.1", "", "A broker does not start while a topic has a `segment.bytes` below 1 MiB."),
    APPLIES_ADDRESS_RANGES("4.4", "", "An ACL for an address range applies to its addresses. Before, it matches nobody.");

    private final String first;
    private final String last;
    private final String words;

    /** @param last empty if the newest release still has it */
    Behaviour(String first, String last, String words) {
        this.first = first;
        this.last = last;
        this.words = words;
    }

    public boolean isIn(Release release) {
        boolean hasEnded = Release.parse(last).filter(end -> !end.isAtLeast(release)).isPresent();
        return release.isAtLeast(Release.parse(first).orElseThrow()) && !hasEnded;
    }

    /** The first release that has it, such as {@code 3.9}. */
    public String first() {
        return first;
    }

    /** The last release that has it; empty if the newest still does. */
    public String last() {
        return last;
    }

    /** Its row in the manual. */
    String row() {
        return "| " + (last.isEmpty() ? "from " + first : first + " to " + last) + " | " + words + " |";
    }
}
