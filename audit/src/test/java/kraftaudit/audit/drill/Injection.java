package kraftaudit.audit.drill;

import static kraftaudit.audit.drill.Testbed.Need.AUTHORIZER;
import static kraftaudit.audit.drill.Testbed.Need.RELAY;
import static kraftaudit.audit.drill.Testbed.Need.REPLICATION_RELAY;
import static kraftaudit.audit.drill.Testbed.Need.SCRAM;
import static kraftaudit.audit.drill.Testbed.Need.SEPARATE;
import static kraftaudit.audit.drill.Testbed.Need.SNAPSHOTS;
import static kraftaudit.audit.drill.Testbed.Need.STATIC_QUORUM;
import static kraftaudit.audit.drill.Testbed.Need.THREE_VOTERS;
import static kraftaudit.audit.drill.Testbed.Need.TLS;
import static kraftaudit.audit.drill.Testbed.Need.TWO_DISKS;
import static kraftaudit.audit.drill.Testbed.Need.VOLUMES;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The faults of the benchmark of causes, each with the kind of cause that a diagnosis has to give. */
enum Injection {
    BROKER_KILLED("KILLED", on -> on.kill(List.of(on.broker()))),
    LEADER_KILLED("KILLED", on -> on.kill(List.of(on.leader())), THREE_VOTERS),
    FOLLOWER_KILLED("KILLED", on -> on.kill(List.of(on.follower())), THREE_VOTERS),
    MAJORITY_KILLED("KILLED", on -> on.kill(on.majority()), THREE_VOTERS),
    CLUSTER_KILLED("KILLED", Saboteur::killAll),
    KILLED_IN_TURN("KILLED", Saboteur::killInTurn),
    BROKER_FROZEN("FROZEN", on -> on.freeze(on.broker())),
    LEADER_FROZEN("FROZEN", on -> on.freeze(on.leader()), THREE_VOTERS),
    FOLLOWER_FROZEN("FROZEN", on -> on.freeze(on.follower()), THREE_VOTERS),
    BROKER_CUT_OFF("CUT_OFF", on -> on.cutOff(on.broker(), true), RELAY, SEPARATE),
    LEADER_CUT_OFF("CUT_OFF", on -> on.cutOff(on.leader(), true), RELAY, THREE_VOTERS),
    LEADER_UNREACHABLE("CUT_OFF", on -> on.cutOff(on.leader(), false), RELAY, THREE_VOTERS),
    SLOW_NETWORK("SLOW_NETWORK", Saboteur::slowNetwork, RELAY, THREE_VOTERS),
    DISK_FULL("DISK_FULL", on -> on.shrinkVolume("size", "used", "k"), VOLUMES),
    NO_INODES("DISK_FULL", on -> on.shrinkVolume("nr_inodes", "iused", ""), VOLUMES),
    READ_ONLY_VOLUME("DISK_ERROR", Saboteur::mountReadOnly, VOLUMES),
    ONE_OF_TWO_DISKS_FAILS("DISK_ERROR", Saboteur::pullSecondDisk, TWO_DISKS),
    NEW_DISK("DISK_REPLACED", Saboteur::replaceDisk, SEPARATE),
    RESTORED_DISK("DISK_RESTORED", Saboteur::restoreDisk, SNAPSHOTS),
    POWER_LOSS("POWER_LOSS", Saboteur::losePower),
    HEAP_TOO_SMALL("OUT_OF_MEMORY", on -> on.restartWith("log.cleaner.dedupe.buffer.size", old -> "1000000000")),
    TOO_MANY_OPEN_FILES("FILE_LIMIT", on -> on.limit("nofile=20")),
    WRONG_NODE_ID("SETTING", on -> on.restartWith("node.id", old -> "19"), SEPARATE),
    WRONG_VOTERS("SETTING", on -> on.restartWith("controller.quorum.voters", on::toDeadPort), SEPARATE, STATIC_QUORUM),
    WRONG_LISTENER("SETTING", on -> on.restartWith("inter.broker.listener.name", old -> "REPLICATION")),
    WRONG_ADVERTISED_ADDRESS("SETTING", Saboteur::advertiseDeadPort),
    WRONG_AUTHORIZER("SETTING", on -> on.restartWith("authorizer.class.name", old -> "kafka.security.authorizer.AclAuthorizer")),
    CREDENTIAL_REMOVED("CREDENTIAL", Saboteur::removeUser, SCRAM),
    WRONG_CERTIFICATE("CREDENTIAL", Saboteur::swapKeystore, TLS),
    UNCLEAN_ELECTION("ADMIN_ACTION", Saboteur::electUncleanly, SEPARATE),

    // These are never undone, because afterwards they would be routine.
    BROKER_LEFT_STOPPED("STOPPED", on -> on.leaveStopped(List.of(on.broker()))),
    MAJORITY_LEFT_STOPPED("STOPPED", on -> on.leaveStopped(on.majority()), THREE_VOTERS, SEPARATE),
    STORED_SETTING_REFUSED("SETTING", Saboteur::raiseThreadsTwice),
    BROKER_UNREGISTERED("ADMIN_ACTION", Saboteur::unregister, SEPARATE),
    REASSIGNMENT_THROTTLED("ADMIN_ACTION", Saboteur::throttleReassignment),

    // These are scored apart. The product was not developed with the last five.
    FOREIGN_VOLUME("DISK_REPLACED", Saboteur::attachForeignVolume),
    DAMAGED_METADATA_LOG("DISK_ERROR", Saboteur::damageMetadataLog, SEPARATE),
    WRONG_PASSWORD("CREDENTIAL", on -> on.restartWith(Testbed.LOGIN, old -> Testbed.login("mistyped")), SCRAM),
    MISTYPED_LOG_DIRECTORY("SETTING", on -> on.restartWith("log.dirs", old -> old + "x")),
    FILE_SIZE_LIMIT("FILE_LIMIT", Saboteur::limitFileSize),
    REPLICATION_PORT_BLOCKED("CUT_OFF", Saboteur::blockReplication, REPLICATION_RELAY),
    FIRST_ACL("ADMIN_ACTION", Saboteur::addFirstAcl, SEPARATE, AUTHORIZER),
    PORT_TAKEN("SETTING", Saboteur::takePort),
    WRONG_OWNER("DISK_ERROR", Saboteur::changeOwner),
    MAP_FAILED("OUT_OF_MEMORY", Saboteur::limitAddressSpace),

    // Kafka logs no error for these.
    SLOW_RECOVERY("KILLED", Saboteur::recoverSlowly, SEPARATE),
    PROBE_ENDS_STARTS("KILLED", Saboteur::endEachStart, SEPARATE),
    VOTER_CANNOT_CATCH_UP("SLOW_NETWORK", Saboteur::holdVoterBack, RELAY, THREE_VOTERS);

    static final List<Injection> REPEATABLE = List.copyOf(EnumSet.range(BROKER_KILLED, LEADER_UNREACHABLE));
    static final List<Injection> CURABLE = List.copyOf(EnumSet.range(BROKER_KILLED, UNCLEAN_ELECTION));
    static final List<Injection> LASTING = List.copyOf(EnumSet.range(BROKER_LEFT_STOPPED, REASSIGNMENT_THROTTLED));
    static final List<Injection> FURTHER = List.copyOf(EnumSet.range(FOREIGN_VOLUME, MAP_FAILED));
    static final List<Injection> SILENT = List.copyOf(EnumSet.range(SLOW_RECOVERY, VOTER_CANNOT_CATCH_UP));

    /** These strike one broker, and can do so while another node is in trouble. */
    static final List<Injection> ON_TOP = List.of(BROKER_KILLED, BROKER_FROZEN, BROKER_CUT_OFF, DISK_FULL, ONE_OF_TWO_DISKS_FAILS,
        POWER_LOSS, HEAP_TOO_SMALL, WRONG_LISTENER);
    /** These leave a cluster that works, so that a second fault can follow. */
    static final List<Injection> SURVIVABLE = List.of(BROKER_KILLED, LEADER_KILLED, BROKER_FROZEN, LEADER_FROZEN,
        FOLLOWER_KILLED, READ_ONLY_VOLUME, WRONG_ADVERTISED_ADDRESS, WRONG_AUTHORIZER, NO_INODES);

    final String kind;
    final Method method;
    final Set<Testbed.Need> needs;

    interface Method {
        Saboteur.Damage inject(Saboteur on) throws Exception;
    }

    Injection(String kind, Method method, Testbed.Need... needs) {
        this.kind = kind;
        this.method = method;
        this.needs = Set.of(needs);
    }

    /** Whether it strikes at a known moment. Other faults take a restart, or some writes, to show. */
    boolean isSudden() {
        return REPEATABLE.contains(this) || this == POWER_LOSS || this == SLOW_RECOVERY;
    }
}
