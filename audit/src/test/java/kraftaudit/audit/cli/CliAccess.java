package kraftaudit.audit.cli;

import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;

/** Gives the tests of other packages the package-private parts of the command line and of its test helpers. */
public final class CliAccess {
    private CliAccess() {
    }

    public static CommandLine allCommands() {
        return CommandLineTool.whole();
    }

    public static Set<String> jsonDocuments() {
        return CommandLineTool.documents().keySet();
    }

    public static List<List<String>> questions() {
        return Questions.all();
    }

    public static String incidentKinds() {
        return String.join(",", new IncidentFilter.Values());
    }

    public static Optional<LocalDate> dateOfEpoch(String seconds) throws WrongUsage {
        return DateConverter.ofEpoch(seconds);
    }

    public static Set<String> acceptedPartitions(String option) throws WrongUsage {
        return AcceptedLoss.of(List.of(option)).partitions();
    }

    public static boolean isFault(Ran ran) {
        return ran.isFault();
    }

    public static void assertFitsSchema(String name, String documents) throws IOException {
        JsonSchemaTest.assertFits(name, documents);
    }
}
