package kraftaudit.audit.rules;

import java.util.Locale;

/** What must hold for a cluster to pass. */
public enum Control {
    ONE_HISTORY("The controllers agree on one history",
        "The copies of a majority of the voters have every part of the period, or later records that continue it. Nothing shows "
            + "a split, a log that was wiped, or two machines with one node id. Each time of 10 s or more without a record "
            + "has a witness that nothing was restored: a node that ran through it, or collectors that watched a majority of the "
            + "voters. Otherwise, the operator has to state that.",
        "Copy the missing controllers. After a split, a wipe or a duplicate id, follow the steps of `kraft-audit audit`."),
    VOTERS_KNOWN("The committed voters are known",
        "A committed voters record, a checkpoint or an election record names the voters at all times. If a static quorum's "
            + "election record is gone, its leader's own quorum-state or server.log does.",
        "Add the leader's log directory and server.log, or an older copy."),
    CHANGES_COMPLETED("No voter change was left unfinished",
        "Each voter change of the period was committed, if only after the period, or was lost and then repeated or accepted. "
            + "Kafka truncates a lost change, so each election in a dynamic quorum has a witness for what the old leader wrote "
            + "last: its server.log, its own vote, or a copy of its log from before the truncation. Otherwise, the operator has "
            + "to state that no change was lost.",
        "Finish or repeat the change. If it was given up on purpose, record that with `--accept ID=REASON`."),
    CLUSTER_ID_RECORDED("The cluster id is recorded",
        "Wherever the metadata.version supports KIP-1262, the log has a ClusterIdRecord that equals the nodes' cluster id.",
        "Include each voter's meta.properties. For a newer Kafka, add its kafka-metadata and kafka-server-common jars."),
    CLUSTER_ID_SAME("All nodes have the same cluster id",
        "The cluster.id is the same in every copied meta.properties.",
        "Check separate clusters with `--each`. For a node with a wrong id, follow the steps of `kraft-audit audit`."),
    FILES_INTACT("The metadata files are intact",
        "The segments and checkpoints that hold the period are whole, their checksums match, and the checkpoints agree with the "
            + "log.",
        "Copy the node again. If its own files are damaged, follow the steps of `kraft-audit audit`."),
    EXPECTED_VOTERS("The voters are the expected ones",
        "Exactly the voters of `--expect-voters` are committed at the end, no change is open, and none has a new disk. The "
            + "copies of the leader and of a majority reach the end.",
        "Copy all controllers at the same time. `kraft-audit plan --voters` prints the steps to other voters."),
    COPIES_RECENT("The copies are recent",
        "The newest metadata record is no older than `--max-age`.",
        "Copy the controllers again, and check the job that takes the copies.");

    private final String title;
    private final String criterion;
    private final String remedy;

    Control(String title, String criterion, String remedy) {
        this.title = title;
        this.criterion = criterion;
        this.remedy = remedy;
    }

    /** Such as {@code one-history}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String title() {
        return title;
    }

    /** What a PASS needs. */
    public String criterion() {
        return criterion;
    }

    /** What usually helps if it does not pass. */
    public String remedy() {
        return remedy;
    }
}
