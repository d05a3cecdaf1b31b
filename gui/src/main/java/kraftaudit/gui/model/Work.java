package kraftaudit.gui.model;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.reader.text.Jackson;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the user has added to a capture on the way to a verdict.
 *
 * @param paths   all that are audited
 * @param options those that a button of the verdict has set
 * @param logs    names the logs that it is about. Other copies can take their place in the same folder
 */
public record Work(List<Path> paths, List<String> options, Session.Question question, String logs) {
    public Work {
        paths = paths.stream().map(path -> path.toAbsolutePath().normalize()).toList();
        options = List.copyOf(options);
    }

    byte[] toJson() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("logs", logs);
        paths.forEach(path -> json.withArray("paths").add(path.toString()));
        options.forEach(option -> json.withArray("options").add(option));
        question.write(json);
        return (json.toPrettyString() + "\n").getBytes(StandardCharsets.UTF_8);
    }

    static Work read(Path file) throws IOException {
        try {
            JsonNode json = Jackson.MAPPER.readTree(Files.readString(file));
            return new Work(Session.texts(json, "paths").stream().map(Path::of).toList(), Session.texts(json, "options"),
                Session.Question.read(json), json.path("logs").asString(""));
        } catch (JacksonException | IllegalArgumentException broken) {
            throw new IOException(file + " is damaged", broken);
        }
    }
}
