package kraftaudit.audit.advice;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.quote.Quote;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.crash.Step;

/**
 * Shell lines that belong together, such as those for one log directory. They call the functions of {@code functions.sh} and
 * {@code recovery.sh}, which hold the guards. Text from the capture must be quoted.
 *
 * @param done    what the task leaves in {@code $OLD} when it has saved or repaired the folders of a node
 * @param effects what it does to the cluster, for the gate
 * @param files   what it needs beside the script
 */
public record Task(List<String> lines, Optional<Done> done, List<Step> effects, List<Attachment> files) {
    public Task {
        lines = List.copyOf(lines);
        effects = List.copyOf(effects);
        files = List.copyOf(files);
    }

    public Task(List<String> lines) {
        this(lines, Optional.empty(), List.of(), List.of());
    }

    /** @param name the argument of {@code begin} */
    public record Done(int node, String name) {
    }

    public Task causing(List<Step> steps) {
        return new Task(lines, done, steps, files);
    }

    public Task with(Attachment file) {
        return new Task(lines, done, effects, Stream.concat(files.stream(), Stream.of(file)).toList());
    }

    /** With a last line that leaves the mark. */
    public Task leaving(Done mark) {
        String touch = "run touch \"$OLD\"/" + Quote.shell(mark.name() + ".done");
        return new Task(Stream.concat(lines.stream(), Stream.of(touch)).toList(), Optional.of(mark), effects, files);
    }

    /** A call of a function, with each argument quoted. */
    public static String call(String function, Object... arguments) {
        return Stream.of(arguments).map(argument -> " " + Quote.shell(argument.toString()))
            .collect(Collectors.joining("", function, ""));
    }

    /** The line that changes to a log directory, or skips the task on another machine. */
    public static String enter(NodeCopy node, Disk disk) {
        return call("enter", disk.nodeId().orElse(node.id()), disk.clusterId().orElse(""),
            disk.id().map(DirectoryId::toString).orElse(""), node.path(disk).filter(path -> path.startsWith("/")).orElse(""));
    }
}
