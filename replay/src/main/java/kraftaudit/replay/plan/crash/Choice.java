package kraftaudit.replay.plan.crash;

/**
 * A partition of which no replica has every record, so that only the operator can say which ones stay in the topic. The others
 * are saved either way.
 *
 * @param accepted whether the operator has chosen the other way
 */
public record Choice(String partition, Way byDefault, Way other, boolean accepted) {
    /** @param keeps the records that are in the topic only if this broker leads */
    public record Way(int leader, Offsets keeps) {
    }
}
