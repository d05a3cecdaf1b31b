package kraftaudit.audit.cli;

import java.util.List;

/** The groups in which the help and the manual list the commands. */
enum CommandGroup {
    START("Start here", "audit", "voters", "describe", "check", "logs", "collect", "gui"),
    REPAIR("Repair a cluster", "plan", "partitions", "compare", "recover"),
    ASK("Ask about one thing", "explain", "incidents", "changes", "state", "timeline", "disk", "access"),
    MORE("More", "redact", "verify", "dump", "rules", "schema", "completion", "man");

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
