package kraftaudit.audit.timing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.SettingValue;

/**
 * The controller.quorum.fetch.timeout.ms of a leader.
 *
 * @param isAssumed whether no copied settings show it
 */
public record FetchTimeout(long millis, boolean isAssumed) {
    private static final String KEY = "controller.quorum.fetch.timeout.ms";
    private static final long DEFAULT_MS = 2000;
    /** Assuming the default would date a stalled change too early wherever the timeout was raised. */
    private static final FetchTimeout GENEROUS = new FetchTimeout(30_000, true);

    /** The longest value in the leader's settings, or else in those of the other voters. */
    static FetchTimeout of(Analysis analysis, OptionalInt leader, List<Integer> voters) {
        OptionalLong known = longest(analysis, leader.stream().boxed().toList());
        if (known.isEmpty()) {
            known = longest(analysis, voters);
        }
        return known.isPresent() ? new FetchTimeout(known.getAsLong(), false) : GENEROUS;
    }

    /** How long a leader goes on without fetches from a majority, as in Kafka's LeaderState.timeUntilCheckQuorumExpires. */
    long patience() {
        return millis * 3 / 2;
    }

    private static OptionalLong longest(Analysis analysis, List<Integer> nodes) {
        Map<Integer, ServerSettings> latest = analysis.settings();
        Stream<ServerSettings> logged = nodes.stream().flatMap(node -> analysis.textLogs().ofNode(node).stream())
            .flatMap(log -> log.processes().stream()).flatMap(process -> process.settings().stream());
        return Stream.concat(nodes.stream().filter(latest::containsKey).map(latest::get), logged)
            .flatMap(settings -> valueIn(settings).stream()).mapToLong(Long::longValue).max();
    }

    private static Optional<Long> valueIn(ServerSettings settings) {
        SettingValue value = settings.compared(KEY);
        if (value.equals(SettingValue.DEFAULT)) {
            return Optional.of(DEFAULT_MS);
        }
        return value.shown().filter(text -> text.matches("[0-9]{1,10}")).map(Long::valueOf);
    }
}
