/** Turns events into history: voters, versions, cluster ids, epochs, transactions and commit proofs. */
module kraftaudit.replay {
    requires transitive kraftaudit.reader;

    exports kraftaudit.replay;
    exports kraftaudit.replay.access;
    exports kraftaudit.replay.cluster;
    exports kraftaudit.replay.copy;
    exports kraftaudit.replay.health;
    exports kraftaudit.replay.state;
}
