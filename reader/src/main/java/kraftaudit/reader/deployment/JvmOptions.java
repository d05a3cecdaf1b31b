package kraftaudit.reader.deployment;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.reader.settings.Jvm;
import kraftaudit.reader.settings.Shape;

/** What an image's launch script and kafka-run-class.sh pass on to Java. */
final class JvmOptions {
    private static final String HEAP = "KAFKA_HEAP_OPTS";
    private static final Pattern SIZE = Pattern.compile("([0-9]{1,12})([kmg]?)");
    private static final Map<String, Integer> BITS_OF_UNIT = Map.of("", 0, "k", 10, "m", 20, "g", 30);
    private static final Pattern OTHER_HEAP = Pattern.compile("-Xm[sx]|HeapSize");
    private static final Pattern OTHER_JMX = Pattern.compile("jmxremote\\.(host|port)=");

    private JvmOptions() {
    }

    /** @param reference the image as the file names it */
    static Jvm of(String reference, Map<String, String> variables) {
        if (reference.contains("kafka-native")) {
            return Jvm.UNKNOWN;
        }
        return new Jvm(isHeapInverted(variables), jmxPort(variables));
    }

    private static boolean isHeapInverted(Map<String, String> variables) {
        String options = variables.getOrDefault(HEAP, "");
        if (hidesOptions(options) || options.contains("HeapSize") || maySet(variables, OTHER_HEAP)) {
            return false;
        }
        Optional<Double> initial = size(options, "-Xms");
        Optional<Double> maximum = size(options, "-Xmx");
        return initial.isPresent() && maximum.isPresent() && initial.get() > maximum.get();
    }

    /** The last of an option counts. */
    private static Optional<Double> size(String options, String name) {
        return Stream.of(options.split("\\s+")).filter(option -> option.startsWith(name)).reduce((earlier, later) -> later)
            .map(option -> SIZE.matcher(option.substring(name.length()).toLowerCase(Locale.ROOT))).filter(Matcher::matches)
            .map(size -> Math.scalb(Double.parseDouble(size.group(1)), BITS_OF_UNIT.get(size.group(2))));
    }

    /** Apache's and Confluent's scripts copy KAFKA_JMX_PORT to JMX_PORT. */
    private static OptionalInt jmxPort(Map<String, String> variables) {
        String ofImage = variables.getOrDefault("KAFKA_JMX_PORT", "");
        String port = ofImage.isEmpty() ? variables.getOrDefault("JMX_PORT", "") : ofImage;
        boolean isKnown = port.matches("[1-9][0-9]{0,4}") && !maySet(variables, OTHER_JMX);
        return isKnown ? OptionalInt.of(Integer.parseInt(port)) : OptionalInt.empty();
    }

    /** Whether a variable other than that for the heap may have such an option. */
    private static boolean maySet(Map<String, String> variables, Pattern option) {
        return variables.keySet().stream().filter(name -> name.matches(".*_(OPTS|OPTIONS|ARGS)") && !name.equals(HEAP))
            .map(variables::get).anyMatch(options -> hidesOptions(options) || option.matcher(options).find());
    }

    private static boolean hidesOptions(String options) {
        return options.contains(Shape.UNKNOWN) || options.contains("@");
    }
}
