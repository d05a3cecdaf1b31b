package kraftaudit.audit.cli;

import java.util.List;

/** The groups in which the help and the manual list the commands. */
enum CommandGroup {
    START("Start here", "audit", "logs", "collect", "explain", "gui"),
    ASK("Ask", "incidents", "changes", "state", "timeline", "disk", "voters", "describe", "access"),
    REPAIR("Repair", "plan", "partitions", "compare", "recover"),
    MORE("More", "verify", "dump", "rules", "schema", "completion", "man");

    private final String title;
    private final List<String> commands;

    CommandGroup(String title, String... commands) {
        this.title = title;
        this.commands = List.of(commands);
    }

    String title() {
        return title;
    }

    List<String> commands() {
        return commands;
    }
}
