package kraftaudit.reader.settings;

import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import kraftaudit.audit.cli.CliAccess;
import kraftaudit.audit.cli.Ran;
import org.apache.commons.csv.CSVRecord;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** What the commands print as JSON and CSV for real captures. A table becomes a list of objects. */
final class Printed {
    /** Of a document on each line, the baselines have only the first. */
    private static final ObjectMapper JSON = JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();
    private static final List<String> FURTHER = List.of(
        "recover --plan --voters 1,2 ../samples/lost-voter-change",
        "audit ../samples/mv-4.5-without-cluster-id",
        "voters ../samples/cluster-id-at-upgrade",
        "voters ../samples/split-quorum",
        "voters --changes ../samples/voter-changes.tar.xz",
        "timeline ../samples/voter-changes.tar.xz",
        "check ../samples/voter-changes.tar.xz",
        "check --history ../samples/voter-changes.tar.xz",
        "check --expect-voters 1,2,4 ../samples/voter-changes.tar.xz",
        "check ../samples/cluster-id-at-upgrade",
        "check ../samples/split-quorum",
        "check ../samples/static-3.9",
        "compare ../samples/split-quorum",
        "incidents ../samples/night-of-trouble",
        "access ../samples/night-of-trouble",
        "partitions ../samples/emergencies/unclean-election.tar.xz",
        "partitions ../samples/emergencies/power-loss.tar.xz",
        "audit ../samples/emergencies/will-not-start.tar.xz",
        "logs ../samples/emergencies/will-not-start.tar.xz",
        "disk ../samples/emergencies/full-disk.tar.xz");

    private Printed() {
    }

    /** Writes the baseline of a release to standard output: one compressed object, with a field for each command line. */
    public static void main(String[] none) throws Exception {
        List<String> lines = new ArrayList<>();
        CliAccess.questions().forEach(question -> lines.add(String.join(" ", question) + " ../samples/lost-voter-change"));
        FURTHER.forEach(line -> lines.addAll(List.of(line + " --format json", line + " --format csv")));
        ObjectNode answers = JSON.createObjectNode();
        for (String line : lines) {
            if (line.matches(".*--format (json|csv)\\b.*") && !Ran.onLoaded(line.split(" ")).out().isEmpty()) {
                answers.set(line, by(line));
            }
        }
        try (OutputStream out = new GZIPOutputStream(System.out)) {
            JSON.writeValue(out, answers);
        }
    }

    static JsonNode by(String commandLine) throws Exception {
        Ran ran = Ran.onLoaded(commandLine.split(" "));
        if (commandLine.contains("--format csv")) {
            return JSON.valueToTree(ran.csv().stream().map(CSVRecord::toMap).toList());
        }
        return JSON.readTree(ran.out());
    }
}
