package kraftaudit.reader.capture;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.regex.Pattern;
import kraftaudit.reader.text.Sniffer;

/** Recognises text logs among the files that are not Kafka's own. */
final class TextLogFiles {
    private static final Pattern NO_TEXT = Pattern.compile("(?is)\\._.*|.*\\.(jar|class)");
    /** Documents and programs quote logs, so one line or a stack trace is not enough. */
    private static final Pattern DOCUMENT = Pattern.compile("(?is).*\\.(md|rst|adoc|html?|java|scala|py|sh|ya?ml)");
    private static final Pattern OF_NODE = Pattern.compile("(server|controller)\\.log.*");
    /** In the name of the folder and the archive in which Kafka ships its documentation. */
    private static final String MANUAL = "site-docs";

    private TextLogFiles() {
    }

    /** The file as a text log if its content is one, otherwise unchanged. */
    static CapturedFile recognised(CapturedFile file) {
        boolean candidate = file.kind() == FileKind.FOREIGN || file.kind() == FileKind.ALMOST && file.offset().isEmpty();
        if (!candidate || file.length() == 0 || NO_TEXT.matcher(file.ownName()).matches()) {
            return file;
        }
        boolean isDocument = DOCUMENT.matcher(file.ownName()).matches();
        if (isDocument && file.name().contains(MANUAL)) {
            return file;
        }
        Sniffer.Verdict verdict;
        try (InputStream in = Decompressed.of(Files.newInputStream(file.path()))) {
            if (isDocument) {
                return Sniffer.holdsLog(in) ? file.as(FileKind.TEXT_LOG, "") : file;
            }
            verdict = Sniffer.judge(in);
        } catch (IOException unreadable) {
            verdict = Sniffer.Verdict.UNKNOWN;
        }
        if (verdict == Sniffer.Verdict.SOMETHING_ELSE && file.note().isEmpty()) {
            return file.as(file.kind(), "it looks like documentation, or the log of another program such as Kafka Connect; "
                + "give the server.log of a broker or controller");
        }
        // If only its name can tell, reading it reports what is wrong with it.
        boolean byName = verdict == Sniffer.Verdict.UNKNOWN && OF_NODE.matcher(file.ownName()).matches();
        return verdict == Sniffer.Verdict.TEXT_LOG || byName ? file.as(FileKind.TEXT_LOG, "") : file;
    }
}
