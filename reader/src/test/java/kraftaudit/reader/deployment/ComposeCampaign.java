package kraftaudit.reader.deployment;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.settings.Shape;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Compares what is read of seeded projects with {@code docker-compose config}. Arguments: that program, a folder, a count. */
public final class ComposeCampaign {
    private final Map<String, Integer> counts = new TreeMap<>();

    private ComposeCampaign() {
    }

    public static void main(String[] args) throws Exception {
        ComposeCampaign campaign = new ComposeCampaign();
        for (int seed = 0; seed < Integer.parseInt(args[2]); seed++) {
            Path folder = Files.createDirectories(Path.of(args[1], "p" + seed)).toRealPath();
            new RandomProject(seed).write(folder);
            ProcessBuilder compose = new ProcessBuilder(args[0], "config", "--format", "json").directory(folder.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
            compose.environment().clear();
            Process process = compose.start();
            JsonNode judged = new ObjectMapper().readTree(process.getInputStream());
            if (process.waitFor() == 0) {
                campaign.compare(folder, judged.get("services"));
            }
            campaign.count(process.exitValue() == 0 ? "projects compared" : "projects that Compose refuses");
        }
        campaign.counts.forEach((what, count) -> System.out.println(what + ": " + count));
        int equal = campaign.counts.getOrDefault("equal", 0);
        System.exit(campaign.counts.containsKey("WRONG") || equal <= 19 * campaign.counts.getOrDefault("unknown", 0) ? 1 : 0);
    }

    private void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }

    /** The project as the audit finds it in a folder. */
    static ComposeProject read(Path folder) throws NothingFound, NotReadable {
        List<CapturedFile> all = CaptureFinder.findWithTextLogsOrSettings(List.of(CaptureFinder.Given.inPlace(folder))).others();
        InputFiles files = new InputFiles(all, file -> {
            try {
                return Optional.of(Files.readAllBytes(file.path()));
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        });
        CapturedFile main = all.stream().filter(file -> ComposeProject.hasDefaultName(file.name())).findFirst().orElseThrow();
        return new ComposeProject(main, Documents.read(files.read(main.path()).orElseThrow().content()), files);
    }

    private void compare(Path folder, JsonNode services) throws NothingFound, NotReadable {
        ComposeProject project = read(folder);
        for (Map.Entry<String, JsonNode> judged : services.properties()) {
            Map<String, String> ours = values(project.services.get(judged.getKey()));
            Map<String, String> theirs = values(judged.getValue());
            Set<String> keys = new TreeSet<>(ours.keySet());
            keys.addAll(theirs.keySet());
            for (String key : keys) {
                if (Objects.equals(ours.get(key), theirs.get(key))) {
                    count("equal");
                } else if (ours.getOrDefault(key, "").contains(Shape.UNKNOWN)) {
                    count("unknown");
                } else {
                    count("WRONG");
                    System.out.println(folder + " " + judged.getKey() + " " + key + ": " + ours.get(key) + " <> "
                        + theirs.get(key));
                }
            }
        }
    }

    static Map<String, String> values(ComposeService service) throws NotReadable {
        Map<String, String> values = new TreeMap<>(Map.of("replicas", "" + service.replicas()));
        service.variables().forEach((name, value) -> values.put(name, value.text()));
        service.mounts.forEach((target, mount) -> values.put(target,
            mount.type() + " " + mount.source() + " " + mount.readOnly()));
        service.ports.forEach(port -> values.put(port.toString(), "open"));
        return values;
    }

    /** Compose prints a dollar sign twice. From a range of the host's ports for one port, Docker chooses. */
    private static Map<String, String> values(JsonNode service) {
        Map<String, String> values = new TreeMap<>(Map.of("replicas", service.at("/deploy/replicas").asString("1")));
        service.path("environment").propertyStream().filter(variable -> !variable.getValue().isNull())
            .forEach(variable -> values.put(variable.getKey(), variable.getValue().asString().replace("$$", "$")));
        service.path("volumes").forEach(mount -> values.put(mount.get("target").asString(), mount.get("type").asString() + " "
            + mount.path("source").asString().replaceFirst("/$", "") + " " + mount.path("read_only").asBoolean()));
        service.path("ports").forEach(port -> values.put(new ComposePort(port.path("host_ip").asString("0.0.0.0"),
            port.path("published").asInt(0), port.get("target").asInt(), port.get("protocol").asString()).toString(), "open"));
        return values;
    }
}
