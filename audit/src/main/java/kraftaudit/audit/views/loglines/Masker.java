package kraftaudit.audit.views.loglines;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureSecrets;
import kraftaudit.reader.text.KnownWords;
import kraftaudit.reader.text.Thrown;
import kraftaudit.replay.textlog.catalogue.Cleaner;
import kraftaudit.replay.textlog.catalogue.HiddenValues;
import kraftaudit.replay.textlog.catalogue.Secret;

/** Masks a log entry for the window: what {@link KnownText} hides, and the secrets of the capture's settings. */
public final class Masker implements KnownText.Hider {
    public static final String MASK = Cleaner.HIDDEN;
    /** It ends an entry of several lines. */
    private static final Pattern LOGGER = Pattern.compile(" \\([\\w.$]++\\)");

    private final KnownWords words;
    private final HiddenValues secrets;

    Masker(KnownWords words, HiddenValues secrets) {
        this.words = words;
        this.secrets = secrets;
    }

    /** @throws IOException if the secrets of a metadata log are unknown, because it can no longer be read */
    static Masker of(CaptureInput input) throws IOException {
        Set<String> names = CaptureNames.besideRecords(input);
        Set<Secret> secrets = CaptureSecrets.inFiles(input.capture());
        KnownWords words = KnownWords.ofKafka();
        names.forEach(words::add);
        CaptureNames.forEachRecord(input, (key, fields) -> {
            CaptureNames.addRecord(key, fields, words);
            secrets.addAll(CaptureSecrets.in(fields));
        });
        return new Masker(words, new HiddenValues(secrets, names));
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

    private String masked(String line, KnownText text) {
        int message = Thrown.startOfMessage(line);
        if (message >= 0) {
            String type = line.substring(0, message);
            return text.code(type) + secrets.inException(text.exception(type, line.substring(message)));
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
        return secrets.inLine(text);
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
