package kraftaudit.reader.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import kraftaudit.audit.cli.CliAccess;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Samples;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/** What a script can rely on, as lines: flags, CSV columns with their places, JSON fields with their types. */
final class Contract {
    private final SortedSet<String> lines = new TreeSet<>();

    private Contract() {
    }

    /** Prints the baseline of a release, given an empty folder to work in. */
    public static void main(String[] folder) throws Exception {
        today(Path.of(folder[0])).forEach(System.out::println);
    }

    static SortedSet<String> today(Path folder) throws Exception {
        Contract contract = new Contract();
        CliAccess.allCommands().getSubcommands().forEach(contract::flags);
        contract.tables(folder);
        for (String name : CliAccess.jsonDocuments()) {
            JsonNode schema = Ran.onLoaded("schema", name).json();
            contract.fields("json " + name + " $", schema, schema, List.of());
        }
        return contract.lines;
    }

    private void flags(String command, CommandLine line) {
        for (CommandLine.Model.OptionSpec option : line.getCommandSpec().options()) {
            for (String name : option.names()) {
                String flag = "flag " + command + " " + name;
                lines.add(flag + (option.arity().min() > 0 ? " VALUE" : "") + (option.required() ? " required" : ""));
                if (option.completionCandidates() != null && !name.equals("--type")) {
                    option.completionCandidates().forEach(value -> lines.add(flag + "=" + value.toLowerCase(Locale.ROOT)));
                }
            }
        }
    }

    private void tables(Path folder) throws IOException {
        String sample = Samples.folder("lost-voter-change").toString();
        for (List<String> question : CliAccess.questions()) {
            if (question.contains("csv")) {
                columns(question.get(0), Ran.onLoaded(question.get(0), "--format", "csv", sample).out());
            }
        }
        columns("rules", Ran.onLoaded("rules", "--format", "csv").out());
        columns("changes --outages", Ran.onLoaded("changes", "--outages", "--format", "csv", sample).out());
        columns("audit --each", Ran.onLoaded("audit", "--each", "--format", "csv", sample).out());
        columns("check --history", Ran.onLoaded("check", "--history", "--format", "csv", sample).out());
        columns("check --each", Ran.onLoaded("check", "--each", "--format", "csv", sample).out());
        columns("voters --changes", Ran.onLoaded("voters", "--changes", "--format", "csv", sample).out());
        columns("voters --table", Ran.onLoaded("voters", "--table", "--format", "csv", sample).out());
        Ran.onLoaded("check", "--output", folder.resolve("verdict").toString(), sample);
        Ran.onLoaded("audit", "--output", folder.resolve("case").toString(), sample);
        Ran.onLoaded("audit", "--each", "--output", folder.resolve("each").toString(), sample);
        try (Stream<Path> files = Files.walk(folder, 2)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = file.getParent().getFileName() + "/" + file.getFileName();
                lines.add("file " + name);
                if (name.endsWith(".csv")) {
                    columns(name, Files.readString(file));
                }
            }
        }
    }

    private void columns(String table, String csv) {
        String[] header = csv.lines().findFirst().orElse("").split(",");
        for (int i = 0; i < header.length; i++) {
            lines.add(String.format(Locale.ROOT, "csv %s %02d %s", table, i + 1, header[i]));
        }
    }

    /** The schemas stand for the documents: {@link JsonSchemaTest} shows that the output fits them. */
    private void fields(String path, JsonNode node, JsonNode schema, List<String> within) {
        String reference = node.path("$ref").asString();
        if (!reference.isEmpty() && !within.contains(reference)) {
            fields(path, schema.at(reference.substring(1)), schema,
                Stream.concat(within.stream(), Stream.of(reference)).toList());
        }
        for (String choice : List.of("anyOf", "oneOf", "allOf")) {
            node.path(choice).forEach(one -> fields(path, one, schema, within));
        }
        node.path("properties").properties()
            .forEach(field -> fields(path + "." + field.getKey(), field.getValue(), schema, within));
        if (node.has("items")) {
            fields(path + "[]", node.get("items"), schema, within);
        } else if (node.has("const") || node.has("enum") || node.isEmpty()) {
            lines.add(path + (node.has("const") ? " = " + node.get("const") : ""));
        } else if (node.has("type") && !node.has("properties") && !node.get("type").asString("").equals("null")) {
            lines.add(path + " " + node.get("type").toString().replace("\"", ""));
        }
    }
}
