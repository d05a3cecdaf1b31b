/**
 * Lays the lanes out and draws them, for the window and for SVG alike. {@link kraftaudit.audit.views.timeline.drawing.Picture} is
 * the start.
 */
package kraftaudit.audit.views.timeline.drawing;
