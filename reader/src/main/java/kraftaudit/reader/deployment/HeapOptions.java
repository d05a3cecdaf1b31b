package kraftaudit.reader.deployment;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.reader.settings.Shape;

/** The sizes of the heap that kafka-run-class.sh passes on to Java. */
final class HeapOptions {
    private static final String HEAP = "KAFKA_HEAP_OPTS";
    private static final Pattern SIZE = Pattern.compile("([0-9]{1,12})([kmg]?)");
    private static final Map<String, Integer> BITS_OF_UNIT = Map.of("", 0, "k", 10, "m", 20, "g", 30);
    /** Another spelling, a file of options, or an unknown value. */
    private static final Pattern HIDDEN = Pattern.compile("HeapSize|@|" + Pattern.quote(Shape.UNKNOWN));

    private HeapOptions() {
    }

    /** Whether -Xms is certainly above -Xmx. */
    static boolean isInverted(Map<String, String> variables) {
        boolean mayDiffer = variables.entrySet().stream().filter(one -> one.getKey().matches(".*_(OPTS|OPTIONS|ARGS)"))
            .anyMatch(one -> HIDDEN.matcher(one.getValue()).find()
                || !one.getKey().equals(HEAP) && one.getValue().contains("-Xm"));
        Optional<Double> initial = size(variables.getOrDefault(HEAP, ""), "-Xms");
        Optional<Double> maximum = size(variables.getOrDefault(HEAP, ""), "-Xmx");
        return !mayDiffer && initial.isPresent() && maximum.isPresent() && initial.get() > maximum.get();
    }

    /** The last of an option counts. */
    private static Optional<Double> size(String options, String name) {
        return Stream.of(options.split("\\s+")).filter(option -> option.startsWith(name)).reduce((earlier, later) -> later)
            .map(option -> SIZE.matcher(option.substring(name.length()).toLowerCase(Locale.ROOT))).filter(Matcher::matches)
            .map(size -> Math.scalb(Double.parseDouble(size.group(1)), BITS_OF_UNIT.get(size.group(2))));
    }
}
