package kraftaudit.replay.account.facts;

import java.util.Optional;
import kraftaudit.replay.textlog.LogLine;

/**
 * How a fact is known.
 *
 * @param rule present exactly if the fact is inferred
 */
public record Evidence(Source source, Optional<Inference> rule) {
    public enum Basis {
        /** A record of the metadata log says so. */
        PROVEN,
        /** A line of a text log says so. */
        LOGGED,
        /** It follows by a named rule. */
        INFERRED
    }

    /** Where to look. */
    public sealed interface Source {
    }

    /** A record of the metadata log. */
    public record Offset(long offset) implements Source {
    }

    public record Line(LogLine line) implements Source {
    }

    /** The log directories of a node, with the notes of {@code collect}. */
    public record Copy(int node) implements Source {
    }

    public static Evidence proven(long offset) {
        return new Evidence(new Offset(offset), Optional.empty());
    }

    public static Evidence logged(LogLine line) {
        return new Evidence(new Line(line), Optional.empty());
    }

    public static Evidence ofCopy(int node, Inference rule) {
        return new Evidence(new Copy(node), Optional.of(rule));
    }

    /** For what follows from the same source by a rule. */
    public Evidence by(Inference inference) {
        return new Evidence(source, Optional.of(inference));
    }

    public Basis basis() {
        if (rule.isPresent()) {
            return Basis.INFERRED;
        }
        return source instanceof Offset ? Basis.PROVEN : Basis.LOGGED;
    }
}
