package kraftaudit.audit.facts;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A few sentences of a verdict, which each view puts into its own words. */
public record Passage(List<Advice> sentences) {
    public Passage {
        sentences = List.copyOf(sentences);
    }

    /** An empty text gives no sentence. */
    public static Passage of(String text) {
        return new Passage(text.isEmpty() ? List.of() : List.of(new Advice.Plain(text)));
    }

    public static Passage of(Advice sentence) {
        return new Passage(List.of(sentence));
    }

    public Passage then(Passage more) {
        return new Passage(Stream.concat(sentences.stream(), more.sentences.stream()).toList());
    }

    public Passage then(String text) {
        return then(of(text));
    }

    public Passage then(Advice sentence) {
        return then(of(sentence));
    }

    /** For the command line, the reports and the library. */
    public String text() {
        return text(CommandLineAdvice::words);
    }

    public String text(Function<Advice, String> words) {
        return sentences.stream().map(words).collect(Collectors.joining(" "));
    }
}
