package kraftaudit.audit.views.timeline;

/** An item with the lane that it is on. */
public record LaneItem(Lane lane, Item item) {
}
