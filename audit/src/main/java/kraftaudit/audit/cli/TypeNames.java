package kraftaudit.audit.cli;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.print.Suggestions;
import kraftaudit.audit.views.dump.RowType;
import kraftaudit.reader.record.Schemas;

/** Names of record types as people write them: PARTITION_CHANGE_RECORD, PartitionChangeRecord, partition-change, 5. */
final class TypeNames {
    private static final int MOST_SUGGESTIONS = 3;

    private TypeNames() {
    }

    /** The keys of the record types with these names. */
    static Set<Integer> keys(List<String> names, Schemas schemas) throws WrongUsage {
        Map<String, Integer> known = new HashMap<>();
        schemas.typeNames().forEach((key, name) -> known.put(plain(name), key));
        Stream.of(RowType.values()).forEach(row -> known.put(row.name(), row.key()));
        Set<Integer> keys = new HashSet<>();
        for (String name : names) {
            if (name.matches("[0-9]{1,5}")) {
                keys.add(Integer.valueOf(name));
            } else if (known.containsKey(plain(name))) {
                keys.add(known.get(plain(name)));
            } else {
                throw new WrongUsage("--type: no record type " + name + suggestion(plain(name), schemas));
            }
        }
        return keys;
    }

    private static String plain(String name) {
        String letters = name.strip().toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "");
        return letters.length() > 6 && letters.endsWith("RECORD") ? letters.substring(0, letters.length() - 6)
            : letters.endsWith("MESSAGE") ? letters.substring(0, letters.length() - 7) : letters;
    }

    private static String suggestion(String wanted, Schemas schemas) {
        List<String> near = new ArrayList<>();
        schemas.typeNames().values().stream()
            .sorted(Comparator.comparingInt((String name) -> Suggestions.distance(wanted, plain(name)))
                .thenComparing(name -> name))
            .filter(name -> Suggestions.distance(wanted, plain(name)) <= Math.max(2, wanted.length() / 3)
                || wanted.length() > 2 && plain(name).contains(wanted))
            .limit(MOST_SUGGESTIONS).forEach(near::add);
        return near.isEmpty() ? "" : "; did you mean " + String.join(" or ", near) + "?";
    }
}
