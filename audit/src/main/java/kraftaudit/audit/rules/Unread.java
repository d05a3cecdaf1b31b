package kraftaudit.audit.rules;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.print.English;
import kraftaudit.replay.CaptureHistory;

/** Names the files that could not be read. Every report begins with them, since its answers had to do without them. */
public final class Unread {
    private static final int MOST_NAMED = 8;
    /** What a finding of F14 is about if a log lacks its last records. */
    public static final String LOG_END = "end of the log";

    private Unread() {
    }

    /** One sentence; empty if everything that the answers need was read. */
    public static Optional<String> sentence(List<Finding> findings) {
        List<Finding> unread = findings.stream().filter(Unread::isOne).toList();
        if (unread.isEmpty()) {
            return Optional.empty();
        }
        // What belongs to no copy may be a whole copy, so each is named. Of the files of known copies, the first is enough.
        List<Finding> named = Stream.concat(unread.stream().filter(found -> found.where().copy().isEmpty()).limit(MOST_NAMED),
            unread.stream().filter(found -> !found.where().copy().isEmpty()).limit(1)).toList();
        Map<String, String> byReason = named.stream().collect(Collectors.groupingBy(
            Finding::found, LinkedHashMap::new,
            Collectors.mapping(found -> found.where().place().map(place -> place.file()).orElse(found.subject()),
                Collectors.joining(", "))));
        int more = unread.size() - named.size();
        return Optional.of(byReason.entrySet().stream().map(reason -> reason.getValue() + " (" + reason.getKey() + ")")
            .collect(Collectors.joining(", ", "Not read: ", more == 0 ? "." : " and " + English.count(more, "more file") + ".")));
    }

    /** Whether a finding says that a log lacks its last records. */
    public static boolean isLogEnd(Finding finding, CaptureHistory history) {
        OptionalLong from = finding.where().offset();
        return finding.is(RuleId.F14) && from.isPresent() && history.copy(finding.where().copy())
            .filter(copy -> from.getAsLong() >= copy.held().endOffset()).isPresent();
    }

    /** Whether a finding is about a file that the answers need. */
    static boolean isOne(Finding finding) {
        return finding.is(RuleId.F01) && finding.severity() != Severity.NOTE;
    }
}
