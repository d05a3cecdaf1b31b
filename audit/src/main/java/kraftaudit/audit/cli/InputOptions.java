package kraftaudit.audit.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.Profiles;
import kraftaudit.audit.answers.ZoneNames;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.archive.ArchiveLimits;
import kraftaudit.reader.archive.Archives;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.textlog.LogZones;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** The input of every command that works on a capture. */
final class InputOptions {
    static final String PATHS = "log directories, text logs, folders of them, single files, or archives (zip, 7z, tar.*) of "
        + "these; - is standard input";

    @Parameters(paramLabel = "PATH", arity = "0..*", description = PATHS)
    private List<Path> paths = List.of();

    @Option(names = "--profile", paramLabel = "NAME|FILE",
        description = "the record key and metadata.version level of KIP-1262, if you cannot give Kafka's jars as a PATH: "
            + "numbers such as key=29,level=31, a JSON file with name, apiKey, schema, firstLevel, or the drafts kip-1262 and "
            + "kip-1262-draft, which can fail a healthy cluster. With a profile, a missing record fails the check; by default "
            + "it fails only if the log or the jars show that this Kafka writes the record. "
            + "The value none states that this Kafka does not implement KIP-1262")
    private Optional<String> profile = Optional.empty();

    @Option(names = "--schemas", paramLabel = "DIR",
        description = "folder of Kafka's JSON message definitions for record types that this build does not know")
    private Optional<Path> schemas = Optional.empty();

    @Option(names = "--high-watermark", paramLabel = "H[@EPOCH]", converter = WatermarkConverter.class,
        description = "a high watermark that was noted at the time, with the epoch of the record before it if it is known; "
            + "counts as the proof OPERATOR")
    private Optional<ReplayOptions.OperatorWatermark> highWatermark = Optional.empty();

    @Option(names = "--static-voters", paramLabel = "ID,...", hideParamSyntax = true, split = ",",
        converter = NodeIdConverter.class,
        description = "node ids of controller.quorum.voters, for a static quorum")
    private List<Integer> staticVoters = List.of();

    @Option(names = "--stopped", arity = "0..1", paramLabel = "IDS", fallbackValue = "true",
        preprocessor = StoppedNodes.OnlyIds.class, converter = StoppedNodes.Converter.class,
        description = "every node was stopped when it was copied, so the plan treats all as down and more is known to be final; "
            + "--stopped=1,3 says this of nodes 1 and 3 only")
    private Optional<StoppedNodes> stopped = Optional.empty();

    @Option(names = "--running", arity = "0..1", paramLabel = "IDS", fallbackValue = "true",
        preprocessor = StoppedNodes.OnlyIds.class, converter = StoppedNodes.Converter.class,
        description = "the cluster was running when it was copied, so differences between replicas do not indicate a crash; "
            + "--running=2 says this of node 2 only")
    private Optional<StoppedNodes> running = Optional.empty();

    @Option(names = "--log-zone", paramLabel = "[ID=]ZONE", split = ",",
        description = "the time zone of text logs that do not show it, for all nodes or for one: Europe/Berlin, 2=+05:30")
    private List<String> logZones = List.of();

    @Option(names = "--jobs", paramLabel = "N", converter = ArchiveOptions.CountConverter.class,
        description = "how many files to read in parallel (default: the number of cores)")
    private Optional<Integer> jobs = Optional.empty();

    @Mixin
    private ArchiveOptions archives = new ArchiveOptions();

    void use(List<Path> given) {
        paths = given;
    }

    /** The archives of a run and the folder that they are unpacked to. Close it when nothing is read any more. */
    Archives archives() {
        return new Archives(limits());
    }

    /** Limits for unpacking archives. */
    ArchiveLimits limits() {
        return archives.limits();
    }

    int jobs() {
        return jobs.orElseGet(() -> Runtime.getRuntime().availableProcessors());
    }

    /** Finds the capture at the PATHs, and unpacks archives for that. */
    Capture find(Archives unpacking) throws WrongUsage, ArchiveRefused, NothingFound {
        return CaptureFinder.findGiven(unpacking.given(paths()));
    }

    List<Path> paths() throws WrongUsage {
        if (paths.isEmpty()) {
            throw new WrongUsage("missing required parameter: 'PATH'");
        }
        if (paths.stream().anyMatch(path -> path.toString().isBlank())) {
            throw new WrongUsage("an empty PATH: is a variable not set?");
        }
        return paths;
    }

    /** The PATHs for the window, which needs none: it can open files later. */
    List<Path> pathsIfAny() {
        return paths;
    }

    /** The settings; reads the files that options name. */
    Pipe.Settings settings() throws WrongUsage {
        Schemas known = schemas();
        Profile found;
        if (profile.isPresent()) {
            named("--profile", profile.get());
        }
        try {
            found = profile.isPresent() ? Profiles.find(profile.get()) : Profiles.builtIn().get(0);
            known.with(found);
        } catch (Profiles.BadProfile | IllegalArgumentException bad) {
            throw new WrongUsage("--profile: " + bad.getMessage());
        }
        StoppedNodes nodes = stopped.orElse(StoppedNodes.NONE);
        StoppedNodes up = running.orElse(StoppedNodes.NONE);
        if (nodes.all() && !up.equals(StoppedNodes.NONE) || !Collections.disjoint(nodes.ids(), up.ids())) {
            throw new WrongUsage("--stopped and --running contradict each other");
        }
        return new Pipe.Settings(found, known,
            new ReplayOptions(nodes.all(), highWatermark, staticVoters, nodes.ids(), up.all(), up.ids()),
            jobs(), logZones(), true);
    }

    private LogZones logZones() throws WrongUsage {
        Optional<ZoneId> all = Optional.empty();
        Map<Integer, ZoneId> byNode = new HashMap<>();
        try {
            for (String given : logZones) {
                String[] parts = given.split("=", 2);
                if (parts.length == 1) {
                    all = Optional.of(ZoneNames.parse(given));
                } else {
                    byNode.put(new NodeIdConverter().convert(parts[0]), ZoneNames.parse(parts[1]));
                }
            }
        } catch (IllegalArgumentException | TypeConversionException bad) {
            throw new WrongUsage("--log-zone: " + bad.getMessage());
        }
        return new LogZones(all, byNode);
    }

    /** Refuses an empty name. Java takes it for the working directory, but usually a variable was not set. */
    static void named(String option, String path) throws WrongUsage {
        if (path.isBlank()) {
            throw new WrongUsage(option + ": an empty name: is a variable not set?");
        }
    }

    private Schemas schemas() throws WrongUsage {
        if (schemas.isEmpty()) {
            return Schemas.builtIn();
        }
        named("--schemas", schemas.get().toString());
        if (!Files.isDirectory(schemas.get())) {
            throw new WrongUsage("--schemas: no folder " + schemas.get());
        }
        try {
            return Schemas.builtIn().with(schemas.get());
        } catch (IllegalArgumentException bad) {
            throw new WrongUsage("--schemas: " + bad.getMessage());
        } catch (IOException unreadable) {
            throw new WrongUsage("--schemas: " + schemas.get() + " could not be read");
        }
    }

    /** {@code H} or {@code H@EPOCH}. */
    static final class WatermarkConverter implements ITypeConverter<ReplayOptions.OperatorWatermark> {
        @Override
        public ReplayOptions.OperatorWatermark convert(String value) {
            String[] parts = value.split("@", -1);
            try {
                long watermark = Long.parseLong(MomentConverter.OffsetOnly.plain(parts[0]));
                OptionalInt epoch = parts.length == 2 ? OptionalInt.of(Integer.parseInt(parts[1])) : OptionalInt.empty();
                if (parts.length <= 2 && watermark >= 1 && epoch.orElse(0) >= 0) {
                    return new ReplayOptions.OperatorWatermark(watermark, epoch);
                }
            } catch (NumberFormatException e) {
                // reported below
            }
            throw new TypeConversionException("expected a high watermark of at least 1, with or without @EPOCH, got '" + value
                + "'");
        }
    }

    /** A node id of at least 0. */
    static final class NodeIdConverter implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String value) {
            return ArchiveOptions.atLeast(0, "a node id", value);
        }
    }
}
