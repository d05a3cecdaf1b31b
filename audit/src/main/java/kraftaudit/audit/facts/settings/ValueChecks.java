package kraftaudit.audit.facts.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.facts.settings.Values.Check;
import kraftaudit.audit.facts.settings.Values.Stop;
import kraftaudit.audit.print.English;
import kraftaudit.reader.settings.Definition;
import kraftaudit.reader.settings.Definition.Type;
import kraftaudit.reader.settings.Shape;

/** Each setting on its own, against the type and the limits of its definition. */
final class ValueChecks {
    /** Texts that Kafka takes for the names of classes. */
    private static final String NAMES_CLASSES = ".*\\.(class|class\\.name|assignors|reporters)";
    /** Classes that every release has, and that are not the default. */
    private static final Set<String> OF_KAFKA = Set.of("org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "org.apache.kafka.common.replica.RackAwareReplicaSelector", "org.apache.kafka.common.metrics.JmxReporter");

    private ValueChecks() {
    }

    static List<Check> of(Values values) {
        List<Check> checks = new ArrayList<>();
        for (String key : values.settings().values().keySet()) {
            if (values.defines(key)) {
                checks.add(same -> check(values, values.definitions().get(key)));
            } else if (key.startsWith("listener.name.")) {
                checks.add(same -> ofListener(values, key));
            }
        }
        return checks;
    }

    private static void check(Values values, Definition definition) throws Stop {
        String key = definition.name();
        String value = values.written(key);
        Optional<String> fault = fault(definition, value);
        if (fault.isPresent()) {
            throw Values.refusal(Refusal.Kind.WRONG, key, Shape.isWithheld(value) ? misfit(definition, fault.get())
                    : key + " is " + Values.shown(value) + ", " + fault.get());
        }
        if (Shape.isWithheld(value)) {
            throw Values.doubt(Doubt.Kind.NOT_CHECKED, key);
        }
        if (values.settings().value(key).isEmpty()) {
            throw Values.doubt(Doubt.Kind.PROVIDER, "");
        }
        if (definition.defaultValue().filter(value::equals).isPresent()) {
            return;
        }
        if (definition.type() == Type.CLASS || key.matches(NAMES_CLASSES) && !isKafkasOwn(definition, value)) {
            throw Values.doubt(Doubt.Kind.CLASS, key);
        }
        if (key.equals("config.providers") && !value.isEmpty()) {
            throw Values.doubt(Doubt.Kind.PROVIDER, "");
        }
        if (definition.has("own-check") && !key.startsWith("controller.quorum.")) {
            throw Values.doubt(Doubt.Kind.NOT_CHECKED, key);
        }
    }

    /** Names the key alone. */
    private static String misfit(Definition definition, String fault) {
        String what = switch (definition.type()) {
            case SHORT, INT, LONG, DOUBLE -> " is not a number";
            case BOOLEAN -> " is neither true nor false";
            default -> " has an unknown value, " + fault;
        };
        return definition.name() + what + " (quotes and a comment on the same line count as part of the value)";
    }

    private static boolean isKafkasOwn(Definition definition, String value) {
        return !definition.name().endsWith("assignors") && OF_KAFKA.containsAll(Values.entries(value));
    }

    /** Kafka parses such a value only if the node has that listener and uses the setting there. */
    private static void ofListener(Values values, String key) throws Stop {
        Definition definition = values.definitions().get(key.split("\\.", 4)[3]);
        if (definition != null && (definition.type() == Type.CLASS || fault(definition, values.written(key)).isPresent())) {
            throw Values.doubt(Doubt.Kind.NOT_CHECKED, "a setting of one listener");
        }
    }

    /** What is wrong with a value, as the end of a sentence that names it. */
    static Optional<String> fault(Definition definition, String value) {
        return switch (definition.type()) {
            case BOOLEAN -> unless(value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false"),
                "but must be true or false");
            case SHORT -> ofWholeNumber(definition, value, Short.MAX_VALUE);
            case INT -> ofWholeNumber(definition, value, Integer.MAX_VALUE);
            case LONG -> ofWholeNumber(definition, value, Long.MAX_VALUE);
            case DOUBLE -> ofFraction(definition, value);
            case STRING -> ofEntries(definition, value, List.of(value));
            case LIST -> ofEntries(definition, value, Values.entries(value));
            case CLASS, PASSWORD -> Optional.empty();
        };
    }

    private static Optional<String> unless(boolean holds, String otherwise) {
        return holds ? Optional.empty() : Optional.of(otherwise);
    }

    private static Optional<String> ofWholeNumber(Definition definition, String value, long highest) {
        String tooLarge = "which is beyond the limit of " + highest;
        try {
            long number = Long.parseLong(value);
            return number > highest || number < -highest - 1 ? Optional.of(tooLarge) : ofRange(definition, number);
        } catch (NumberFormatException malformed) {
            return Optional.of(value.matches("[+-]?[0-9]+") ? tooLarge : "which is not a number");
        }
    }

    private static Optional<String> ofFraction(Definition definition, String value) {
        try {
            return ofRange(definition, Double.parseDouble(value));
        } catch (NumberFormatException malformed) {
            return Optional.of("which is not a number");
        }
    }

    /** Kafka, too, compares all numbers as doubles. */
    private static Optional<String> ofRange(Definition definition, double number) {
        return definition.limit("least").filter(least -> number < Double.parseDouble(least))
            .map(least -> "but must be at least " + least)
            .or(() -> definition.limit("most").filter(most -> number > Double.parseDouble(most))
                .map(most -> "but must be at most " + most))
            .or(() -> definition.limit("not").filter(gap -> number == Double.parseDouble(gap))
                .map(gap -> "which Kafka does not allow"));
    }

    private static Optional<String> ofEntries(Definition definition, String value, List<String> entries) {
        if (value.isEmpty() && definition.has("not-empty")) {
            return Optional.of("but must have a value");
        }
        if (entries.contains("") && definition.has("no-gap")) {
            return Optional.of("which has an empty entry");
        }
        List<String> choices = definition.limit("in").map(Values::entries).orElse(List.of());
        boolean anyCase = definition.has("any-case");
        boolean allowed = choices.isEmpty() || entries.stream().allMatch(entry -> choices.stream()
            .anyMatch(choice -> anyCase ? choice.equalsIgnoreCase(entry) : choice.equals(entry)));
        return allowed ? Optional.empty() : Optional.of("but only " + English.and(choices) + " are allowed");
    }
}
