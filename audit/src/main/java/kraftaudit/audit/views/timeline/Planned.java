package kraftaudit.audit.views.timeline;

import java.util.List;

/**
 * What somebody wanted to happen. It is drawn in a pale colour.
 *
 * @param stopped whether all brokers were shut down when the log ends
 * @param from    first offset of the partitions without a leader that this explains; they last to the end of the log
 * @param outage  end of the log if partitions have no leader there although some broker was not shut down. Then a broker
 *                that is still out is trouble, even if somebody shut it down
 */
public record Planned(boolean stopped, long from, long outage) {
    /** @param end exclusive end of the main branch */
    public static Planned of(Timeline timeline, long end) {
        long from = end;
        boolean stopped = true;
        for (Lane lane : timeline.lanes()) {
            List<Item> items = lane.group() == Group.CLUSTER ? lane.items() : List.of();
            for (int i = items.size() - 1; i >= 0 && items.get(i).kind() == Kind.LEADERLESS
                && items.get(i).offsetTo() >= from; i--) {
                from = items.get(i).offsetFrom();
            }
            if (BrokerLanes.isOne(lane) && items.get(items.size() - 1).offsetTo() >= end) {
                stopped &= items.get(items.size() - 1).planned();
            }
        }
        return new Planned(stopped, stopped ? from : Long.MAX_VALUE, stopped || from == end ? Long.MAX_VALUE : end);
    }

    /** Whether an item is a broker that was down, or partitions in trouble, as part of routine. */
    public boolean test(Item item) {
        return item.planned()
            && (item.kind() == Kind.FENCED || item.kind() == Kind.LEADERLESS || item.kind() == Kind.UNDER_MIN_ISR);
    }

    /** The look of an item: pale if somebody wanted it. */
    Look look(Item item, int index) {
        return test(item) ? Look.STARTING_OR_STOPPING : Look.of(item, index);
    }
}
