/** Turns events into history: voters, versions, cluster ids, epochs, transactions and commit proofs. */
@SuppressWarnings("module") // The modules that it exports to are compiled later.
module kraftaudit.replay {
    requires transitive kraftaudit.reader;

    exports kraftaudit.replay;
    exports kraftaudit.replay.access;
    exports kraftaudit.replay.cluster;
    exports kraftaudit.replay.copy;
    exports kraftaudit.replay.health;
    exports kraftaudit.replay.state;

    exports kraftaudit.replay.catalogue to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.crash to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.equality to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.lineage to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.lives to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.members to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.nodes to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.order to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.quorum to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.quorum.changes to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.quorum.clusterid to kraftaudit.audit, kraftaudit.gui, tools.jackson.databind;
    exports kraftaudit.replay.quorum.evidence to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.quorum.sightings to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.quorum.timing to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.quorum.watermark to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.quorum.witness to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.traces to kraftaudit.audit, kraftaudit.gui;
}
