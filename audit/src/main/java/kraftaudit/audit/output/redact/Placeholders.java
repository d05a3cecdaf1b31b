package kraftaudit.audit.output.redact;

import java.util.HashMap;
import java.util.Map;
import kraftaudit.audit.output.redact.Removals.Removed;
import kraftaudit.audit.views.loglines.KnownText;
import kraftaudit.reader.text.KnownWords;
import kraftaudit.replay.textlog.catalogue.Secret;

/**
 * What stands for the hidden parts of one text log. Values of settings have the numbers of the whole run. Unknown words are
 * numbered within the file, so that several files can be copied at once.
 */
final class Placeholders implements KnownText.Hider {
    private static final String OF_UNKNOWN = "hidden-";
    /** Further ones all get the number 0. A client can send a new name in each request. */
    private static final int MOST = 100_000;

    final KnownWords words;
    /** The number of the line that is being copied. */
    long line;
    /** Whether text was left out that is not a part of an entry. */
    boolean lacksOtherText;

    private final String file;
    private final OfRun run;
    private final Runnable awaitEarlierFiles;
    private final Map<String, Integer> numbers = new HashMap<>();

    /**
     * What all text logs of a run have in common.
     *
     * @param early        the removed values that have to go before their unknown words do
     * @param inExceptions those that are only hidden in the messages of exceptions
     * @param inLines      those that are hidden in every finished line
     */
    record OfRun(KnownWords words, Removals removals, Replacements early, Replacements inExceptions, Replacements inLines) {
        /** For the first pass, before it is known which values are also names. */
        static OfRun of(KnownWords words, Removals removals) {
            return new OfRun(words, removals, Replacements.of(removals.spellings(), (text, _) -> !words.cover(text)),
                Replacements.NONE, Replacements.NONE);
        }

        OfRun alsoHiding(Map<String, Removed> values) {
            return new OfRun(words, removals, Replacements.of(values, (text, _) -> !words.cover(text)),
                Replacements.of(values, (_, removed) -> removed.secret().reach() == Secret.Reach.EXCEPTIONS),
                Replacements.of(values, (_, removed) -> removed.secret().reach() == Secret.Reach.EVERYWHERE));
        }
    }

    /** @param awaitEarlierFiles is run before a new value gets its number, so that the numbers do not depend on the threads */
    Placeholders(String file, OfRun run, Runnable awaitEarlierFiles) {
        this.file = file;
        this.run = run;
        this.awaitEarlierFiles = awaitEarlierFiles;
        words = run.words().copy();
    }

    @Override
    public String withoutSecrets(String text) {
        return run.early().in(text);
    }

    String inException(String message) {
        return run.inExceptions().in(message);
    }

    @Override
    public String unknown(String piece) {
        if (numbers.size() < MOST) {
            numbers.putIfAbsent(piece, numbers.size() + 1);
        }
        return OF_UNKNOWN + numbers.getOrDefault(piece, 0);
    }

    @Override
    public String value(String key, String value) {
        return run.removals().placeholderOf(value).orElseGet(() -> {
            awaitEarlierFiles.run();
            return run.removals().removeFromLog(key, value, words, file, line);
        });
    }

    @Override
    public void harmless(String value) {
        words.add(value);
    }
}
