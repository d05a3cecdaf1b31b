package kraftaudit.replay.textlog.lives;

import java.util.Optional;
import kraftaudit.reader.text.Level;
import kraftaudit.replay.textlog.catalogue.Catalogue;

/** What a single log message is, without the lines around it. */
public final class KnownEntries {
    private KnownEntries() {
    }

    public static Optional<Catalogue.Match> match(String message, Level level) {
        return Optional.ofNullable(Catalogue.builtIn().message(message, textStart(message), level.isAtLeast(Level.WARN)));
    }

    public static boolean isKnown(String message, Level level) {
        return match(message, level).isPresent() || RaftMessages.parse(message, textStart(message)).isPresent();
    }

    /** Where the text begins, after a context such as {@code [RaftManager id=1]}. */
    public static int textStart(String message) {
        return Context.text(message, Context.end(message));
    }

    /** The context and what separates it from the text; empty unless it names a node. */
    public static String contextOfNode(String message) {
        return Context.node(message, Context.end(message)) == Context.NO_NODE ? "" : message.substring(0, textStart(message));
    }
}
