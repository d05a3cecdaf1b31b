package kraftaudit.reader.deployment;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import kraftaudit.reader.settings.Site;

/**
 * A container as a file describes it.
 *
 * @param image     with its tag; empty if the file does not name it
 * @param script    its own entry point and command; empty if it has those of its image
 * @param mount     what lies where its image looks for server.properties
 * @param hasUnseen whether it gets variables from a Secret or from a file that is not here
 * @param files     the names of the other files that contribute to it
 * @param hosts     the names under which other containers reach it; empty if they are unknown
 */
record Container(String name, String image, Map<String, String> variables, String script, Mount mount, boolean hasUnseen,
    List<String> files, Set<String> hosts, int replicas, Site site) {
    private static final Pattern SETTINGS_FOLDER =
        Pattern.compile("(/mnt/shared/config|(/opt)?/bitnami/kafka/config)/?");
    private static final Pattern SETTINGS_FILE = Pattern.compile(".*/(server|kafka|broker|controller)\\.properties");

    /**
     * A mounted properties file.
     *
     * @param text empty if nothing is mounted, or the file is not here
     */
    record Mount(boolean exists, Optional<String> text) {
        static final Mount NONE = new Mount(false, Optional.empty());
        static final Mount UNSEEN = new Mount(true, Optional.empty());

        static Mount of(Optional<String> text) {
            return new Mount(true, text);
        }
    }

    /** Variables of which nothing says who uses them. */
    static Container ofVariables(String name, Map<String, String> variables, boolean hasUnseen) {
        return new Container(name, "", variables, "", Mount.NONE, hasUnseen, List.of(), Set.of(), 0, Site.UNKNOWN);
    }

    /** Whether an image takes server.properties from a folder that is mounted there. */
    static boolean isSettingsFolder(String target) {
        return SETTINGS_FOLDER.matcher(target).matches();
    }

    static boolean isSettingsFile(String target) {
        return SETTINGS_FILE.matcher(target).matches();
    }
}
