/**
 * The words and symbols of the quorum's lanes. Each figure wraps a value that a command prints, so that pictures, tooltips and
 * tables cannot disagree.
 */
package kraftaudit.audit.figures;
