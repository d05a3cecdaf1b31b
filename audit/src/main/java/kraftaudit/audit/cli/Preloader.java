package kraftaudit.audit.cli;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import kraftaudit.audit.print.Json;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.reader.record.Schemas;

/**
 * Most of a short run is spent setting up, on one processor. While the arguments are parsed, this thread prepares the record
 * layouts, the rules and the JSON writer. It changes no result.
 */
final class Preloader extends Thread {
    /** The keys of the records that nearly every log has. */
    private static final int[] USUAL_RECORDS = {-3, -6, -7, -4, -5, 23, 12, 24, 20, 27, 0, 17, 4, 2, 3, 5};
    private static final List<String> COMMANDS = List.of("audit", "incidents", "voters", "check", "describe", "compare", "dump");
    private static final List<String> FOR_JSON = List.of("json", "--format=json", "--output", "-o");

    private final boolean appliesRules;
    private final boolean writesJson;

    private Preloader(boolean appliesRules, boolean writesJson) {
        super("preload");
        this.appliesRules = appliesRules;
        this.writesJson = writesJson;
        setDaemon(true);
    }

    /** Starts if the command will need them, and a second processor is there. */
    static void startIfUseful(String[] args) {
        if (args.length > 1 && COMMANDS.contains(args[0]) && Runtime.getRuntime().availableProcessors() > 1) {
            boolean isDump = args[0].equals("dump");
            new Preloader(!isDump, !isDump && !Collections.disjoint(List.of(args), FOR_JSON)).start();
        }
    }

    @Override
    public void run() {
        for (int key : USUAL_RECORDS) {
            Schemas.builtIn().layouts(key, 0);
        }
        if (appliesRules) {
            Rules.find(RuleId.F01.name());
            new HashSet<>(List.of(new Key("", 0, 0, false), new Key("", 0, 0, false))).clear();
        }
        if (writesJson) {
            Json.line(0);
        }
    }

    /** Java generates code for each kind of component when a record is first compared. */
    private record Key(Object name, long offset, int epoch, boolean proven) {
    }
}
