package kraftaudit.replay.plan.members;

import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * One node, as far as the quorum is concerned.
 *
 * @param inForce    the controllers that its settings named when it last started; empty if they are unknown
 * @param configured the controllers that its settings name: the static voters, or in a dynamic quorum the bootstrap servers.
 *                   Empty if they are unknown
 */
public record Member(int id, Role role, Process process, Disk disk, Log log, List<Integer> inForce, List<Integer> configured,
                     Set<Trait> traits) {
    /** What a change of its settings puts right. */
    static final Set<Trait> IN_SETTINGS = Set.of(Trait.WRONG_ADDRESSES, Trait.LOOPBACK, Trait.NO_ROLE, Trait.OTHER_ID,
        Trait.NEW_MACHINE, Trait.MOVING, Trait.REFUSED, Trait.BORROWED_ADDRESS, Trait.DEAD_ADDRESS);

    public Member {
        inForce = List.copyOf(inForce);
        configured = List.copyOf(configured);
        traits = Set.copyOf(traits);
    }

    /** What it is meant to be. */
    public enum Role { CONTROLLER, COMBINED, BROKER }

    /** What its process does. */
    public enum Process {
        RUNNING,
        DOWN,
        /** The others cannot reach it. It may be down, frozen or cut off. */
        SILENT,
        UNKNOWN
    }

    /** The directory of its metadata log. */
    public enum Disk {
        /** It belongs to this quorum. If the node is a voter, this is the disk that counts. */
        OWN,
        /** The voters record has this node with another directory id. */
        REPLACED,
        /** It holds another history under the same cluster id, or would begin one. */
        FOREIGN,
        /** It is not formatted. */
        BLANK,
        NOT_COPIED
    }

    /** Its metadata log, compared with the quorum's. */
    public enum Log {
        CAUGHT_UP,
        /** It may lack the newest records, but has all that it ever acknowledged. */
        BEHIND,
        /** A voter with such a log can vote against records that it once acknowledged. */
        EMPTY,
        /** It has records that may have been committed, and that the quorum will make it drop. */
        UNSAVED
    }

    /** Further facts. */
    public enum Trait {
        /** A second machine runs with its node id. */
        TWIN,
        /** Its disk is a copy of another node's. */
        CLONE,
        /** It does not vote, and failed elections have taken it to an epoch in which it follows no leader. */
        EPOCH_AHEAD,
        /** It was formatted with kraft.version 1, and the quorum is static. It follows and votes, but halts if it is elected. */
        DYNAMIC_FORMAT,
        /** It has lost its log while it led, and the others still call it their leader. It halts when it hears that. */
        FORGOT_LEADING,
        /** Its log may go on beyond the leader's. Kafka does not read a voters record at an offset that it has truncated. */
        LONG_TAIL,
        /** It asks for votes, but the network lets no request pass between it and the other voters. */
        CUT_OFF,
        /** It only seems to run. Without a leader no log grows, so the files of a killed node look the same. */
        PRESUMED_RUNNING,
        /** It may hold messages, and is not known to be down. So the crash gate has not examined whether its start loses any. */
        UNGATED,
        /** While it runs, it adds itself to the voters. */
        AUTO_JOIN,
        /** Somebody removed it from the voters. Whether it has also retired is for the lineage to say. */
        FORMER_VOTER,
        /**
         * It leads although it is no voter. While it does, Kafka aborts its addition, kafka-metadata-quorum.sh describe fails,
         * and a broker that starts halts.
         */
        LEADS_WITHOUT_VOTE,
        /** Somebody removed it, and auto-join undid that. */
        REJOINED,
        /** The metadata has a registration of it as a controller. */
        REGISTERED,
        /** The voters record has another port than the node. */
        NEW_PORT,
        /** The voters record has another host name than the node, and that name does not work. */
        NEW_HOST,
        /** The operator wants it at another address. */
        MOVING,
        /** Its settings have addresses at which it does not find the voters. */
        WRONG_ADDRESSES,
        /** Kafka refuses the way in which its settings name the controllers. */
        REFUSED,
        /** It advertises a loopback address to controllers on other hosts. */
        LOOPBACK,
        /** It advertises the address of another controller. */
        BORROWED_ADDRESS,
        /** It advertises an address at which the others cannot connect to it. */
        DEAD_ADDRESS,
        /** It lacks a controller listener that a broker may use. That broker halts when it leads. */
        LACKS_LISTENER,
        /** Its principal is not among the super users of the other controllers. It halts when they refuse its requests. */
        UNAUTHORIZED,
        /** Its listener has no host name, so add-controller would announce localhost. */
        UNNAMED,
        /** It is a voter, but process.roles lacks controller. */
        NO_ROLE,
        /** Its settings have another node.id than its disk. */
        OTHER_ID,
        /** Its settings are those of a dynamic quorum although this one is static, or the other way round. */
        OTHER_KIND,
        /** It has partition folders that belong to this cluster. */
        HAS_REPLICAS,
        /** Nothing is known of it but its id and its address. */
        NEW_MACHINE,
        /** Its process may have older settings than its file, or has failed to register. */
        NEEDS_RESTART
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    public boolean isController() {
        return role != Role.BROKER;
    }

    public boolean isRunning() {
        return process == Process.RUNNING;
    }

    /** Whether something shows that it does not work. */
    public boolean isAway() {
        return process == Process.DOWN || process == Process.SILENT;
    }

    /** Whether the voters record has an address that is no longer its own. */
    public boolean hasMoved() {
        return has(Trait.NEW_PORT) || has(Trait.NEW_HOST);
    }

    /** Whether the address that it advertises does not lead to it. */
    public boolean advertisesWrongly() {
        return has(Trait.LOOPBACK) || has(Trait.BORROWED_ADDRESS) || has(Trait.DEAD_ADDRESS);
    }

    /** Whether it has a broker that may be running. */
    boolean mayServe() {
        return role != Role.CONTROLLER && !isAway() && !needsNewDisk();
    }

    /** Whether it has failed to register. While such a controller leads, Kafka's tools do not find the quorum. */
    public boolean isHidden() {
        return has(Trait.NEEDS_RESTART) && !has(Trait.REGISTERED);
    }

    /** Whether its fetches and votes count for those who list it as a voter. */
    boolean counts() {
        return isRunning() && isController() && disk == Disk.OWN && !has(Trait.NO_ROLE) && !has(Trait.EPOCH_AHEAD);
    }

    /** Whether it may have crashed unnoticed, so that a start could lose messages. */
    boolean mayHaveCrashed() {
        return has(Trait.UNGATED) && !isRunning();
    }

    /** A node that has lost its controller role in the settings runs a controller until it restarts. */
    boolean hasNoControllerProcess() {
        return process == Process.DOWN || !isController() && !has(Trait.NEEDS_RESTART);
    }

    boolean needsNewDisk() {
        return disk == Disk.FOREIGN || disk == Disk.BLANK || has(Trait.CLONE) || has(Trait.EPOCH_AHEAD)
            || has(Trait.DYNAMIC_FORMAT);
    }

    boolean hasWrongSettings() {
        return !Collections.disjoint(traits, IN_SETTINGS);
    }

    public Member with(Role other) {
        return new Member(id, other, process, disk, log, inForce, configured, traits);
    }

    public Member with(Process other) {
        return new Member(id, role, other, disk, log, inForce, configured, traits);
    }

    public Member with(Disk other) {
        return new Member(id, role, process, other, log, inForce, configured, traits);
    }

    public Member with(Log other) {
        return new Member(id, role, process, disk, other, inForce, configured, traits);
    }

    public Member with(Trait trait) {
        Set<Trait> more = EnumSet.of(trait);
        more.addAll(traits);
        return new Member(id, role, process, disk, log, inForce, configured, more);
    }

    public Member withLists(List<Integer> newInForce, List<Integer> newConfigured) {
        return new Member(id, role, process, disk, log, newInForce, newConfigured, traits);
    }

    Member without(Trait... gone) {
        Set<Trait> left = new HashSet<>(traits);
        List.of(gone).forEach(left::remove);
        return new Member(id, role, process, disk, log, inForce, configured, left);
    }
}
