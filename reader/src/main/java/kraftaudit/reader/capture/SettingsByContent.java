package kraftaudit.reader.capture;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.regex.Pattern;

/** Recognises files with settings that are not named like them, such as Compose files and manifests. */
final class SettingsByContent {
    private static final String STRUCTURED = "recognised by its content";
    static final String LOOKALIKE = "not named like the settings of a node, and not used";

    private static final int LONGEST = 4 << 20;
    private static final int BEGINNING = 1 << 16;
    private static final Pattern YAML_OR_JSON = Pattern.compile("(?is).*\\.(ya?ml|json)");
    private static final Pattern DOCUMENT = Pattern.compile("(?is)\\._.*|.*\\.(html?|md|rst|adoc|java|scala|py|jar|class)");
    private static final Pattern IN_STRUCTURE = Pattern.compile("KAFKA_(CFG_)?(PROCESS_ROLES|NODE_ID|(ADVERTISED_)?LISTENERS)\\b"
        + "|process\\.roles *+=|image\"?: *+\\S{0,200}kafka|kind: *+[\"']?Kafka(NodePool)?\\b");
    private static final Pattern IN_TEXT =
        Pattern.compile("(?m)^[ \\t]*+process\\.roles[ \\t]*+[=:]|KAFKA_(CFG_)?PROCESS_ROLES *+[=:]");
    private static final Pattern OF_CHART = Pattern.compile("(?i)kafka|kraft");

    private SettingsByContent() {
    }

    /**
     * The file as settings if it has some, otherwise unchanged.
     *
     * @param isGiven whether it is a PATH. Any other file of an unknown name may be a backup, and is only named
     */
    static CapturedFile recognised(CapturedFile file, boolean isGiven) {
        String name = file.ownName();
        if (file.kind() != FileKind.FOREIGN || file.length() == 0 || DOCUMENT.matcher(name).matches()
            || FileNames.isArchive(name)) {
            return file;
        }
        boolean isStructured = YAML_OR_JSON.matcher(name).matches();
        String text;
        try (InputStream in = Files.newInputStream(file.path())) {
            byte[] bytes = in.readNBytes(isStructured ? LONGEST : BEGINNING);
            text = ByteOrderMark.of(bytes).isPresent() ? ByteOrderMark.decode(bytes)
                : new String(bytes, StandardCharsets.ISO_8859_1);
        } catch (IOException unreadable) {
            return name.contains("compose") && isStructured ? file.as(FileKind.SERVER_SETTINGS, STRUCTURED) : file;
        }
        boolean isValues = name.contains("values") && OF_CHART.matcher(text).find();
        if (isStructured && (isValues || IN_STRUCTURE.matcher(text).find())) {
            return file.as(FileKind.SERVER_SETTINGS, STRUCTURED);
        }
        if (!isStructured && IN_TEXT.matcher(text).find()) {
            return file.as(FileKind.SERVER_SETTINGS, isGiven ? STRUCTURED : LOOKALIKE);
        }
        return file;
    }
}
