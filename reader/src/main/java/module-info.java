/** Turns bytes into scans and events. Knows files and encodings, and judges nothing. */
@SuppressWarnings("module") // The modules that it exports to are compiled later.
module kraftaudit.reader {
    requires transitive tools.jackson.databind;
    requires org.apache.commons.csv;
    requires org.apache.commons.compress;
    requires org.apache.commons.io;
    requires org.yaml.snakeyaml;
    // Codecs that commons-compress uses only if they are there.
    requires org.tukaani.xz;
    requires com.github.luben.zstd_jni;

    exports kraftaudit.reader;
    exports kraftaudit.reader.batch;
    exports kraftaudit.reader.capture;
    exports kraftaudit.reader.directory;
    exports kraftaudit.reader.event;
    exports kraftaudit.reader.identity;
    exports kraftaudit.reader.record;

    exports kraftaudit.reader.archive to kraftaudit.replay, kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.reader.collect to kraftaudit.replay, kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.reader.deployment to kraftaudit.replay, kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.reader.folder to kraftaudit.replay, kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.reader.node to kraftaudit.replay, kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.reader.settings to kraftaudit.replay, kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.reader.space to kraftaudit.replay, kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.reader.stored to kraftaudit.replay, kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.reader.text to kraftaudit.replay, kraftaudit.audit, kraftaudit.gui;
    exports kraftaudit.reader.threads to kraftaudit.replay, kraftaudit.audit, kraftaudit.gui;
}
