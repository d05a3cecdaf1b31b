package kraftaudit.audit.output.redact;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Where a line has positions, sizes and checksums of the metadata log. Compared with the copy, these numbers would show how long
 * the removed values were, or allow testing a guess.
 */
record Lengths(List<MatchResult> numbers) {
    private static final Pattern POSITION = Pattern.compile("(?<=relativePositionInSegment=|(?:stored|computed) crc = )[0-9]+");
    private static final Pattern POSITION_OR_SIZE = Pattern.compile("(?=[0-9])(?:" + POSITION
        + "|(?i)(?<=(?:\\bsize|sizeInBytes|snapshotSize|\\bposition)[= (]{1,2})[0-9]+"
        + "|\\b[0-9]+(?= (?:of at least [0-9]+ )?bytes))");

    static Lengths in(String text, String logger) {
        boolean mayHaveSize = text.contains("ize") || text.contains("osition") || text.contains(" bytes");
        if (mayHaveSize && (isOfMetadataLog(text) || isOfMetadataLog(logger))) {
            return new Lengths(POSITION_OR_SIZE.matcher(text).results().toList());
        }
        boolean mayHavePosition = text.contains("InSegment=") || text.contains(" crc = ");
        return new Lengths(mayHavePosition ? POSITION.matcher(text).results().toList() : List.of());
    }

    private static boolean isOfMetadataLog(String text) {
        return text.contains("__cluster_metadata") || text.contains("RaftManager") || text.contains("napshot");
    }

    /** The numbers become 0, so that the line is still understood. */
    String zeroed(String text) {
        StringBuilder changed = new StringBuilder();
        int done = 0;
        for (MatchResult number : numbers) {
            changed.append(text, done, number.start()).append('0');
            done = number.end();
        }
        return done == 0 ? text : changed + text.substring(done);
    }
}
