/** Writes a timeline as SVG, CSV, JSON or text. */
package kraftaudit.audit.views.timeline.exports;
