package kraftaudit.reader.deployment;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import kraftaudit.reader.settings.Site;

/**
 * A container as a file describes it.
 *
 * @param image  with its tag; empty if the file does not name it
 * @param script its own entry point and command; empty if it has those of its image
 * @param hosts  the names under which other containers reach it; empty if they are unknown
 */
record Container(String name, String image, Map<String, String> variables, String script, List<Mount> mounts, Set<String> hosts,
    int replicas, Site site, Origin origin) {
    private static final Pattern SETTINGS_FOLDER = Pattern.compile("(/mnt/shared/config|(/opt)?/bitnami/kafka/config)/?");
    private static final Pattern SETTINGS_FILE = Pattern.compile(".*/(server|kafka|broker|controller)\\.properties");

    /** @param files the text of a file in it, or with an empty name its own; empty if that is not here */
    record Mount(String target, Function<String, Optional<InputFiles.Text>> files) {
        /** Whether some image takes its settings from there. */
        boolean mayHoldSettings() {
            return SETTINGS_FOLDER.matcher(target).matches() || SETTINGS_FILE.matcher(target).matches();
        }

        Optional<InputFiles.Text> settings() {
            return files.apply(target.endsWith(".properties") ? "" : "server.properties");
        }

        /** Whether it holds a path, or lies in it. */
        boolean overlaps(String path) {
            return (path + "/").startsWith(target.replaceFirst("/?$", "/")) || target.startsWith(path + "/");
        }
    }

    /**
     * What its description rests on.
     *
     * @param files     the names of the other files that give it variables
     * @param gaps      what was not read or not understood, as noun phrases
     * @param hasUnseen whether it can have further variables
     * @param unset     for each variable, those that Compose was taken not to have for it. The empty name stands for the rest
     */
    record Origin(List<String> files, List<String> gaps, boolean hasUnseen, Map<String, Set<String>> unset) {
        static final Origin PLAIN = new Origin(List.of(), List.of(), false, Map.of());
    }

    /** Variables of which nothing says who uses them. */
    static Container ofVariables(String name, Map<String, String> variables, Origin origin) {
        return new Container(name, "", variables, "", List.of(), Set.of(), 0, Site.UNKNOWN, origin);
    }

    boolean isNode() {
        return StartScript.isNode(image, variables, script, mounts);
    }

    /** A name or a path for a sentence. */
    static String shown(String name) {
        return name.matches("[\\w./:-]{1,120}") ? name : "(not shown)";
    }
}
