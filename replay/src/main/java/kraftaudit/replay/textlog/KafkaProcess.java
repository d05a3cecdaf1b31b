package kraftaudit.replay.textlog;

import java.util.List;
import java.util.Optional;
import kraftaudit.reader.identity.ServerSettings;

/**
 * One run of Kafka on a node, as far as the text logs cover it.
 *
 * @param startSeen    whether the logs include its start; otherwise it was already running at {@code first}
 * @param startsController whether the logs show that it started a controller. Short logs have no settings that would
 * @param line         its first line
 * @param last         the time of its last line
 * @param ready        when it had finished starting
 * @param release      such as {@code 3.9.1}; Kafka only prints it after a successful start
 * @param incarnations the ids under which it registers as a broker and as a controller
 * @param settings     the harmless keys of its last dump of settings, which includes defaults and dynamic changes
 * @param ending       empty if the logs end without showing one, so that it may still be running
 * @param startup      how far it got, if the logs show its start but not that it finished
 * @param reported     its own events that are not fatal, and the complaints that it repeated at any level; empty if a later
 *                     process has replaced it
 */
public record KafkaProcess(boolean startSeen, boolean startsController, LogTime first, LogLine line, LogTime last,
    Optional<LogTime> ready, Optional<String> release, List<String> incarnations, Optional<ServerSettings> settings,
    Optional<Ending> ending, Optional<Startup> startup, List<LogEvent> reported) {
}
