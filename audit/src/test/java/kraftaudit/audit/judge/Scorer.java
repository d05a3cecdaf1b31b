package kraftaudit.audit.judge;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import kraftaudit.audit.judge.Truth.Logs;

/**
 * {@code Scorer score FOLDER...} scores the histories in these folders, and exits with 1 if a target is missed.
 * {@code Scorer show HISTORY [short|whole|none]} prints the truth of one history, and the ruling on each fact.
 */
public final class Scorer {
    private Scorer() {
    }

    public static void main(String[] arguments) throws Exception {
        boolean shows = arguments[0].equals("show");
        List<Path> histories = new ArrayList<>();
        for (String folder : List.of(arguments).subList(1, shows ? 2 : arguments.length)) {
            histories.addAll(Truth.historiesIn(Path.of(folder)));
        }
        if (histories.isEmpty()) {
            System.err.println("There is no history in " + arguments[1]);
            System.exit(2);
        }
        List<Scoreboard> boards = new ArrayList<>();
        for (Logs logs : shows && arguments.length > 2 ? List.of(Logs.valueOf(arguments[2].toUpperCase(Locale.ROOT)))
            : List.of(Logs.values())) {
            boards.add(score(histories, logs));
        }
        if (shows) {
            histories.forEach(history -> TruthText.of(Truth.read(history)).forEach(System.out::println));
            boards.forEach(Scorer::printRulings);
        }
        boards.forEach(board -> board.misses().forEach(System.out::println));
        boards.forEach(board -> System.out.println("\n" + String.join("\n", board.table())));
        System.exit(boards.stream().allMatch(board -> board.missed().isEmpty()) ? 0 : 1);
    }

    static Scoreboard score(List<Path> histories, Logs logs) throws Exception {
        List<Score> scores = new ArrayList<>();
        for (Path history : histories) {
            scores.add(new Score(history.getFileName().toString(), new Played(Truth.read(history)),
                Account.of(logs.in(history))));
        }
        return new Scoreboard(logs, scores);
    }

    private static void printRulings(Scoreboard board) {
        System.out.println(board.logs() + " text logs, facts");
        board.scores().forEach(score -> new FactJudge(score.played(), score.account()).rulings()
            .forEach(ruling -> System.out.printf("  %-10s %s%n", ruling.outcome(), ruling)));
    }
}
