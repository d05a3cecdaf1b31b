/**
 * What the files show, before any rule judges it. {@link CaptureLoader} reads a capture, and gives each cluster one lazy
 * {@link Analysis}.
 */
package kraftaudit.audit.facts;
