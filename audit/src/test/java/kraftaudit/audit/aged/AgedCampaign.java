package kraftaudit.audit.aged;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Runs histories side by side. Arguments: {@code FOLDER BASE_PORT SEED[-FAULT]...}. */
final class AgedCampaign {
    private static final int PORTS_PER_HISTORY = 10;
    /** Starting a cluster takes far more processor time than running it. */
    private static final long STAGGER_MS = 25_000;

    private AgedCampaign() {
    }

    public static void main(String[] args) throws Exception {
        Runtime.getRuntime().addShutdownHook(new Thread(() ->
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly)));
        List<Scenario> scenarios = List.of(args).subList(2, args.length).stream().map(Scenario::parse).toList();
        for (Scenario scenario : scenarios) {
            Files.createDirectory(Path.of(args[0], scenario.name()));
        }
        List<FutureTask<Void>> runs = new ArrayList<>();
        for (Scenario scenario : scenarios) {
            int basePort = Integer.parseInt(args[1]) + PORTS_PER_HISTORY * runs.size();
            FutureTask<Void> run = new FutureTask<>(() -> {
                new AgedHistory(scenario, Path.of(args[0], scenario.name()).toAbsolutePath(), basePort,
                    Optional.ofNullable(System.getProperty("collector"))).run();
                return null;
            });
            runs.add(run);
            new Thread(run).start();
            Thread.sleep(STAGGER_MS);
        }
        int code = 0;
        for (int i = 0; i < runs.size(); i++) {
            try {
                runs.get(i).get();
                System.out.println(scenarios.get(i).name() + " finished");
            } catch (ExecutionException failed) {
                System.out.println(scenarios.get(i).name() + " stopped early");
                failed.getCause().printStackTrace();
                code = 1;
            }
        }
        System.exit(code);
    }
}
