package kraftaudit.reader.capture;

import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Pattern;
import kraftaudit.reader.text.Sniffer;

/** Recognises text logs among the files that are not Kafka's own. */
final class TextLogFiles {
    /** Documents and programs quote logs. */
    private static final Pattern NO_LOG =
        Pattern.compile("(?is)\\._.*|.*\\.(md|rst|adoc|java|scala|py|sh|jar|class|ya?ml)");
    private static final Pattern WEB_PAGE = Pattern.compile("(?is).*\\.html?");

    private TextLogFiles() {
    }

    /** The file as a text log if its content is one, otherwise unchanged. */
    static CapturedFile recognised(CapturedFile file, Unpacker unpacker) {
        boolean candidate = file.kind() == FileKind.FOREIGN || file.kind() == FileKind.ALMOST && file.offset().isEmpty();
        if (!candidate || file.length() == 0 || NO_LOG.matcher(file.ownName()).matches()) {
            return file;
        }
        Sniffer.Verdict verdict;
        try (InputStream in = unpacker.read(file.path())) {
            if (WEB_PAGE.matcher(file.ownName()).matches()) {
                return Sniffer.isExportedPage(in) ? file.as(FileKind.TEXT_LOG, "") : file;
            }
            verdict = Sniffer.judge(in);
        } catch (IOException unreadable) {
            verdict = Sniffer.Verdict.UNKNOWN;
        }
        // If only its name can tell, reading it reports what is wrong with it.
        boolean byName = verdict == Sniffer.Verdict.UNKNOWN && file.ownName().matches("(server|controller)\\.log.*");
        return verdict == Sniffer.Verdict.TEXT_LOG || byName ? file.as(FileKind.TEXT_LOG, "") : file;
    }
}
