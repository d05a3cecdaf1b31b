package kraftaudit.gui;

import java.nio.file.Path;
import java.util.List;
import javafx.stage.Stage;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/** The window has the facts of the first screen, and opens the lines that they cite. */
@ExtendWith(ApplicationExtension.class)
class NodeFactsWindowTest {

    @TempDir
    Path folder;
    private Opened opened;

    @Start
    void start(Stage stage) {
        opened = Opened.empty(stage, folder.resolve("window.json"), Rules::check, 1280, 720);
    }

    private void open(String name) {
        opened.open(List.of(Path.of("../audit/src/test/screens", name + ".tar.xz")));
    }

    @Test
    void aComplaintOpensItsLine() {
        open("static-list-dropped");
        opened.shows("summary", "Kafka was 3.9.1, and is now 4.1.1");
        opened.shows("summary", "logged 604 times");
        opened.follow("summary", "Open server.log:665 of node 0");
        opened.shows("summary", "has not heard from a quorum leader");
    }

    @Slow
    @Test
    void aSecretThatDiffersIsNamedWithItsFile() {
        open("password-changed");
        opened.shows("summary", "sasl.jaas.config is not the same as on nodes 0 and 1");
        opened.shows("summary", "node2/server.properties");
    }
}
