package kraftaudit.audit.facts.lineage;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.cli.CliAccess;
import kraftaudit.audit.cli.Ran;
import org.apache.commons.csv.CSVRecord;
import tools.jackson.databind.JsonNode;

/** What the commands say about some copies, from their JSON and CSV. It uses nothing else, so it also runs on older releases. */
public final class Views {
    private final List<String> copies;
    private final Map<String, Ran> printed = new HashMap<>();

    public Views(List<Path> copies) {
        this.copies = copies.stream().map(Path::toString).toList();
    }

    private Ran run(String command) {
        Ran ran = printed.computeIfAbsent(command,
            any -> Ran.onLoaded(Stream.concat(Stream.of(command.split(" ")), copies.stream()).toArray(String[]::new)));
        if (CliAccess.isFault(ran)) {
            throw new IllegalStateException(command + " " + copies + ": " + ran.err());
        }
        return ran;
    }

    public JsonNode json(String command) throws Exception {
        return run(command + " --format json").json();
    }

    List<CSVRecord> csv(String command) throws Exception {
        return run(command + " --format csv").csv();
    }

    /** The first line of {@code voters}; empty if it names none, several, or those of one side. */
    Optional<List<Integer>> voters() {
        String text = run("voters").flat();
        List<String> named = Pattern.compile("Committed voters: (unknown|[0-9, ]+) \\(").matcher(text).results()
            .map(line -> line.group(1)).distinct().toList();
        return named.size() != 1 || named.contains("unknown") || text.contains("side of the split") ? Optional.empty()
            : Optional.of(Stream.of(named.get(0).split(", ")).map(Integer::valueOf).toList());
    }

    /** Whether {@link #voters} are only the last known ones, because a later change is undecided. */
    boolean endsWithOpenChange() {
        return run("voters").flat().contains("(last known; a change");
    }

    /** The committed voters of {@code describe}, if it has one answer. */
    Optional<List<Integer>> described() throws Exception {
        return Optional.of(onlyAnswer().stream().filter(row -> row.get("committed_voter").equals("true"))
            .map(row -> Integer.valueOf(row.get("node_id"))).distinct().sorted().toList()).filter(ids -> !ids.isEmpty());
    }

    Optional<Integer> leader() throws Exception {
        return onlyAnswer().stream().map(row -> row.get("leader_id")).filter(id -> !id.isEmpty()).map(Integer::valueOf)
            .findFirst();
    }

    private List<CSVRecord> onlyAnswer() throws Exception {
        List<CSVRecord> rows = csv("describe");
        return rows.stream().map(row -> row.get("branch")).distinct().count() == 1 ? rows : List.of();
    }

    public String verdict() throws Exception {
        return json("check").path("verdict").asString();
    }

    List<JsonNode> breaks() throws Exception {
        return json("voters --table").path("breaks").valueStream().toList();
    }

    /** The nodes that the plan of a command starts or restarts. */
    public Set<Integer> started(String command) throws Exception {
        return nodesIn(command, Set.of("START", "START_LAST", "RESTART", "RESTART_WITH_SETTING", "REPAIR_IN_TURN"));
    }

    /** The nodes in the steps with one of these actions. */
    Set<Integer> nodesIn(String command, Set<String> actions) throws Exception {
        return json(command).path("plan").valueStream().filter(step -> actions.contains(step.path("action").asString()))
            .flatMap(step -> step.path("nodes").valueStream()).map(JsonNode::asInt).collect(Collectors.toSet());
    }

    /** The partitions that a start can destroy messages in. */
    Set<String> endangered() throws Exception {
        return json("audit").path("diagnoses").valueStream().filter(one -> one.path("urgency").asString().equals("ACT_NOW"))
            .flatMap(one -> one.path("partitions").valueStream()).map(JsonNode::asString).collect(Collectors.toSet());
    }

    @Override
    public String toString() {
        return String.join(" ", copies);
    }
}
