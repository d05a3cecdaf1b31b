/** Turns bytes into scans and events. Knows files and encodings, and judges nothing. */
@SuppressWarnings("module") // The modules that it exports to are compiled later.
module kraftaudit.reader {
    requires transitive com.fasterxml.jackson.databind;
    requires org.apache.commons.csv;
    requires org.yaml.snakeyaml;

    exports kraftaudit.reader;
    exports kraftaudit.reader.batch;
    exports kraftaudit.reader.capture;
    exports kraftaudit.reader.event;
    exports kraftaudit.reader.identity;
    exports kraftaudit.reader.node;
    exports kraftaudit.reader.record;
    exports kraftaudit.reader.collect to kraftaudit.replay, kraftaudit.audit;
    exports kraftaudit.reader.deployment to kraftaudit.audit;
    exports kraftaudit.reader.folder to kraftaudit.audit;
    exports kraftaudit.reader.settings to kraftaudit.replay, kraftaudit.audit;
    exports kraftaudit.reader.space to kraftaudit.audit;
    exports kraftaudit.reader.stored to kraftaudit.audit;
    exports kraftaudit.reader.text to kraftaudit.replay, kraftaudit.audit;
    exports kraftaudit.reader.threads to kraftaudit.replay, kraftaudit.audit;
}
