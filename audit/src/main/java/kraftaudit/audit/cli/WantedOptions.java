package kraftaudit.audit.cli;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import kraftaudit.audit.views.changes.Wanted;
import kraftaudit.replay.state.Kind;
import picocli.CommandLine.Option;

/** Which part of the cluster's metadata to show. */
abstract class WantedOptions {
    @Option(names = {"--name", "--topic"}, paramLabel = "GLOB",
        description = "only things with this name, which can have * and ? in it; the name of a topic also finds its partitions, "
            + "its settings and the ACLs that apply to it")
    private Optional<String> name = Optional.empty();

    @Option(names = "--broker", paramLabel = "ID", converter = InputOptions.NodeIdConverter.class,
        description = "only this broker, its settings, and the partitions that it leads or has a replica of")
    private Optional<Integer> broker = Optional.empty();

    @Option(names = "--principal", paramLabel = "NAME",
        description = "only ACLs, quotas, credentials and tokens of this user, such as alice or User:alice")
    private Optional<String> principal = Optional.empty();

    /** What {@code --kind} has named. Its values depend on the command. */
    abstract Set<Kind> kinds();

    Wanted wanted() {
        return new Wanted(kinds(), name, broker.map(OptionalInt::of).orElse(OptionalInt.empty()), principal);
    }
}
