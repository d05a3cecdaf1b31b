package kraftaudit.audit.remedy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.print.Quote;

/** A line that runs as printed, once the shell variables are set that stand for what the files do not show. */
public record KafkaCommand(String line, List<Variable> variables) {
    /** The variables, each with what to set it to. */
    public enum Variable {
        CONFIG("the path of the node's server.properties"),
        CLIENT("a file with a client's TLS or SASL settings"),
        JOIN_CONFIG("a copy of the node's server.properties, with the lines of the file CLIENT appended"),
        BROKER("the host and port of a broker"),
        CONTROLLER("the host and port of a running controller"),
        BROKER_ID("each broker's id in turn"),
        DIRECTORY_ID("the voter's directory id"),
        PRINCIPAL("the user's name"),
        CLUSTER_ID("the cluster's id"),
        DATA("the log directory that holds __cluster_metadata-0"),
        OLD("the absolute path of a folder outside the log directories"),
        PASSWORD("the user's password"),
        TOPIC("the topic"),
        PARTITION("the number of the partition"),
        OFFSET("the offset at which the transaction starts"),
        REASSIGNMENT("the JSON file of the reassignment"),
        RATE("the bytes per second"),
        BYTES("the limit for one partition, which it can exceed by one segment");

        private final String meaning;

        Variable(String meaning) {
            this.meaning = meaning;
        }

        /** As one word of a command. */
        public String word() {
            return "\"$" + name() + "\"";
        }
    }

    /** @param words a tool with fixed options, which need no quoting */
    public static KafkaCommand of(String words) {
        return new KafkaCommand(words, List.of());
    }

    /** @param words shell text that is already quoted, and uses the given variables */
    public KafkaCommand then(String words, Variable... used) {
        return new KafkaCommand(line + " " + words, Stream.concat(variables.stream(), Stream.of(used)).distinct().toList());
    }

    /** Kafka's tools take a separate value that begins with a dash for an option. */
    public KafkaCommand with(String option, String value) {
        return then(option + (value.startsWith("-") ? "=" : " ") + Quote.shell(value));
    }

    public KafkaCommand with(String option, int value) {
        return with(option, Integer.toString(value));
    }

    public KafkaCommand with(String option, Variable variable) {
        return then(option + " " + variable.word(), variable);
    }

    public KafkaCommand with(String option, Optional<String> value, Variable otherwise) {
        return value.map(known -> with(option, known)).orElseGet(() -> with(option, otherwise));
    }

    /** A sentence, after a space, that names the variables of some commands. Empty if they have none. */
    public static String legend(List<KafkaCommand> commands) {
        List<String> parts = commands.stream().flatMap(command -> command.variables.stream()).distinct()
            .map(variable -> variable + " to " + variable.meaning).toList();
        return parts.isEmpty() ? "" : " Set " + String.join("; ", parts) + ".";
    }
}
