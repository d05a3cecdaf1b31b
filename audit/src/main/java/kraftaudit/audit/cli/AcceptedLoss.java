package kraftaudit.audit.cli;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Stack;
import java.util.TreeSet;
import java.util.stream.Stream;
import kraftaudit.audit.remedy.repair.ChoiceWords;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/**
 * What {@code --accept-loss} says. Where a quorum is recovered, the bare option is only about metadata, so that accepting one
 * loss never chooses the other.
 *
 * @param bare whether it was given without a value
 */
record AcceptedLoss(boolean bare, Set<String> partitions) {
    /** Takes a value only after an equals sign, so that a PATH can follow the option. */
    static final class OnlyAttached implements IParameterPreprocessor {
        @Override
        public boolean preprocess(Stack<String> rest, CommandSpec command, ArgSpec option, Map<String, Object> info) {
            if (!"=".equals(info.get("separator"))) {
                rest.push("true");
            }
            return false;
        }
    }

    static AcceptedLoss of(List<String> values) throws WrongUsage {
        boolean bare = false;
        Set<String> partitions = new TreeSet<>();
        for (String value : values) {
            if (value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false")) {
                bare = Boolean.parseBoolean(value);
            } else if (Stream.of(value.strip().split("\\s*,\\s*", -1)).allMatch(name -> name.matches(".+-[0-9]+"))) {
                partitions.addAll(List.of(value.strip().split("\\s*,\\s*")));
            } else {
                throw new WrongUsage(ChoiceWords.OPTION + ": expected partitions such as orders-0,orders-3, got '" + value + "'");
            }
        }
        return new AcceptedLoss(bare, partitions);
    }

    /** The partitions in which a plan without a recovery takes the other way. */
    Set<String> among(Set<String> offered) throws WrongUsage {
        Optional<String> wrong = ChoiceWords.notOffered(partitions, offered);
        if (wrong.isPresent()) {
            throw new WrongUsage(wrong.get());
        }
        return bare && partitions.isEmpty() ? offered : partitions;
    }
}
