package kraftaudit.replay.textlog;

import java.util.List;
import java.util.Optional;

/**
 * An entry of the catalogue of Kafka's messages and exceptions. No part of it comes from a log.
 *
 * @param id      its stable name, such as {@code DISK_FULL}
 * @param says    what happened, as a clause; {@code {path}} stands for a {@link Field}
 * @param means   sentences that explain it; empty for routine
 * @param advice  sentences that say what to do; empty for routine
 * @param rule    the rule that looks for its cause in log directories
 * @param command the words after {@code kraft-audit} that apply this rule
 * @param after   ids of earlier messages of the same process that can explain this one, the most telling first
 */
public record KnownMessage(String id, Role role, String says, String means, String advice, Optional<String> rule,
    Optional<String> command, List<String> after) {
}
