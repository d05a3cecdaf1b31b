package kraftaudit.audit.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.TypeConversionException;

/** The value of {@code --stopped} or {@code --running}: all nodes, or some by id. */
record StoppedNodes(boolean all, List<Integer> ids) {
    static final StoppedNodes NONE = new StoppedNodes(false, List.of());
    private static final Pattern IDS = Pattern.compile("[0-9]{1,9}(, *[0-9]{1,9})*");

    /** Keeps the option from taking the PATH that follows it for its value. */
    static final class OnlyIds implements IParameterPreprocessor {
        @Override
        public boolean preprocess(Stack<String> rest, CommandSpec command, ArgSpec option, Map<String, Object> info) {
            boolean attached = "=".equals(info.get("separator"));
            if (!attached && (rest.isEmpty() || !IDS.matcher(rest.peek()).matches() || Files.exists(Path.of(rest.peek())))) {
                rest.push("true");
            }
            return false;
        }
    }

    static final class Converter implements ITypeConverter<StoppedNodes> {
        @Override
        public StoppedNodes convert(String text) {
            if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) {
                return new StoppedNodes(Boolean.parseBoolean(text), List.of());
            } else if (!IDS.matcher(text).matches()) {
                throw new TypeConversionException("expected node ids such as 1,3, got '" + text + "'");
            }
            return new StoppedNodes(false, Stream.of(text.split(", *")).map(Integer::valueOf).toList());
        }
    }
}
