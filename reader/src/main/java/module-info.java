/** Turns bytes into scans and events. Knows files and encodings, and judges nothing. */
module kraftaudit.reader {
    requires transitive com.fasterxml.jackson.databind;

    exports kraftaudit.reader;
    exports kraftaudit.reader.batch;
    exports kraftaudit.reader.capture;
    exports kraftaudit.reader.event;
    exports kraftaudit.reader.identity;
    exports kraftaudit.reader.node;
    exports kraftaudit.reader.record;
}
