package kraftaudit.audit.views.loglines;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.stored.StoredFiles;
import kraftaudit.reader.text.ByteOrderMarks;
import kraftaudit.reader.text.KnownWords;
import kraftaudit.reader.text.Thrown;
import kraftaudit.replay.textlog.catalogue.NameForms;

/** Masks a log entry for the window: what {@link KnownText} hides, and the values that settings files give to passwords. */
public final class Masker implements KnownText.Hider {
    public static final String MASK = "(hidden)";
    /** A key in a file of any syntax, and its value. In a manifest, the key can be the value of another field. */
    private static final Pattern SETTING = Pattern.compile("(?<![^\\s\"'{,;])([^\\s=:,;\"'\\\\]{1,200}+)\\\\?[\"']?+"
        + "(?:[ \\t]{0,8}+(?:=|:(?=[\\s\"']))|,?\\s{1,40}+value[\"']?[ \\t]?[=:])[ \\t]{0,8}+"
        + "(?=\\\\?\"([^\"\\n]+?)\\\\?\"|'([^'\\n]++)'|([^\\n]{1,4000}+))");
    private static final Pattern HAS_SETTINGS = Pattern.compile("(?i).*(?:jaas.*|\\.(?:properties|conf|env))");
    /** It ends an entry of several lines. */
    private static final Pattern LOGGER = Pattern.compile(" \\([\\w.$]++\\)");
    private static final long LARGEST_SETTINGS = 1 << 20;

    private final KnownWords words;
    private final ValueFinder secrets;

    /** @param settings the texts of files with settings, in any syntax */
    Masker(KnownWords words, Collection<String> settings) {
        this.words = words;
        secrets = new ValueFinder(settings.stream().flatMap(text -> secretsIn(text).stream()).toList());
    }

    /** The values that a text with settings gives to passwords and the like, in each way in which they may be meant. */
    public static List<String> secretsIn(String settings) {
        return SETTING.matcher(settings).results()
            .filter(one -> NameForms.isOfSecret(one.group(1)) || one.group(1).startsWith("user_"))
            .filter(one -> !NameForms.endsWith(one.group(1), "jaasconfig"))
            .flatMap(Masker::values)
            .filter(value -> value.length() >= ValueFinder.SHORTEST && !value.startsWith("${") && !value.equals("null")).toList();
    }

    /** @throws IOException if the secrets of a file are unknown, because it can no longer be read */
    static Masker of(CaptureInput input) throws IOException {
        return new Masker(CaptureNames.wordsOf(input), settingsOf(input.capture()).values());
    }

    /** The texts of all files that may have settings, by name. */
    public static Map<String, String> settingsOf(Capture capture) throws IOException {
        Map<String, String> settings = new TreeMap<>();
        for (CapturedFile file : capture.files().stream().filter(Masker::mayHaveSettings).toList()) {
            try (InputStream in = StoredFiles.open(file.path())) {
                settings.put(file.name(), ByteOrderMarks.decode(in.readNBytes((int) LARGEST_SETTINGS)));
            }
        }
        return settings;
    }

    private static boolean mayHaveSettings(CapturedFile file) {
        boolean isNamedSo = file.kind() == FileKind.FOREIGN && HAS_SETTINGS.matcher(file.ownName()).matches()
            && Files.isRegularFile(file.path(), LinkOption.NOFOLLOW_LINKS) && Files.isReadable(file.path());
        return file.kind() == FileKind.SERVER_SETTINGS || isNamedSo;
    }

    /** Without quotes, a value can end with its line or at a space. Backslashes can be escapes. */
    private static Stream<String> values(MatchResult setting) {
        String quoted = setting.group(2) == null ? setting.group(3) : setting.group(2);
        Stream<String> written = quoted != null ? Stream.of(quoted)
            : Stream.of(setting.group(4).strip(), setting.group(4).strip().split("[\\s;\"']", 2)[0]);
        return written.flatMap(value -> Stream.of(value, value.replaceAll("\\\\(.)", "$1")));
    }

    String logger(String name) {
        return new KnownText(words, this).code(name);
    }

    /** The lines of one entry. A hidden value can go on over several, until the stack trace begins. */
    List<String> masked(List<String> lines) {
        KnownText text = new KnownText(words, this);
        List<String> masked = new ArrayList<>();
        for (String line : lines) {
            masked.add(withoutSecrets(masked(line, text)));
        }
        return masked;
    }

    private static String masked(String line, KnownText text) {
        int message = Thrown.startOfMessage(line);
        if (message >= 0) {
            return text.code(line.substring(0, message)) + text.line(line.substring(message));
        }
        if (Thrown.isFrame(line) || LOGGER.matcher(line).matches()) {
            return text.code(line);
        }
        if (KnownText.isOfDump(line)) {
            return text.lineOfDump(line);
        }
        return text.isInValue() ? MASK : text.line(line);
    }

    @Override
    public String withoutSecrets(String text) {
        return secrets.replaceAll(text, secret -> MASK);
    }

    @Override
    public String unknown(String piece) {
        return MASK;
    }

    @Override
    public String value(String key, String value) {
        return MASK;
    }
}
