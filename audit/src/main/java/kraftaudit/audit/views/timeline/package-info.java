/**
 * A picture of a cluster's history is drawn from one {@link kraftaudit.audit.views.timeline.Timeline}, which is made from a
 * {@link kraftaudit.replay.CaptureHistory} and findings.
 *
 * <p>Every {@link kraftaudit.audit.views.timeline.Item} covers the log offsets {@code [offsetFrom, offsetTo)}. The same axis also
 * shows high watermarks: at high watermark h, the item at offset {@code h - 1} is in force. So the item of a voters record at
 * offset 43 begins at 43, and the cursor for high watermark 44 is just after its beginning.
 *
 * <p>This package has the model. The folder {@code lanes} fills it, and {@code drawing} lays it out and draws it with a
 * {@link kraftaudit.audit.views.timeline.Pen}. There is one pen for SVG and one for the window, so both show the same.
 */
package kraftaudit.audit.views.timeline;
