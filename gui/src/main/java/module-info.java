/** The JavaFX window. It shows what the audit module found; it decodes nothing and decides nothing. */
module kraftaudit.gui {
    requires transitive kraftaudit.audit;
    requires transitive javafx.controls;
    requires atlantafx.base;
    requires org.kordamp.ikonli.javafx;
    requires org.kordamp.ikonli.feather;
    requires tools.jackson.databind;
    requires org.commonmark;
    requires org.commonmark.ext.gfm.tables;
    requires java.desktop;

    exports kraftaudit.gui.launch to javafx.graphics;

    provides kraftaudit.audit.cli.Window with kraftaudit.gui.TimelineWindow;
}
