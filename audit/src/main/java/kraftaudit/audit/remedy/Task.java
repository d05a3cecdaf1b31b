package kraftaudit.audit.remedy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.print.Quote;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.plan.crash.Step;

/**
 * Shell lines that belong together, such as those for one log directory. They call the functions of {@code functions.sh} and
 * {@code recovery.sh}, which hold the guards. Text from the capture must be quoted.
 *
 * @param done    names a task that changes or saves something on a node, so that it can be verified
 * @param effects what it does to the cluster, for the gate
 * @param files   what it needs beside the script
 * @param pasted  the same without those files, for the field {@code fix} in the JSON of {@code partitions}
 */
public record Task(List<String> lines, Optional<Done> done, List<Step> effects, List<Attachment> files, List<String> pasted) {
    public Task {
        lines = List.copyOf(lines);
        effects = List.copyOf(effects);
        files = List.copyOf(files);
        pasted = List.copyOf(pasted);
    }

    public Task(List<String> lines) {
        this(lines, Optional.empty(), List.of(), List.of(), lines);
    }

    /**
     * @param name       the first argument of {@code program}
     * @param hasReceipt whether the task itself verifies its result, and prints that it has
     */
    public record Done(int node, String name, boolean hasReceipt) {
    }

    /** If it fails, it prints that instead, which overrules the receipt of an earlier run. */
    public Task withReceipt(int node, String name) {
        return new Task(Stream.concat(Stream.of(call("report_failure", name)), lines.stream()).toList(),
            Optional.of(new Done(node, name, true)), effects, files, pasted);
    }

    public Task causing(List<Step> steps) {
        return new Task(lines, done, steps, files, pasted);
    }

    public Task with(Attachment file) {
        return new Task(lines, done, effects, Stream.concat(files.stream(), Stream.of(file)).toList(), pasted);
    }

    public Task named(Done name) {
        return new Task(lines, Optional.of(name), effects, files, pasted);
    }

    /** With a last line that notes in {@code $OLD} that it is done. */
    public Task leaving(Done mark) {
        return new Task(Stream.concat(lines.stream(), Stream.of(call("note_done", mark.name()))).toList(), Optional.of(mark),
            effects, files, pasted);
    }

    public Task pastedAs(List<String> others) {
        return new Task(lines, done, effects, files, others);
    }

    /** The same task, which stops unless those others are done. */
    public Task after(List<Task> others) {
        return new Task(Stream.concat(others.stream().map(Task::mustBeDone), lines.stream()).toList(), done, effects, files,
            pasted);
    }

    /** A line that stops unless the disk shows that this task is done. A dry run does not ask, and nor does another machine. */
    public String mustBeDone() {
        return "[ -n \"$DRY_RUN\" ] || (" + String.join(" && ", verification().lines()) + ") >/dev/null || [ $? = 3 ] || exit 1";
    }

    /** The task that changes nothing, and fails unless the disk shows that this one is done. */
    public Task verification() {
        Stream<String> first = Stream.of("DRY_RUN=yes VERIFY=yes", call("report_failure", done.orElseThrow().name()));
        return new Task(Stream.concat(first, lines.stream()).toList(), done, List.of(), files, List.of());
    }

    /** A call of a function, with each argument quoted. */
    public static String call(String function, Object... arguments) {
        return Stream.of(arguments).map(argument -> " " + quoted(argument.toString()))
            .collect(Collectors.joining("", function, ""));
    }

    /** dash has no {@code $'...'}, but its printf reads the same escapes. */
    private static String quoted(String text) {
        String word = Quote.shell(text);
        return word.startsWith("$'") ? "\"$(printf -- " + word.substring(1).replace("%", "%%") + ")\"" : word;
    }

    /** The line that changes to a log directory, or skips the task on another machine. */
    public static String enter(NodeCopy node, Disk disk) {
        return "enter" + identity(node, disk.nodeId().orElse(node.id()), disk.clusterId().orElse(""),
            disk.id().map(DirectoryId::toString).orElse(""), disk);
    }

    /** The four arguments by which {@code enter} knows a log directory. */
    public static String identity(NodeCopy node, int id, String clusterId, String directoryId, Disk disk) {
        return call("", id, clusterId, directoryId, node.path(disk).filter(path -> path.startsWith("/")).orElse(""));
    }

    /** The line that runs the repair program in a log directory. */
    public static String program(String name, NodeCopy node, Disk disk, String command) {
        List<String> paths = node.disks().stream().flatMap(one -> node.path(one).stream()).filter(path -> path.startsWith("/"))
            .toList();
        String logDirs = paths.size() < 2 ? "" : "log_dirs=" + quoted(String.join(",", paths)) + " ";
        return logDirs + call("program", name, disk.nodeId().orElse(node.id()), disk.clusterId().orElse(""),
            disk.id().map(DirectoryId::toString).orElse("")) + " " + command;
    }
}
