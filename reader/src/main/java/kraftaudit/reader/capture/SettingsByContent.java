package kraftaudit.reader.capture;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Pattern;
import kraftaudit.reader.stored.RedactionMarks;
import kraftaudit.reader.stored.StoredFiles;
import kraftaudit.reader.text.ByteOrderMarks;
import kraftaudit.reader.text.Phrases;

/** Recognises files with settings that are not named like them, such as Compose files and manifests. */
final class SettingsByContent {
    private static final String STRUCTURED = "recognised by its content";
    static final String LOOKALIKE = "not named like the settings of a node, and not used";

    private static final int LONGEST = 4 << 20;
    private static final int BEGINNING = 1 << 16;
    private static final Pattern YAML_OR_JSON = Pattern.compile("(?is).*\\.(ya?ml|json)");
    private static final Pattern DOCUMENT = Pattern.compile("(?is)\\._.*|.*\\.(html?|md|rst|adoc|java|scala|py|jar|class)");
    private static final Phrases IN_STRUCTURE = new Phrases(Map.of("kafka-server-start", "", "process.roles", " *+=",
        "KAFKA_", "(CFG_)?(PROCESS_ROLES|NODE_ID|(ADVERTISED_)?LISTENERS)\\b",
        "services:", "(?ms)(?<=^services:).{0,4000}?KAFKA_", "data:", "(?ms)(?<=^data:).{0,4000}?KAFKA_",
        "image", "\"?: *+\\S{0,200}kafka", "kind:", " *+[\"']?(Kafka(NodePool)?|KRaftController)\\b"));
    private static final Pattern IN_TEXT =
        Pattern.compile("(?m)^[ \\t]*+process\\.roles[ \\t]*+[=:]|KAFKA_(CFG_)?PROCESS_ROLES *+[=:]");
    private static final Pattern OF_PROJECT = Pattern.compile("(?s).*compose.*\\.ya?ml|kustomization\\.ya?ml");
    private static final Pattern COMPRESSED = Pattern.compile("(?is).*\\.(ya?ml|properties|env)\\.(gz|zst|xz|bz2)");
    private static final Phrases DESCRIBED_QUORUM =
        new Phrases(Map.of("MaxFollowerLagTimeMs:", "", "LogEndOffset", "\\s++Lag\\s++LastFetchTimestamp"));
    private static final Pattern OF_CHART = Pattern.compile("(?i)kafka|kraft");

    private SettingsByContent() {
    }

    /** Where there is no log directory, settings in an archive or under a longer name cannot be taken for those of a copy. */
    static CapturedFile withoutDirectories(CapturedFile file) {
        boolean isInArchive = file.kind() == FileKind.FOREIGN && file.note().equals(FolderWalk.OUTSIDE_DIRECTORIES)
            && FileNames.isSettings(file.ownName());
        boolean hasLongerName = file.onlyLooksLikeSettings() && file.name().endsWith(".properties");
        return isInArchive || hasLongerName ? file.as(FileKind.SERVER_SETTINGS, STRUCTURED) : file;
    }

    /**
     * The file as settings if it has some, otherwise unchanged.
     *
     * @param isGiven whether it is a PATH. Any other file of an unknown name may be a backup, and is only named
     */
    static CapturedFile recognised(CapturedFile file, boolean isGiven) {
        String name = file.ownName();
        if (file.kind() == FileKind.FOREIGN && file.length() == 0 && isGiven) {
            return file.as(FileKind.FOREIGN, "the file is empty");
        }
        if (file.kind() != FileKind.FOREIGN || file.length() == 0 || DOCUMENT.matcher(name).matches()
            || FileNames.isArchive(name)) {
            return file;
        }
        boolean isStructured = YAML_OR_JSON.matcher(name).matches();
        boolean isTooLong = isStructured && file.length() > LONGEST && (isGiven || !name.endsWith("json"));
        if (isTooLong || COMPRESSED.matcher(name).matches() || OF_PROJECT.matcher(name).matches()) {
            return file.as(FileKind.SERVER_SETTINGS, STRUCTURED);
        }
        String text;
        try (InputStream in = StoredFiles.open(file.path())) {
            byte[] bytes = in.readNBytes(isStructured ? LONGEST : BEGINNING);
            text = ByteOrderMarks.of(bytes).isPresent() ? ByteOrderMarks.decode(bytes)
                : new String(bytes, StandardCharsets.ISO_8859_1);
        } catch (IOException unreadable) {
            return file;
        }
        boolean isValues = name.contains("values") && OF_CHART.matcher(text).find();
        if (isStructured && (isValues || IN_STRUCTURE.areIn(text)) || text.startsWith(RedactionMarks.SETTINGS)) {
            return file.as(FileKind.SERVER_SETTINGS, STRUCTURED);
        }
        if (!isStructured && (text.contains("process.roles") || text.contains("_ROLES")) && IN_TEXT.matcher(text).find()) {
            return file.as(FileKind.SERVER_SETTINGS, isGiven ? STRUCTURED : LOOKALIKE);
        }
        if (!isStructured && DESCRIBED_QUORUM.areIn(text)) {
            return file.as(FileKind.FOREIGN, "it is the output of kafka-metadata-quorum.sh describe, which shows the last "
                + "written voters rather than the committed ones; copy meta.properties and __cluster_metadata-0 from each "
                + "controller, for example with `kraft-audit collect`");
        }
        return file;
    }
}
