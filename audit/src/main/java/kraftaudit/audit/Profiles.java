package kraftaudit.audit;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.text.JsonTrees;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.quorum.clusterid.ClusterIdRequirement;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Profiles of KIP-1262: the built-in ones, and those in the user's files. */
public final class Profiles {
    private static final int LONGEST = 1 << 20;
    private static final Set<String> KEYS = Set.of("name", "apiKey", "firstLevel", "schema", "provisional");
    private static final Pattern NUMBERS = Pattern.compile("key=([0-9]{1,4}),level=([1-9][0-9]{0,3})");
    private static final String AS_FOUND = "-as-found";
    private static final List<Profile> BUILT_IN = List.of(resource("kip-1262"), resource("kip-1262-draft"));

    private Profiles() {
    }

    /** A profile that cannot be used. The message is one line that says why. */
    public static final class BadProfile extends Exception {
        private static final long serialVersionUID = 1L;

        BadProfile(String line) {
            super(line);
        }
    }

    /** The built-in profiles; the first one is the default. */
    public static List<Profile> builtIn() {
        return BUILT_IN;
    }

    /**
     * The profile for the value of an option.
     *
     * @param nameOrFile name of a built-in profile, {@code none}, numbers such as {@code key=29,level=31}, or path of a JSON file
     */
    public static Profile find(String nameOrFile) throws BadProfile {
        for (Profile profile : BUILT_IN) {
            if (profile.name().equalsIgnoreCase(nameOrFile)) {
                return profile.byChoice();
            }
        }
        if (nameOrFile.equalsIgnoreCase("none")) {
            return none();
        }
        Matcher numbers = NUMBERS.matcher(nameOrFile);
        if (numbers.matches()) {
            return numbered(nameOrFile, Integer.parseInt(numbers.group(1)), Integer.parseInt(numbers.group(2))).byChoice();
        }
        Path file;
        try {
            file = Path.of(nameOrFile);
        } catch (java.nio.file.InvalidPathException e) {
            throw new BadProfile("no profile " + nameOrFile);
        }
        if (!Files.isRegularFile(file)) {
            throw new BadProfile("no profile or file " + nameOrFile + "; the built-in profiles are "
                + String.join(", ", BUILT_IN.stream().map(Profile::name).toList()));
        }
        if (file.toFile().length() > LONGEST) {
            throw new BadProfile(nameOrFile + ": more than " + LONGEST + " bytes, the limit for a profile");
        }
        try (JsonParser parser = JsonTrees.parserWithComments(new ByteArrayInputStream(Files.readAllBytes(file)))) {
            return parse(nameOrFile, document(parser)).byChoice();
        } catch (JacksonException e) {
            throw new BadProfile(nameOrFile + ": invalid JSON, " + e.getOriginalMessage()
                + (e.getLocation() == null ? "" : " at line " + e.getLocation().getLineNr()));
        } catch (IOException e) {
            throw new BadProfile(nameOrFile + ": could not be read");
        }
    }

    /** The value of {@code --profile} that checks against exactly the numbers of a profile. */
    public static String numbers(Profile profile) {
        return "key=" + profile.apiKey() + ",level=" + profile.firstLevel();
    }

    /**
     * Whether only a guess says that a level requires the record: the user gave no profile, and no file of the cluster has such a
     * record, not even one that was aborted or lost. Then a missing record leaves the check undecided.
     */
    public static boolean isGuess(Profile profile, CaptureHistory cluster) {
        return ClusterIdRequirement.of(profile, cluster).guessed();
    }

    public static Profile asFound(Profile assumed, int apiKey, int firstLevel) {
        return new Profile(assumed.name() + AS_FOUND, apiKey, withKey(assumed, apiKey).schema(), firstLevel, true, false,
            Optional.of(assumed), assumed.jars());
    }

    public static Profile withKey(Profile assumed, int apiKey) {
        ObjectNode schema = assumed.schema().asObject().deepCopy();
        return apiKey == assumed.apiKey() ? assumed
            : new Profile(assumed.name(), apiKey, schema.put("apiKey", apiKey), assumed.firstLevel(), true);
    }

    private static Profile numbered(String name, int apiKey, int firstLevel) {
        ObjectNode schema = BUILT_IN.get(0).schema().asObject().deepCopy();
        return new Profile(name, apiKey, schema.put("apiKey", apiKey), firstLevel, false);
    }

    private static Profile resource(String name) {
        try (InputStream in = Profiles.class.getResourceAsStream("profiles/" + name + ".json"); JsonParser parser =
            JsonTrees.parserWithComments(in)) {
            return parse(name, document(parser));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (BadProfile e) {
            throw new IllegalStateException(e);
        }
    }

    /** The only value in a document; a missing node if the document is empty. */
    private static JsonNode document(JsonParser parser) {
        JsonNode document = JsonTrees.next(parser);
        if (parser.nextToken() != null) {
            throw new StreamReadException(parser, "more text after the end of the document", parser.currentTokenLocation());
        }
        return document;
    }

    private static Profile parse(String source, JsonNode json) throws BadProfile {
        if (!json.isObject()) {
            throw new BadProfile(source + ": expected a JSON object");
        }
        for (Iterator<String> names = json.propertyNames().iterator(); names.hasNext();) {
            String name = names.next();
            if (!KEYS.contains(name)) {
                throw new BadProfile(source + ": unknown key " + name
                    + "; the known keys are name, apiKey, firstLevel, schema, provisional");
            }
        }
        JsonNode name = json.path("name");
        if (!name.isString() || name.asString("").isBlank()) {
            throw new BadProfile(source + ": name: expected a string");
        }
        JsonNode schema = json.path("schema");
        int apiKey = number(source, json, "apiKey", 0);
        checkSchema(source, schema, apiKey);
        if (json.has("provisional") && !json.get("provisional").isBoolean()) {
            throw new BadProfile(source + ": provisional: expected true or false");
        }
        return new Profile(name.asString(""), apiKey, schema, number(source, json, "firstLevel", 1),
            json.path("provisional").asBoolean(false));
    }

    private static void checkSchema(String source, JsonNode schema, int apiKey) throws BadProfile {
        if (!schema.isObject() || !schema.path("fields").isArray()) {
            throw new BadProfile(source + ": schema: expected a message definition with fields");
        }
        boolean hasId = false;
        for (JsonNode field : schema.get("fields")) {
            hasId |= field.path("name").asString("").equals("ClusterId") && field.path("type").asString("").equals("string");
        }
        if (!hasId) {
            throw new BadProfile(source + ": schema: expected a field ClusterId of type string");
        }
        if (schema.has("apiKey") && schema.get("apiKey").asInt(-1) != apiKey) {
            throw new BadProfile(source + ": schema: apiKey " + schema.get("apiKey").asString("") + " is not the profile's "
                + apiKey);
        }
    }

    private static int number(String source, JsonNode json, String key, int least) throws BadProfile {
        JsonNode value = json.path(key);
        if (!value.isInt() || value.asInt(0) < least || value.asInt(0) > Short.MAX_VALUE) {
            throw new BadProfile(source + ": " + key + ": expected a whole number from " + least + " to " + Short.MAX_VALUE);
        }
        return value.asInt(0);
    }

    /** States that this Kafka does not implement KIP-1262. */
    public static Profile none() {
        return numbered("none", BUILT_IN.get(0).apiKey(), ClusterIdRequirement.NO_LEVEL).byChoice();
    }
}
