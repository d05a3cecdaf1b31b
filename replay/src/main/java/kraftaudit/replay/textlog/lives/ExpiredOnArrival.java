package kraftaudit.replay.textlog.lives;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Kafka logs it as routine when retention deletes a segment whose messages were too old from the start. */
final class ExpiredOnArrival {

    private static final Pattern DELETION = Pattern.compile("\\[UnifiedLog partition=([^,]{1,300}), [^\\]]*+\\] Deleting segment "
        + "LogSegment\\(baseOffset=[0-9]+, size=[1-9][0-9]*, lastModifiedTime=([0-9]{1,18}), largestRecordTimestamp="
        + "(?:Some\\()?([0-9]{1,18})\\)+ due to (?:log )?retention time ([0-9]{1,18})ms");
    /** With a short retention, a replica that catches up or a roll of the segment writes to it this much too late. */
    private static final long MARGIN_MS = Duration.ofHours(1).toMillis();
    private static final String DELETING = "Deleting segment LogSegment(";
    static final List<String> OPENINGS = List.of(DELETING);

    private ExpiredOnArrival() {
    }

    /**
     * Returns what an entry shows, in the words under which the catalogue lists it.
     *
     * @param from where its text begins, after the context
     */
    static Optional<String> of(String entry, int from) {
        if (!entry.startsWith(DELETING, from)) {
            return Optional.empty();
        }
        Matcher deletion = DELETION.matcher(entry);
        if (!deletion.lookingAt()) {
            return Optional.empty();
        }
        long ageWhenWritten = Long.parseLong(deletion.group(2)) - Long.parseLong(deletion.group(3));
        return ageWhenWritten > Long.parseLong(deletion.group(4)) + MARGIN_MS
            ? Optional.of("Deleted messages of " + deletion.group(1) + " that had expired on arrival") : Optional.empty();
    }
}
