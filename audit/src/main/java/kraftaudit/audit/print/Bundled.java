package kraftaudit.audit.print;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The text files that are packed with the program. */
public final class Bundled {
    private Bundled() {
    }

    /** @param name relative to the package of the class */
    public static String text(Class<?> owner, String name) {
        return find(owner, name).orElseThrow();
    }

    /** Lines end in a line feed, however the sources were checked out. */
    public static Optional<String> find(Class<?> owner, String name) {
        try (InputStream in = owner.getResourceAsStream(name)) {
            return in == null ? Optional.empty()
                : Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n"));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
