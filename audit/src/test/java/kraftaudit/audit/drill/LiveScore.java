package kraftaudit.audit.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;

/** Judges the first screens of the cases that {@link LiveCampaign} recorded. */
public final class LiveScore {

    static final String SUFFIX = ".trouble";
    private static final Pattern NODES = Pattern.compile("(?i)\\b(?:broker|controller|node|voter)s? (\\d+(?:(?:, | and )\\d+)*)");
    private static final Pattern MISS = Pattern.compile("^OVER|^No problem found|(same|similar) problem");

    private LiveScore() {
    }

    /** Takes the campaign's folder, and how many cases to judge in which the probe failed and in which it succeeded. */
    public static void main(String[] args) throws IOException {
        List<Case> cases = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of(args[0]), 2)) {
            for (Path file : files.filter(one -> one.toString().endsWith(SUFFIX)).sorted().toList()) {
                cases.add(new Case(Path.of(file.toString().replace(SUFFIX, "")), Files.readAllLines(file)));
            }
        }
        List<Case> broken = cases.stream().filter(Case::fails).limit(Integer.parseInt(args[1])).toList();
        List<Case> working = cases.stream().filter(one -> !one.fails()).limit(Integer.parseInt(args[2])).toList();
        int allClear = 0;
        int named = 0;
        for (Case one : broken) {
            String headline = one.headline();
            boolean isRight = one.isNamedIn(headline);
            allClear += headline.startsWith("No problem found") ? 1 : 0;
            named += isRight ? 1 : 0;
            one.print(isRight ? "named" : "MISSED", headline);
        }
        int down = 0;
        for (Case one : working) {
            String screen = one.screen();
            boolean isDown = Pattern.compile("(?m)^ *DOWN ").matcher(screen).find();
            down += isDown ? 1 : 0;
            one.print(isDown ? "FALSE ALARM" : "works", headline(screen));
        }
        System.out.println("The probe failed in " + broken.size() + " cases: " + allClear + " all-clear, " + named
            + " name the node. It succeeded in " + working.size() + ": " + down + " DOWN.");
        System.exit(broken.isEmpty() || allClear > 0 || down > 0 || named * 5 < broken.size() * 4 ? 1 : 0);
    }

    private static String headline(String screen) {
        return screen.split("\n\n")[0].replaceAll("\\s+", " ");
    }

    /** @param truth the ids that the node had and has, the trouble, and then what failed in the probe */
    private record Case(Path capture, List<String> truth) {

        boolean fails() {
            return truth.size() > 2;
        }

        String screen() {
            return Ran.run("audit", capture.toString()).out();
        }

        String headline() {
            return LiveScore.headline(screen());
        }

        /** The node must be the first that is named, and the only one that is blamed. A headline about the past is a miss. */
        boolean isNamedIn(String headline) {
            boolean isFirst = NODES.matcher(headline).results().limit(1)
                .anyMatch(list -> List.of(truth.get(0).split(" ")).contains(list.group(1)));
            return isFirst && !MISS.matcher(headline).find();
        }

        void print(String result, String headline) {
            System.out.println(result + "  " + capture + "\n    " + truth.get(1) + "\n    " + headline);
        }
    }
}
