/** Turns the facts about a cluster into lanes. {@link kraftaudit.audit.views.timeline.lanes.TimelineBuilder} is the start. */
package kraftaudit.audit.views.timeline.lanes;
