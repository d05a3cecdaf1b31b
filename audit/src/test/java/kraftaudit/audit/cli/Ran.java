package kraftaudit.audit.cli;

import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.List;
import java.util.Set;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A command that was run in this process: its exit code and what it wrote. */
public record Ran(int code, String out, String err) {
    private static final Loader RECENT = new RecentLoads();

    public static Ran run(String... args) {
        return runWith(Loader.FROM_FILES, args);
    }

    /** For a test that runs many commands on the same files. They are read and replayed only for the first of them. */
    public static Ran onLoaded(String... args) {
        return runWith(RECENT, args);
    }

    static Ran runWith(Loader loader, String... args) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = InProcess.runWith(loader, args, new PrintWriter(out), new PrintWriter(err));
        return new Ran(code, out.toString(), err.toString());
    }

    /** Whether it shows a bug, provided that no file changed while it ran. */
    boolean isFault() {
        return code == ExitCode.FAULT || err.contains("a file cannot be read any more");
    }

    public List<String> lines() {
        return out.lines().toList();
    }

    public JsonNode json() throws Exception {
        return new ObjectMapper().readTree(out);
    }

    public List<CSVRecord> csv() throws Exception {
        return CSVFormat.RFC4180.builder().setHeader().setSkipHeaderRecord(true).get().parse(new StringReader(out)).getRecords();
    }

    /** All text in one line, wherever it was wrapped. */
    public String flat() {
        return out.replaceAll("\\s+", " ");
    }

    /** The names of all commands, in the order of the help. */
    public static Set<String> commands() {
        return CommandLineTool.whole().getSubcommands().keySet();
    }
}
