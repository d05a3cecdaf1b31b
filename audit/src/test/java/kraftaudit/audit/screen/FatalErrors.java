package kraftaudit.audit.screen;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.rules.nodefacts.NodeFact;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.views.audit.AnswersText;

/**
 * If a server.log ends with a fatal error, the first screen shows it. The errors are found as grep would find them, without the
 * product's parser or its catalogue.
 */
record FatalErrors(Map<Path, List<String>> placesByLog) {

    private static final Pattern START = Pattern.compile("Log4jController.? MBean|Kafka Server started");
    private static final Pattern FATAL = Pattern.compile("\\] (ERROR|FATAL) .*(Exiting Kafka|fatal fault|[Ff]atal error|Halting"
        + "|Shutdown broker|Shutting down because)|^Exception in thread \"main\"");
    private static final Pattern ERROR = Pattern.compile("\\] (ERROR|FATAL) |^Exception in thread");

    /** Two folders of these captures have one node id. The screen has one error for each id, and this finding for the other. */
    private static final Map<String, String> EXPLAINED = Map.of(
        "twin-of-the-leader/node19", "Two machines have acted as controller 1",
        "block-never-lifted/second/node1", "node 1 is still blocked");

    static FatalErrors in(Path capture) throws IOException {
        Map<Path, List<String>> places = new TreeMap<>();
        for (Path log : serverLogs(capture)) {
            List<String> errors = lastErrors(capture, log);
            if (!errors.isEmpty()) {
                places.put(log, errors);
            }
        }
        return new FatalErrors(places);
    }

    /** How many logs end with a fatal error. */
    int logs() {
        return placesByLog.size();
    }

    /** The place of each such error that the screen neither shows nor explains. */
    List<String> missingFrom(Screen screen) {
        return placesByLog.entrySet().stream()
            .filter(log -> !shows(screen.answers(), log.getValue()) && !explains(screen.answers(), log.getKey()))
            .map(log -> log.getValue().get(0)).toList();
    }

    private static boolean explains(Answers answers, Path log) {
        return EXPLAINED.entrySet().stream()
            .anyMatch(known -> log.endsWith(known.getKey() + "/logs/server.log") && answers.lead().contains(known.getValue()));
    }

    private static List<Path> serverLogs(Path capture) throws IOException {
        try (Stream<Path> files = Files.walk(capture)) {
            return files.filter(file -> file.endsWith("server.log")).toList();
        }
    }

    /** The places of the errors since the last start, if one of them is fatal. */
    private static List<String> lastErrors(Path capture, Path log) throws IOException {
        List<String> lines = Files.readAllLines(log, StandardCharsets.ISO_8859_1);
        List<String> places = new ArrayList<>();
        for (int i = lines.size() - 1; i >= 0 && !START.matcher(lines.get(i)).find(); i--) {
            if ((places.isEmpty() ? FATAL : ERROR).matcher(lines.get(i)).find()) {
                places.add(capture.relativize(log) + ":" + (i + 1));
                places.addAll(collectedAs(capture, i, lines.get(i)));
            }
        }
        return places;
    }

    /** A collected folder has the same line, with its timestamp, under another file name. The screen cites only one of them. */
    private static List<String> collectedAs(Path capture, int index, String line) throws IOException {
        List<String> places = new ArrayList<>();
        try (Stream<Path> files = Files.walk(capture)) {
            for (Path copy : files.filter(file -> file.getFileName().toString().matches("server\\.log\\..*Z")).toList()) {
                if (Files.readAllLines(copy, StandardCharsets.ISO_8859_1).indexOf(line) == index) {
                    places.add(capture.relativize(copy) + ":" + (index + 1));
                }
            }
        }
        return places;
    }

    /** Nodes with the same error share a line, which cites only the first. So the text of that line counts too. */
    private static boolean shows(Answers answers, List<String> errors) {
        String screen = AnswersText.render(answers, "COPIES", Style.PLAIN).replaceAll("\\s+", " ").toLowerCase(Locale.ROOT);
        Stream<String> said = answers.nodeFacts().stream().filter(fact -> fact.kind() == NodeFact.Kind.FATAL_ERROR)
            .filter(fact -> !Collections.disjoint(fact.evidence(), errors)).map(fact -> fact.text().replaceFirst("^\\w+: ", ""));
        return Stream.concat(errors.stream().map(place -> "(" + place + ")"), said)
            .anyMatch(text -> screen.contains(text.toLowerCase(Locale.ROOT)));
    }
}
