package kraftaudit.audit.screen;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.cli.CliAccess;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.reader.node.PartitionFolder;
import kraftaudit.replay.Branch;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.StateFold;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Without {@code --from}, no printed plan gives up a message that a copy holds, if another metadata log in the copies has its
 * topic. The law reads the folders and the logs itself, and asks only the commands what they keep.
 */
record SideLaw(Screen screen) {
    private static final Pattern FROM = Pattern.compile("--from='?([^' ]+)");
    /** A new machine, which can recover any log. */
    private static final String NEW_VOTER = "--voters=999=127.0.0.1:9093";

    /** @param topics the ids of those that it has at its end */
    private record Log(List<String> copies, Set<Integer> nodes, Set<DirectoryId> topics) {
    }

    List<String> violations() {
        return violations(screen);
    }

    /** @param whole the same capture, or one with more nodes, whose messages count too */
    List<String> violations(Screen whole) {
        List<Analysis> histories = screen.input().analyses();
        if (histories.stream().mapToInt(history -> history.cluster().branches().size()).sum() < 2) {
            return List.of();
        }
        List<Log> logs = histories.stream().flatMap(history -> history.cluster().branches().stream()
            .map(branch -> log(history, branch))).toList();
        screen.plan().stream().flatMap(step -> step.commands().stream()).filter(command -> FROM.matcher(command).find())
            .forEach(this::mustRun);
        Map<String, List<Log>> keptBy = new TreeMap<>();
        recovered().ifPresent(copy -> keptBy.put("recover", having(logs, copy)));
        offered().ifPresent(copy -> keptBy.put("the recovery in the audit", having(logs, copy)));
        keptBy.put("the audit", leftBy(logs, screen.plan().stream().filter(step -> movesAside(step.commands().toString()))
            .flatMap(step -> step.nodes().stream()).toList()));
        for (Analysis history : histories) {
            String voters = "--voters=" + new Purpose.Recovery(QuorumSigns.atEnd(history).voters()).ids();
            keptBy.put("plan " + voters, leftBy(logs, run("plan", voters).path("plan").valueStream()
                .filter(step -> movesAside(step.path("commands").toString()))
                .flatMap(step -> step.path("nodes").valueStream()).map(JsonNode::asInt).toList()));
        }
        return keptBy.entrySet().stream().flatMap(plan -> whole.input().analyses().stream()
            .flatMap(history -> history.nodes().stream()).flatMap(NodeCopy::folders)
            .filter(folder -> folder.log().hasRecords() && has(logs, folder))
            .filter(folder -> !has(plan.getValue(), folder))
            .map(folder -> plan.getKey() + " gives up " + folder.name().topic())).distinct().toList();
    }

    /** The options with which the audit offers a plan for each side. */
    List<String> choices() {
        return screen.plan().stream().flatMap(step -> step.commands().stream())
            .filter(command -> command.startsWith(Action.PROGRAM + " plan ")).flatMap(command -> FROM.matcher(command).results())
            .map(found -> "--from=" + found.group(1)).distinct().toList();
    }

    /** Each side has a whole plan, unless no copy has the address of a voter. */
    private void mustRun(String command) {
        Stream<String> words = Stream.of(command.replace("'", "").split(" ")).skip(1)
            .flatMap(word -> word.equals(Action.COPIES) ? screen.copies().stream().map(Path::toString) : Stream.of(word));
        Ran ran = Ran.onLoaded(words.toArray(String[]::new));
        boolean isRefused = ran.code() != 0 || ran.flat().contains("cannot be planned");
        assertFalse(isRefused && !(ran.err() + ran.flat()).contains("no copy has the address"), command + ": " + ran);
    }

    private static Log log(Analysis history, Branch branch) {
        try (StateFold fold = history.replay(branch, false)) {
            fold.advance(Long.MAX_VALUE, Change.Listener.NONE);
            return new Log(branch.copies(), history.cluster().named(branch.holders())
                .flatMap(copy -> copy.id().nodeId().stream().boxed()).collect(Collectors.toSet()),
                fold.state().entities(Kind.TOPIC).flatMap(topic -> topic.id().stream()).collect(Collectors.toSet()));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static boolean has(List<Log> logs, PartitionFolder folder) {
        return logs.stream().anyMatch(log -> folder.topicId().filter(log.topics()::contains).isPresent());
    }

    private static List<Log> having(List<Log> logs, String copy) {
        return logs.stream().filter(log -> log.copies().contains(copy)).toList();
    }

    private static List<Log> leftBy(List<Log> logs, List<Integer> emptied) {
        return logs.stream().filter(log -> log.nodes().isEmpty() || !emptied.containsAll(log.nodes())).toList();
    }

    static boolean movesAside(String commands) {
        return commands.contains("$aside") && commands.contains(" mv ");
    }

    /** The copy that {@code recover} begins with by itself; empty if it refuses. */
    Optional<String> recovered() {
        return Optional.of(run("recover", NEW_VOTER).at("/source/copy").asString("")).filter(copy -> !copy.isEmpty());
    }

    /** Whether {@code recover} refuses, and names a copy of each side. */
    boolean asksForSide() {
        return FROM.matcher(ran("recover", NEW_VOTER).err()).results().count() > 1;
    }

    /** The copy that the audit chooses for the operator, by naming no other. */
    private Optional<String> offered() {
        List<String> copies = screen.plan().stream().filter(step -> Action.Type.of(step) == Action.Type.RECOVER_QUORUM)
            .flatMap(step -> step.commands().stream()).flatMap(command -> FROM.matcher(command).results())
            .map(found -> found.group(1)).distinct().toList();
        return copies.size() == 1 ? Optional.of(copies.getFirst()) : Optional.empty();
    }

    JsonNode run(String command, String option) {
        return new ObjectMapper().readTree(ran(command, option).out());
    }

    private Ran ran(String command, String option) {
        Ran ran = Ran.onLoaded(Stream.concat(Stream.of(command, option, "--format=json"),
            screen.copies().stream().map(Path::toString)).toArray(String[]::new));
        assertFalse(CliAccess.isFault(ran), ran.err());
        return ran;
    }
}
