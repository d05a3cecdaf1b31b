/** History to rule outcomes, reports, the timeline model and the command line. */
@SuppressWarnings("module")
module kraftaudit.audit {
    requires transitive kraftaudit.replay;
    requires com.fasterxml.jackson.databind;
    requires info.picocli;
    requires org.apache.commons.csv;
    requires org.apache.commons.compress;
    requires org.commonmark;
    // Codecs that commons-compress uses only if they are there.
    requires org.tukaani.xz;
    requires com.github.luben.zstd_jni;

    exports kraftaudit;
    exports kraftaudit.audit;
    exports kraftaudit.audit.analysis;
    exports kraftaudit.audit.answers;
    exports kraftaudit.audit.changes;
    exports kraftaudit.audit.cli;
    exports kraftaudit.audit.compare;
    exports kraftaudit.audit.files;
    exports kraftaudit.audit.period;
    exports kraftaudit.audit.recover;
    exports kraftaudit.audit.replicas;
    exports kraftaudit.audit.report;
    exports kraftaudit.audit.rules;
    exports kraftaudit.audit.start;
    exports kraftaudit.audit.timeline;
    exports kraftaudit.audit.upgrades;
    exports kraftaudit.audit.words;

    exports kraftaudit.audit.access to kraftaudit.gui;
    exports kraftaudit.audit.advice to kraftaudit.gui;
    exports kraftaudit.audit.casefile to kraftaudit.gui;
    exports kraftaudit.audit.controllers to kraftaudit.gui;
    exports kraftaudit.audit.compliance to kraftaudit.gui;
    exports kraftaudit.audit.diagnosis to kraftaudit.gui;
    exports kraftaudit.audit.explore to kraftaudit.gui;
    exports kraftaudit.audit.figures to kraftaudit.gui;
    exports kraftaudit.audit.lineage to kraftaudit.gui;
    exports kraftaudit.audit.loglines to kraftaudit.gui;
    exports kraftaudit.audit.logs to kraftaudit.gui;
    exports kraftaudit.audit.meaning to kraftaudit.gui;
    exports kraftaudit.audit.moment to kraftaudit.gui;
    exports kraftaudit.audit.nodefacts to kraftaudit.gui;
    exports kraftaudit.audit.nodes to kraftaudit.gui;
    exports kraftaudit.audit.quorum to kraftaudit.gui;
    exports kraftaudit.audit.quorum.rows to kraftaudit.gui;
    exports kraftaudit.audit.quote to kraftaudit.gui;
    exports kraftaudit.audit.stalls to kraftaudit.gui;
    exports kraftaudit.audit.timing to kraftaudit.gui;
    exports kraftaudit.audit.watermarks to kraftaudit.gui;

    // JSON is written from records, options are read into fields.
    opens kraftaudit.audit.diagnosis to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.access to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.report to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.casefile to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.changes to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.check to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.compare to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.history to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.nodefacts to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.nodes to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.incidents to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.logs to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.partitions to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.original to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.status to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.usage to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.evidence to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.voters to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.files to com.fasterxml.jackson.databind;
    opens kraftaudit.audit.cli to info.picocli, com.fasterxml.jackson.databind;
    opens kraftaudit.audit.typed to info.picocli;

    uses kraftaudit.audit.cli.Window;
}
