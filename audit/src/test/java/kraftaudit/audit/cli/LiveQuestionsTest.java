package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;

/** What people ask after a bad night is one command each, and the answers are those of Kafka's tools while the cluster ran. */
class LiveQuestionsTest {
    private static final Path SAMPLE = Samples.folder("night-of-trouble");
    private static final Pattern RULE =
        Pattern.compile("\t\\(principal=(.*), host=(.*), operation=(.*), permissionType=(.*)\\)");

    private static List<String> live(int moment, String file) throws IOException {
        return Files.readAllLines(SAMPLE.resolve("live/" + moment).resolve(file));
    }

    /** The high watermark when the tools had answered. */
    private static String highWatermark(int moment) throws IOException {
        return Files.readAllLines(SAMPLE.resolve("live/moments.csv")).get(moment).split(",")[3];
    }

    private static List<CSVRecord> rows(String... options) throws Exception {
        String[] args = new String[options.length + 3];
        System.arraycopy(options, 0, args, 0, options.length);
        args[options.length] = "--format";
        args[options.length + 1] = "csv";
        args[options.length + 2] = SAMPLE.toString();
        Ran ran = Ran.run(args);
        assertEquals(0, ran.code(), ran.err());
        return ran.csv();
    }

    @Slow
    @Test
    void whichPartitionsHadNoLeader() throws Exception {
        TreeSet<String> atAnyMoment = new TreeSet<>();
        for (int moment = 1; moment <= 6; moment++) {
            TreeSet<String> said = new TreeSet<>();
            for (String line : live(moment, "topics.txt")) {
                Matcher partition = Pattern.compile("\tTopic: (\\S+)\tPartition: (\\d+)\tLeader: none.*").matcher(line);
                if (partition.matches()) {
                    said.add(partition.group(1) + "-" + partition.group(2));
                }
            }
            assertEquals(said, withoutLeader(highWatermark(moment), highWatermark(moment)), "at moment " + moment);
            atAnyMoment.addAll(said);
        }
        assertFalse(atAnyMoment.isEmpty());
        assertEquals(atAnyMoment, withoutLeader(highWatermark(1), highWatermark(6)));
    }

    private static TreeSet<String> withoutLeader(String since, String until) throws Exception {
        return rows("changes", "--outages", "--since", since, "--until", until).stream()
            .filter(row -> row.get("problem").equals("NO_LEADER")).map(row -> row.get("partition"))
            .collect(Collectors.toCollection(TreeSet::new));
    }

    /** ACLs of the topic, and of prefixes of its name. */
    @Slow
    @Test
    void whoCouldReadATopic() throws Exception {
        for (int moment = 1; moment <= 6; moment++) {
            TreeSet<String> said = new TreeSet<>();
            boolean applies = false;
            for (String line : live(moment, "acls.txt")) {
                applies = line.startsWith("Current ACLs")
                    ? line.contains("resourceType=TOPIC, name=pay") : applies;
                Matcher rule = RULE.matcher(line);
                if (applies && rule.matches()) {
                    said.add(rule.group(1) + " " + rule.group(4) + " " + rule.group(3) + " from " + rule.group(2));
                }
            }
            assertEquals(said, rows("state", "--kind", "acl", "--name", "payments", "--at", highWatermark(moment)).stream()
                .map(row -> row.get("attribute") + " " + row.get("value")).collect(Collectors.toCollection(TreeSet::new)));
            assertEquals(moment > 1 && moment < 6, said.contains("User:mallory ALLOW READ from *"), "at moment " + moment);
        }
    }

    @Test
    void whatASettingWasBeforeSomebodyChangedIt() throws Exception {
        List<CSVRecord> changed = rows("changes", "--kind", "config", "--name", "orders", "--since", highWatermark(1)).stream()
            .filter(row -> row.get("attribute").equals("retention.ms")).toList();
        assertEquals(List.of(retention(1) + " to " + retention(2)),
            changed.stream().map(row -> row.get("before") + " to " + row.get("after")).toList());
    }

    private static String retention(int moment) throws IOException {
        Matcher topic = Pattern.compile("configs for topic orders are:\n.*\n  retention.ms=(\\d+)").matcher(
            String.join("\n", live(moment, "configs.txt")));
        return topic.find() ? topic.group(1) : "";
    }
}
