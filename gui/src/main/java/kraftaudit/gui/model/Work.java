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
 * @param paths      all that are audited
 * @param options    those that a button of the verdict has set
 * @param question   the period and the expected voters
 * @param statements also those that do not fit the latest copies
 * @param clusterIds what it is about. The copies of another cluster can take their place in the same folder
 */
public record Work(List<Path> paths, List<String> options, Session.Question question, List<Statement> statements,
                   List<String> clusterIds) {
    public Work {
        paths = paths.stream().map(path -> path.toAbsolutePath().normalize()).toList();
        options = List.copyOf(options);
        statements = List.copyOf(statements);
        clusterIds = List.copyOf(clusterIds);
    }

    byte[] toJson() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        clusterIds.forEach(id -> json.withArray("clusterIds").add(id));
        paths.forEach(path -> json.withArray("paths").add(path.toString()));
        options.forEach(option -> json.withArray("options").add(option));
        question.write(json);
        for (Statement statement : statements) {
            ObjectNode entry = json.withArray("statements").addObject().put("id", statement.id())
                .put("reason", statement.reason());
            statement.times().forEach(time -> entry.withArray("times").add(time));
        }
        return (json.toPrettyString() + "\n").getBytes(StandardCharsets.UTF_8);
    }

    private static Statement statement(JsonNode json) {
        return new Statement(json.path("id").asString(""), json.path("reason").asString(""),
            Session.texts(json, "times").stream().map(Long::valueOf).toList());
    }

    static Work read(Path file) throws IOException {
        try {
            JsonNode json = Jackson.MAPPER.readTree(Files.readString(file));
            return new Work(Session.texts(json, "paths").stream().map(Path::of).toList(), Session.texts(json, "options"),
                Session.Question.read(json).withoutStatements(),
                json.path("statements").valueStream().map(Work::statement).toList(), Session.texts(json, "clusterIds"));
        } catch (JacksonException | IllegalArgumentException broken) {
            throw new IOException(file + " is damaged", broken);
        }
    }
}
