package kraftaudit.reader.identity;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Optional;

/**
 * A directory id: 16 bytes, printed as Kafka does as 22 characters of URL-safe base64. In records the zero id means "none",
 * so compare voters with {@code Voter.sameVoter}, not by their ids.
 */
public record DirectoryId(long mostSignificant, long leastSignificant) implements Comparable<DirectoryId> {
    public static final DirectoryId ZERO = new DirectoryId(0, 0);

    /** Whether this is the zero id. */
    public boolean isZero() {
        return mostSignificant == 0 && leastSignificant == 0;
    }

    /**
     * Whether Kafka reserves this id: the most significant half is 0, and the least significant half is below 100 as a signed
     * number (Kafka's {@code DirectoryId.reserved}).
     */
    public boolean isReserved() {
        return mostSignificant == 0 && leastSignificant < 100;
    }

    /** The id that Kafka would read from this text; empty if Kafka's {@code Uuid.fromString} refuses it. */
    public static Optional<DirectoryId> parse(String text) {
        if (text.length() > 24) {
            return Optional.empty();
        }
        try {
            byte[] bytes = Base64.getUrlDecoder().decode(text);
            if (bytes.length != 16) {
                return Optional.empty();
            }
            ByteBuffer buffer = ByteBuffer.wrap(bytes);
            return Optional.of(new DirectoryId(buffer.getLong(), buffer.getLong()));
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    @Override
    public int compareTo(DirectoryId other) {
        int most = Long.compare(mostSignificant, other.mostSignificant);
        return most != 0 ? most : Long.compare(leastSignificant, other.leastSignificant);
    }

    /** The 22 characters that Kafka prints. */
    @Override
    public String toString() {
        byte[] bytes = ByteBuffer.allocate(16).putLong(mostSignificant).putLong(leastSignificant).array();
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
