package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import kraftaudit.gui.model.Session;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs that were written against a release still compile and link. This module sees all four. */
class ReleasedApiTest {
    private static final Path RELEASED = Path.of("src/test/resources/released");

    @ParameterizedTest
    @ValueSource(strings = {"api-eb36761c.txt"})
    void everyPublicMemberIsStillThere(String baseline) throws Exception {
        StringBuilder modules = new StringBuilder();
        for (String module : List.of("reader", "replay", "audit", "gui")) {
            modules.append(Files.readString(Path.of("..", module, "src/main/java/module-info.java")));
        }
        List<String> gone = new ArrayList<>();
        String type = "";
        Set<String> today = Set.of();
        for (String line : Files.readAllLines(RELEASED.resolve(baseline))) {
            if (!line.startsWith(" ")) {
                type = line;
                today = PublicApi.of(type);
                assertTrue(modules.indexOf("exports " + type.substring(0, type.lastIndexOf('.')) + ";") >= 0,
                    type + " is no longer exported");
            } else if (!today.contains(line.strip())) {
                gone.add(type + line);
            }
        }
        assertFalse(today.isEmpty());
        assertEquals(List.of(), gone, "released, and now gone or changed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"window-2e0bd51.json", "window-eb36761c.json"})
    void aSavedWindowStateOpens(String name) throws IOException {
        Session session = Session.read(RELEASED.resolve(name));
        assertEquals(List.of(Path.of("lost-voter-change")), session.paths());
        assertEquals(List.of(30.0, 70.0), List.of(session.from(), session.to()));
        assertEquals(OptionalLong.of(55), session.cursor());
        assertEquals(OptionalLong.of(47), session.pin());
        assertEquals(List.of("COPIES/node3"), session.choice().pinned());
        assertTrue(session.choice().hidden().contains("COPIES/node2"));
        assertEquals(List.of(new Session.Note(55, "lost here")), session.notes());
    }
}
