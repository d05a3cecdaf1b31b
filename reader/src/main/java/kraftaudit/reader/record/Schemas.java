package kraftaudit.reader.record;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import kraftaudit.reader.record.MessageDefinition.Versions;

/**
 * The record types that can be decoded. They are data: Kafka's own JSON message definitions, which the build takes from the
 * {@code kafka-metadata} and {@code kafka-clients} artifacts.
 *
 * <p>A <b>key</b> identifies a record type here and in {@code Scan.recordCounts}: the api key of a data record, or
 * {@code -1 - type} of a control record (LEADER_CHANGE, type 2, is -3).
 *
 * <p>Kafka changed some layouts without a new version (FeatureLevelRecord in 3.3, UserScramCredentialRecord in 3.5,
 * DelegationTokenRecord in 3.6), so a key and version can have several layouts. They are sorted from the newest on, and a
 * record is decoded with the first one that fits it to the last byte.
 *
 * <p>A definition is read when a record of its type is first decoded. Safe for use by several threads.
 */
public final class Schemas {
    private static final String FOLDER = "schemas/";

    /** By key, newest first. */
    private final Map<Integer, List<Source>> sources;
    private final Optional<Source> clusterId;
    /** The key that only a guess gives to ClusterIdRecord. */
    private final OptionalInt guessedKey;
    private final ConcurrentHashMap<Long, List<RecordSchema>> layouts = new ConcurrentHashMap<>();

    /** Shared, so that each definition is parsed once. */
    private static final Schemas BUILT_IN = readIndex();

    private Schemas(Map<Integer, List<Source>> sources, Optional<Source> clusterId, OptionalInt guessedKey) {
        this.sources = sources;
        this.guessedKey = guessedKey;
        this.clusterId = clusterId;
    }

    /** The record types that Kafka writes, from 3.0 on. */
    public static Schemas builtIn() {
        return BUILT_IN;
    }

    private static Schemas readIndex() {
        Map<Integer, List<Source>> sources = new TreeMap<>();
        try (InputStream in = resource("index");
             BufferedReader lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String[] column = line.split(" ");
                Source source = new Source(column[0], column[3], Versions.parse(column[2]), column[0] + "/" + column[4]
                    + ".json");
                Integer key = Integer.valueOf(column[1]);
                sources.putIfAbsent(key, new ArrayList<>());
                sources.get(key).add(source);
            }
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
        return new Schemas(sources, Optional.empty(), OptionalInt.empty());
    }

    /**
     * These schemas and the message definitions in a folder ({@code *.json} directly in it), which take precedence over those
     * of the same key. Definitions of requests, responses and the like are skipped.
     *
     * @throws IllegalArgumentException naming the file, if it is not a definition or has the key of another file; also if no
     *                                  file defines a record
     * @throws IOException              if the folder or a file cannot be read
     */
    public Schemas with(Path directory) throws IOException {
        Map<Integer, Source> added = new TreeMap<>();
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, "*.json")) {
            for (Path file : found) {
                files.add(file);
            }
        }
        files.sort(null);
        for (Path file : files) {
            try (InputStream in = Files.newInputStream(file)) {
                MessageDefinition definition = MessageDefinition.read(in);
                OptionalInt key = key(definition);
                if (key.isPresent()) {
                    Source source = new Source(file.getFileName().toString(), typeName(definition, key.getAsInt()), definition);
                    Source other = added.put(key.getAsInt(), source);
                    if (other != null) {
                        throw new IllegalArgumentException("has the same key as " + other.from);
                    }
                }
            } catch (IllegalArgumentException bad) {
                throw new IllegalArgumentException(file + ": " + bad.getMessage(), bad);
            }
        }
        if (added.isEmpty()) {
            throw new IllegalArgumentException(directory + ": no definition of a metadata record");
        }
        Map<Integer, List<Source>> all = new TreeMap<>(sources);
        added.forEach((key, source) -> all.merge(key, List.of(source), (old, first) -> {
            List<Source> both = new ArrayList<>(first);
            both.addAll(old);
            return both;
        }));
        return new Schemas(all, clusterId, guessedKey);
    }

    /**
     * These schemas and the records of a release, except for its ClusterIdRecord, which a profile carries. If the release uses a
     * known key for a record of another name, nothing is known about that key any more.
     */
    public Schemas with(KafkaBuild build) {
        Map<Integer, List<Source>> all = new TreeMap<>(sources);
        build.records().definitions().forEach((key, definition) -> {
            Source source = new Source(build.version(), definition);
            List<Source> same = sources.getOrDefault(key, List.of()).stream().filter(old -> old.typeName.equals(source.typeName))
                .toList();
            all.put(key, Stream.concat(same.stream(), Stream.of(source)).toList());
        });
        build.records().clusterId().ifPresent(record -> all.remove(record.apiKey()));
        return new Schemas(all, clusterId, guessedKey);
    }

    /** As if this were the newest release whose metadata records are known. */
    Schemas cutBackTo(JarRecords release) {
        Map<Integer, List<Source>> all = new TreeMap<>(sources);
        all.keySet().removeIf(key -> key >= 0);
        release.definitions().forEach((key, definition) ->
            all.put(key, List.of(new Source("", typeName(definition, key), definition))));
        return new Schemas(all, clusterId, guessedKey);
    }

    /**
     * These schemas with the profile's ClusterIdRecord under its key, <em>replacing</em> what is there: with
     * {@code kip-1262-draft}, key 29 is a ClusterIdRecord and nothing else. To find out whether a record also fits the old
     * meaning of the key, use the schemas without the profile.
     *
     * @throws IllegalArgumentException naming the profile, if its schema is not a message definition
     */
    public Schemas with(Profile profile) {
        try {
            MessageDefinition definition = MessageDefinition.of(profile.schema());
            Source source = new Source("profile " + profile.name(), snakeCase(definition.name()), definition);
            Map<Integer, List<Source>> all = new TreeMap<>(sources);
            all.put(profile.apiKey(), List.of(source));
            boolean isGuess = profile.tentative() && !BUILT_IN.sources.containsKey(profile.apiKey());
            return new Schemas(all, Optional.of(source), isGuess ? OptionalInt.of(profile.apiKey()) : OptionalInt.empty());
        } catch (IllegalArgumentException bad) {
            throw new IllegalArgumentException("profile " + profile.name() + ": " + bad.getMessage(), bad);
        }
    }

    /** Whether only a guess gives this key to ClusterIdRecord. A record that does not fit is then of an unknown type. */
    public boolean isGuessed(int key) {
        return guessedKey.isPresent() && guessedKey.getAsInt() == key;
    }

    /** Whether only a jar of Kafka defines the records of this key. */
    public boolean isOnlyInJar(int key) {
        return sources.containsKey(key) && sources.get(key).get(0).isOfJar;
    }

    /** The name of a type as {@code kafka-dump-log} prints it, such as {@code FEATURE_LEVEL_RECORD}; empty for an unknown key. */
    public Optional<String> typeName(int key) {
        List<Source> found = sources.get(key);
        return found == null ? Optional.empty() : Optional.of(found.get(0).typeName);
    }

    /** Names of all known types by key: control records first, then data records by api key. */
    public Map<Integer, String> typeNames() {
        Map<Integer, String> names = new LinkedHashMap<>();
        sources.forEach((key, found) -> names.put(key, found.get(0).typeName));
        return names;
    }

    /** The highest version of a key that can be decoded; empty for an unknown key. */
    public OptionalInt highestVersion(int key) {
        List<Source> found = sources.get(key);
        if (found == null) {
            return OptionalInt.empty();
        }
        int highest = 0;
        for (Source source : found) {
            highest = Math.max(highest, source.versions.highest());
        }
        return OptionalInt.of(highest);
    }

    /** The layouts that a record of this key and version can have, newest first; empty if the key or version is unknown. */
    public List<RecordSchema> layouts(int key, int version) {
        Long both = (long) key << 32 | version & 0xffffffffL;
        List<RecordSchema> found = layouts.get(both);
        if (found == null) {
            List<RecordSchema> made = layouts(key, version, false);
            for (RecordSchema ofJar : layouts(key, version, true)) {
                add(NewFields.compared(ofJar, nearest(key, version)), made);
            }
            found = List.copyOf(made);
            // A damaged log can ask for any number of missing layouts, so these are not cached.
            if (!found.isEmpty()) {
                layouts.put(both, found);
            }
        }
        return found;
    }

    private List<RecordSchema> layouts(int key, int version, boolean ofJar) {
        List<RecordSchema> made = new ArrayList<>();
        for (Source source : sources.getOrDefault(key, List.of())) {
            Optional<RecordSchema> layout = source.isOfJar == ofJar ? source.layout(version) : Optional.empty();
            if (layout.isPresent()) {
                made.add(layout.get());
            }
        }
        return made;
    }

    /** The known layouts of this version, or else of the highest one below it. */
    private List<RecordSchema> nearest(int key, int version) {
        List<RecordSchema> known = layouts(key, version, false);
        return known.isEmpty() && version > 0 ? nearest(key, version - 1) : known;
    }

    /** A known layout comes first, unless the jar only adds fields to it. */
    private static void add(RecordSchema ofJar, List<RecordSchema> known) {
        if (known.isEmpty() || !ofJar.isUnderstood) {
            known.addLast(ofJar);
        } else if (!ofJar.newFields.isEmpty()) {
            known.addFirst(ofJar);
        }
    }

    /** The profile's ClusterIdRecord, whatever its key; empty without a profile, or if it does not have this version. */
    public Optional<RecordSchema> clusterId(int version) {
        return clusterId.isPresent() ? clusterId.get().layout(version) : Optional.empty();
    }

    /** The key of a definition; empty if it does not define a record of a metadata log. */
    private OptionalInt key(MessageDefinition definition) {
        if (definition.type().equals("metadata")) {
            if (definition.apiKey().isEmpty()) {
                throw new IllegalArgumentException("\"apiKey\" is missing");
            }
            return definition.apiKey();
        }
        return sources.entrySet().stream()
            .filter(entry -> entry.getKey() < 0 && entry.getValue().get(0).messageName.equals(definition.name()))
            .mapToInt(Map.Entry::getKey).findFirst();
    }

    private String typeName(MessageDefinition definition, int key) {
        return key < 0 ? sources.get(key).get(0).typeName : snakeCase(definition.name());
    }

    static String snakeCase(String camelCase) {
        StringBuilder snake = new StringBuilder();
        for (int i = 0; i < camelCase.length(); i++) {
            char c = camelCase.charAt(i);
            if (i > 0 && Character.isUpperCase(c)) {
                snake.append('_');
            }
            snake.append(Character.toUpperCase(c));
        }
        return snake.toString();
    }

    static InputStream resource(String name) throws IOException {
        InputStream in = Schemas.class.getResourceAsStream(FOLDER + name);
        if (in == null) {
            throw new IOException("no resource " + FOLDER + name);
        }
        return in;
    }

    /** Where a definition is, and what must be known before it is read. */
    private static final class Source {
        final String from;
        final String typeName;
        final String messageName;
        final Versions versions;
        private final String resource;
        private MessageDefinition definition;
        private boolean isOfJar;

        /** A definition from a jar of Kafka, which was checked when that was read. */
        Source(String release, MessageDefinition definition) {
            this(release, snakeCase(definition.name()), definition.versions(), definition.name() + ".json");
            this.definition = definition;
            this.isOfJar = true;
        }

        /** A built-in definition, which is read later. */
        Source(String release, String typeName, Versions versions, String resource) {
            this.from = release;
            this.typeName = typeName;
            this.messageName = resource.substring(resource.lastIndexOf('/') + 1, resource.length() - ".json".length());
            this.versions = versions;
            this.resource = resource;
        }

        /** A definition from the user. All its versions are checked here, so that mistakes are reported at once. */
        Source(String from, String typeName, MessageDefinition definition) {
            if (definition.versions().highest() == Short.MAX_VALUE) {
                throw new IllegalArgumentException("\"validVersions\" has no end");
            }
            for (int version = definition.versions().lowest(); version <= definition.versions().highest(); version++) {
                RecordSchema.of(definition, version, from);
            }
            this.from = from;
            this.typeName = typeName;
            this.messageName = definition.name();
            this.versions = definition.versions();
            this.resource = "";
            this.definition = definition;
        }

        synchronized Optional<RecordSchema> layout(int version) {
            if (!versions.contains(version)) {
                return Optional.empty();
            }
            if (definition == null) {
                try (InputStream in = resource(resource)) {
                    definition = MessageDefinition.read(in);
                } catch (IOException broken) {
                    throw new UncheckedIOException(broken);
                }
            }
            return Optional.of(RecordSchema.of(definition, version, from));
        }
    }
}
