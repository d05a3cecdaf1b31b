/**
 * Turns histories into findings, verdicts and reports. It has the library and the command line. It is open, because Jackson
 * writes the records of many packages, and picocli sets the fields of the commands.
 */
@SuppressWarnings("module") // The window is compiled later.
open module kraftaudit.audit {
    requires transitive kraftaudit.replay;
    requires tools.jackson.databind;
    requires info.picocli;
    requires org.apache.commons.csv;
    requires org.apache.commons.compress;
    requires org.commonmark;

    exports kraftaudit;
    exports kraftaudit.audit;
    exports kraftaudit.audit.analysis;
    exports kraftaudit.audit.answers;

    exports kraftaudit.audit.cli to kraftaudit.gui;
    exports kraftaudit.audit.cli.shell to kraftaudit.gui;
    exports kraftaudit.audit.facts to kraftaudit.gui;
    exports kraftaudit.audit.facts.account to kraftaudit.gui;
    exports kraftaudit.audit.facts.copies to kraftaudit.gui;
    exports kraftaudit.audit.facts.disk to kraftaudit.gui;
    exports kraftaudit.audit.facts.history to kraftaudit.gui;
    exports kraftaudit.audit.facts.lineage to kraftaudit.gui;
    exports kraftaudit.audit.facts.nodes to kraftaudit.gui;
    exports kraftaudit.audit.facts.period to kraftaudit.gui;
    exports kraftaudit.audit.facts.replicas to kraftaudit.gui;
    exports kraftaudit.audit.facts.settings to kraftaudit.gui;
    exports kraftaudit.audit.facts.trouble to kraftaudit.gui;
    exports kraftaudit.audit.facts.voters to kraftaudit.gui;
    exports kraftaudit.audit.facts.words to kraftaudit.gui;
    exports kraftaudit.audit.output to kraftaudit.gui;
    exports kraftaudit.audit.output.casefile to kraftaudit.gui;
    exports kraftaudit.audit.output.evidence to kraftaudit.gui;
    exports kraftaudit.audit.output.recover to kraftaudit.gui;
    exports kraftaudit.audit.output.redact to kraftaudit.gui;
    exports kraftaudit.audit.print to kraftaudit.gui;
    exports kraftaudit.audit.remedy to kraftaudit.gui;
    exports kraftaudit.audit.remedy.fix to kraftaudit.gui;
    exports kraftaudit.audit.remedy.members to kraftaudit.gui;
    exports kraftaudit.audit.remedy.repair to kraftaudit.gui;
    exports kraftaudit.audit.remedy.tools to kraftaudit.gui;
    exports kraftaudit.audit.rules to kraftaudit.gui;
    exports kraftaudit.audit.rules.catalogue to kraftaudit.gui;
    exports kraftaudit.audit.rules.controllers to kraftaudit.gui;
    exports kraftaudit.audit.rules.nodefacts to kraftaudit.gui;
    exports kraftaudit.audit.rules.original to kraftaudit.gui;
    exports kraftaudit.audit.rules.start to kraftaudit.gui;
    exports kraftaudit.audit.verdict.answers to kraftaudit.gui;
    exports kraftaudit.audit.verdict.compliance to kraftaudit.gui;
    exports kraftaudit.audit.verdict.diagnosis to kraftaudit.gui;
    exports kraftaudit.audit.verdict.table to kraftaudit.gui;
    exports kraftaudit.audit.views.access to kraftaudit.gui;
    exports kraftaudit.audit.views.audit to kraftaudit.gui;
    exports kraftaudit.audit.views.changes to kraftaudit.gui;
    exports kraftaudit.audit.views.check to kraftaudit.gui;
    exports kraftaudit.audit.views.compare to kraftaudit.gui;
    exports kraftaudit.audit.views.describe to kraftaudit.gui;
    exports kraftaudit.audit.views.disk to kraftaudit.gui;
    exports kraftaudit.audit.views.dump to kraftaudit.gui;
    exports kraftaudit.audit.views.incidents to kraftaudit.gui;
    exports kraftaudit.audit.views.loglines to kraftaudit.gui;
    exports kraftaudit.audit.views.logs to kraftaudit.gui;
    exports kraftaudit.audit.views.partitions to kraftaudit.gui;
    exports kraftaudit.audit.views.status to kraftaudit.gui;
    exports kraftaudit.audit.views.timeline to kraftaudit.gui;
    exports kraftaudit.audit.views.timeline.drawing to kraftaudit.gui;
    exports kraftaudit.audit.views.timeline.exports to kraftaudit.gui;
    exports kraftaudit.audit.views.timeline.lanes to kraftaudit.gui;
    exports kraftaudit.audit.views.voters to kraftaudit.gui;

    uses kraftaudit.audit.cli.Window;
}
