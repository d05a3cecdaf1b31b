/**
 * The window.
 *
 * <p>A {@link kraftaudit.gui.model.ClusterViewModel} holds the view of one cluster: the visible part of the axis, the cursor, the
 * selection and the order of the lanes. Each pane listens to it and changes it, and no pane knows another one;
 * {@link kraftaudit.gui.CaptureView} puts them together. The timeline is a
 * {@link kraftaudit.audit.views.timeline.drawing.Picture}, which {@link kraftaudit.gui.widgets.CanvasPen} draws on a canvas. The
 * {@code Exploration} holds the chosen scope and diagnosis; the list, the details pane and the tables follow it, with values from
 * {@code kraftaudit.gui.explore}. {@link kraftaudit.gui.widgets.Action} is the one table of actions that the keys, the tool
 * bar, the menus and the help sheet read.
 */
package kraftaudit.gui;
