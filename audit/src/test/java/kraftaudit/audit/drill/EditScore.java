package kraftaudit.audit.drill;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts the captures of {@link EditCampaign} for which an answer names the edited key, or a distinctive edited value. */
public final class EditScore {

    /** What an operator who knows the failing node would type. */
    private static final String GREP_WITH_DIFF = "grep -E 'ERROR|FATAL|Exception' node3/logs/server.log | tail -n 20; "
        + "diff node2/server.properties node3/server.properties; diff node2/data/meta.properties node3/data/meta.properties";
    private static final int SCREEN = 40;

    private EditScore() {
    }

    /** Takes the campaign's folder and launchers. Exits with 1 if the first launcher names fewer than nine in ten. */
    public static void main(String[] args) throws IOException {
        List<Path> edits;
        try (Stream<Path> files = Files.walk(Path.of(args[0]), 2)) {
            edits = files.filter(file -> file.toString().endsWith(".edit")).sorted().toList();
        }
        score("grep with diff", edits, "sh", "-c", GREP_WITH_DIFF);
        List<Integer> scores = new ArrayList<>();
        for (String launcher : List.of(args).subList(1, args.length)) {
            scores.add(score(launcher, edits, Path.of(launcher).toAbsolutePath().toString(), "audit", "."));
        }
        System.exit(edits.isEmpty() || scores.get(0) * 10 < edits.size() * 9 ? 1 : 0);
    }

    private static int score(String name, List<Path> edits, String... command) throws IOException {
        int named = 0;
        int tooLong = 0;
        for (Path file : edits) {
            Path capture = Path.of(file.toString().replaceFirst("\\.edit$", ""));
            Process process = new ProcessBuilder(command).directory(capture.toFile()).redirectErrorStream(true).start();
            List<String> lines = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines().toList();
            String screen = lines.stream().limit(SCREEN).collect(Collectors.joining(" "));
            List<String> edit = Files.readAllLines(file);
            boolean isDistinctive = edit.get(1).length() > "mistaken".length() && !edit.get(1).matches("[0-9]+|controller");
            if (hasWord(screen, edit.get(0)) || isDistinctive && hasWord(screen, edit.get(1))) {
                named++;
            } else {
                System.out.println("  missed " + capture + ": " + edit.get(0));
            }
            tooLong += lines.size() > SCREEN ? 1 : 0;
        }
        System.out.println(name + ": " + named + " of " + edits.size() + " named, " + tooLong + " longer than a screen");
        return named;
    }

    private static boolean hasWord(String text, String word) {
        return Pattern.compile("(?<![\\w.])" + Pattern.quote(word) + "(?!\\.?\\w)").matcher(text).find();
    }
}
