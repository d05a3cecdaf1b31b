package kraftaudit.replay.state;

import kraftaudit.reader.identity.DirectoryId;

/** Names a partition by the two halves of its topic's id, and its number. */
record PartitionKey(long topicMost, long topicLeast, int partition) {
    /** Never 0. */
    static int hash(long topicMost, long topicLeast, int partition) {
        long mixed = (topicMost * 0xd6e8feb86659fd93L + topicLeast) * 0x9e3779b97f4a7c15L + partition;
        return (int) ((mixed ^ mixed >>> 32) * 0x9e3779b97f4a7c15L >>> 32) | Integer.MIN_VALUE;
    }

    int hash() {
        return hash(topicMost, topicLeast, partition);
    }

    DirectoryId topic() {
        return new DirectoryId(topicMost, topicLeast);
    }
}
