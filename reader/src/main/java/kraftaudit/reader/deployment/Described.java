package kraftaudit.reader.deployment;

import java.util.Map;
import kraftaudit.reader.settings.Launch;

/**
 * A node that a file describes.
 *
 * @param properties the text of its properties file; may be empty
 * @param variables  the settings that its image writes over those
 */
public record Described(String properties, Map<String, String> variables, Launch launch) {
}
