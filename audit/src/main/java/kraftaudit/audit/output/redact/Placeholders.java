package kraftaudit.audit.output.redact;

import java.util.HashMap;
import java.util.Map;
import kraftaudit.audit.views.loglines.KnownText;
import kraftaudit.audit.views.loglines.ValueFinder;
import kraftaudit.reader.text.KnownWords;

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
     * @param secrets the placeholder for each spelling of a removed value that has an unknown word
     * @param finder  finds those spellings
     */
    record OfRun(KnownWords words, Removals removals, Map<String, String> secrets, ValueFinder finder) {
        static OfRun of(KnownWords words, Removals removals) {
            Map<String, String> secrets = new HashMap<>();
            removals.spellings().forEach((value, removed) -> secrets.put(value, removed.placeholder()));
            secrets.keySet().removeIf(words::cover);
            return new OfRun(words, removals, secrets, new ValueFinder(secrets.keySet()));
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
        return run.finder().replaceAll(text, run.secrets()::get);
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
            return run.removals().removeFromLog(key, value, words, file + ":" + line);
        });
    }

    @Override
    public void harmless(String value) {
        words.add(value);
    }
}
