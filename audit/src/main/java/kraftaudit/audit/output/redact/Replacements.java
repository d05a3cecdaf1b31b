package kraftaudit.audit.output.redact;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiPredicate;
import kraftaudit.audit.output.redact.Removals.Removed;
import kraftaudit.replay.textlog.catalogue.ValueFinder;

/** Puts placeholders in place of some removed values. */
record Replacements(Map<String, Removed> bySpelling, ValueFinder finder) {
    static final Replacements NONE = of(Map.of(), (_, _) -> true);

    static Replacements of(Map<String, Removed> spellings, BiPredicate<String, Removed> isWanted) {
        Map<String, Removed> wanted = new HashMap<>(spellings);
        wanted.entrySet().removeIf(one -> !isWanted.test(one.getKey(), one.getValue()));
        return new Replacements(wanted, new ValueFinder(wanted.keySet()));
    }

    String in(String text) {
        if (bySpelling.isEmpty()) {
            return text;
        }
        String bytes = Removals.asBytes(text);
        String replaced = finder.replaceAll(bytes, spelling -> bySpelling.get(spelling).placeholder());
        return replaced.equals(bytes) ? text : new String(replaced.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }
}
