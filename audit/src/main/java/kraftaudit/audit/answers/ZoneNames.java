package kraftaudit.audit.answers;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the name of a time zone as people type it. */
public final class ZoneNames {
    private static final Pattern OFFSET = Pattern.compile("(?:UTC|GMT)? ?([+-])([0-9]{1,2}?)(?::?([0-9]{2}))?");
    /** Hours ahead of UTC. Abbreviations with several common meanings, such as CST, IST and BST, are left out. */
    private static final Map<String, Integer> ABBREVIATIONS = Map.ofEntries(Map.entry("Z", 0), Map.entry("UTC", 0),
        Map.entry("GMT", 0), Map.entry("WET", 0), Map.entry("WEST", 1), Map.entry("CET", 1), Map.entry("CEST", 2),
        Map.entry("EET", 2), Map.entry("EEST", 3), Map.entry("MSK", 3), Map.entry("SGT", 8), Map.entry("HKT", 8),
        Map.entry("JST", 9), Map.entry("KST", 9), Map.entry("AEST", 10), Map.entry("AEDT", 11), Map.entry("NZST", 12),
        Map.entry("NZDT", 13), Map.entry("EDT", -4), Map.entry("EST", -5), Map.entry("CDT", -5), Map.entry("MDT", -6),
        Map.entry("MST", -7), Map.entry("PDT", -7), Map.entry("PST", -8));

    private ZoneNames() {
    }

    /**
     * Reads a region, an offset, an abbreviation or {@code local}, in any letter case.
     *
     * @throws IllegalArgumentException saying what was expected
     */
    public static ZoneId parse(String text) {
        String name = text.strip().toUpperCase(Locale.ROOT);
        Matcher offset = OFFSET.matcher(name);
        if (offset.matches()) {
            int minutes = offset.group(3) == null ? 0 : Integer.parseInt(offset.group(3));
            int seconds = (Integer.parseInt(offset.group(2)) * 60 + minutes) * 60;
            if (minutes < 60 && seconds <= ZoneOffset.MAX.getTotalSeconds()) {
                return ZoneOffset.ofTotalSeconds(offset.group(1).equals("-") ? -seconds : seconds);
            }
        }
        if (ABBREVIATIONS.containsKey(name)) {
            return ZoneOffset.ofHours(ABBREVIATIONS.get(name));
        }
        return name.equals("LOCAL") ? ZoneId.systemDefault() : ZoneId.getAvailableZoneIds().stream()
            .filter(name::equalsIgnoreCase).findFirst().map(ZoneId::of)
            .orElseThrow(() -> new IllegalArgumentException("the zone '"
                + text + "' is unknown or has several meanings; expected one such as Europe/Berlin, +01:00 or UTC"));
    }
}
