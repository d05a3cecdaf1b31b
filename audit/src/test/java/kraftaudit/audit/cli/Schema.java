package kraftaudit.audit.cli;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** A JSON Schema. It is read in the dialect that it names. */
public record Schema(com.networknt.schema.Schema parsed) {
    public static Schema of(String text) {
        return new Schema(SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12).getSchema(text));
    }

    /** The validator has another major release of Jackson, so it gets the document as text. */
    public Set<String> validate(JsonNode document) {
        return new TreeSet<>(parsed.validate(document.toString(), InputFormat.JSON).stream().map(Object::toString).toList());
    }
}
