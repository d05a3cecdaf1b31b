package kraftaudit.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Runs commands in turns under GNU time, which knows the peak memory of a process. */
final class Peers {
    private Peers() {
    }

    private record Run(double seconds, long residentKilobytes) {
    }

    /** Prints the median time and the highest peak of each command, and returns the ratios of the times to that of the unit. */
    static Map<String, Double> print(Map<String, List<String>> group, String unit, int rounds)
        throws IOException, InterruptedException {
        // This brings the files into memory.
        run(group.get(unit));
        Map<String, List<Run>> runs = new LinkedHashMap<>();
        for (int round = 0; round < rounds; round++) {
            for (String name : group.keySet()) {
                runs.computeIfAbsent(name, first -> new ArrayList<>()).add(run(group.get(name)));
            }
        }
        Map<String, Double> ratios = new LinkedHashMap<>();
        System.out.println("| command | seconds | times " + unit + " | peak resident MiB |\n|---|---|---|---|");
        runs.forEach((name, its) -> {
            ratios.put(name, seconds(its) / seconds(runs.get(unit)));
            System.out.printf(Locale.ROOT, "| %s | %.1f | %.2f | %d |%n", name, seconds(its), ratios.get(name),
                its.stream().mapToLong(Run::residentKilobytes).max().orElseThrow() / 1024);
        });
        return ratios;
    }

    private static double seconds(List<Run> runs) {
        return Measured.median(runs.stream().map(Run::seconds).toList());
    }

    private static Run run(List<String> command) throws IOException, InterruptedException {
        Path report = Files.createTempFile("peers", ".time");
        try {
            List<String> timed = new ArrayList<>(List.of("time", "--quiet", "--format=%e %M", "--output=" + report));
            timed.addAll(command);
            int code = new ProcessBuilder(timed).redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD).start().waitFor();
            boolean findings = code == 1 && (command.contains("audit") || command.contains("check"));
            if (code != 0 && !findings) {
                throw new IOException(command + " ended with " + code);
            }
            String[] figures = Files.readString(report).strip().split(" ");
            return new Run(Double.parseDouble(figures[0]), Long.parseLong(figures[1]));
        } finally {
            Files.delete(report);
        }
    }
}
