/** Turns histories into findings, verdicts and reports. It has the library and the command line. */
@SuppressWarnings("module") // The window is compiled later.
module kraftaudit.audit {
    requires transitive kraftaudit.replay;
    requires com.fasterxml.jackson.databind;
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
    exports kraftaudit.audit.views.voters to kraftaudit.gui;

    // JSON is written from records, options are read into fields.
    opens kraftaudit.audit.cli to com.fasterxml.jackson.databind, info.picocli;
    opens kraftaudit.audit.cli.shell to info.picocli;
    opens kraftaudit.audit.facts.history to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.facts.nodes to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.output.casefile to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.output.evidence to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.print to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.rules.nodefacts to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.rules.original to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.verdict.diagnosis to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.views.access to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.views.audit to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.views.changes to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.views.check to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.views.compare to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.views.describe to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.views.disk to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.views.incidents to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.views.logs to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.views.partitions to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.views.status to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.views.timeline to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.views.voters to com.fasterxml.jackson.databind;

    uses kraftaudit.audit.cli.Window;
}
