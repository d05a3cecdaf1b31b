/** Turns events into history: voters, versions, cluster ids, epochs, transactions and commit proofs. */
@SuppressWarnings("module") // The modules that it exports to are compiled later.
module kraftaudit.replay {
    requires transitive kraftaudit.reader;

    exports kraftaudit.replay;
    exports kraftaudit.replay.access;
    exports kraftaudit.replay.branch;
    exports kraftaudit.replay.cluster;
    exports kraftaudit.replay.copy;
    exports kraftaudit.replay.health;
    exports kraftaudit.replay.proof;
    exports kraftaudit.replay.state;
    exports kraftaudit.replay.textlog;

    exports kraftaudit.replay.account to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.account.facts to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.account.nodes to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.copy.equality to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.copy.order to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.copy.traces to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.lineage to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.plan.crash to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.plan.members to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.quorum to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.quorum.changes to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.quorum.clusterid to kraftaudit.audit, kraftaudit.gui, tools.jackson.databind;
    exports kraftaudit.replay.quorum.describe to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.quorum.evidence to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.quorum.sightings to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.quorum.timing to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.quorum.watermark to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.quorum.witness to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.textlog.catalogue to kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.replay.textlog.lives to kraftaudit.audit, kraftaudit.gui;
}
