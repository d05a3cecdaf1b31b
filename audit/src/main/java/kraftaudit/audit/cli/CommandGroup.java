package kraftaudit.audit.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Every command, in the groups and the order in which the help and the manual list them. */
enum CommandGroup {
    START("Start here", AuditCommand.class, VotersCommand.class, DescribeCommand.class, CheckCommand.class, LogsCommand.class,
        CollectCommand.class, GuiCommand.class),
    REPAIR("Repair a cluster", PlanCommand.class, PartitionsCommand.class, CompareCommand.class, RecoverCommand.class),
    ASK("Ask about one thing", ExplainCommand.class, IncidentsCommand.class, ChangesCommand.class, StateCommand.class,
        TimelineCommand.class, DiskCommand.class, AccessCommand.class),
    MORE("More", RedactCommand.class, VerifyCommand.class, DumpCommand.class, RulesCommand.class, SchemaCommand.class,
        CompletionCommand.class, ManCommand.class);

    private final String title;
    private final Map<String, Class<?>> commands = new LinkedHashMap<>();

    /** A command is named after its class, because reading the annotations of all of them would slow the start. */
    CommandGroup(String title, Class<?>... types) {
        this.title = title;
        for (Class<?> type : types) {
            commands.put(type.getSimpleName().replace("Command", "").toLowerCase(Locale.ROOT), type);
        }
    }

    static Map<String, Class<?>> all() {
        Map<String, Class<?>> all = new LinkedHashMap<>();
        for (CommandGroup group : values()) {
            all.putAll(group.commands);
        }
        return all;
    }

    String title() {
        return title;
    }

    List<String> commands() {
        return List.copyOf(commands.keySet());
    }
}
