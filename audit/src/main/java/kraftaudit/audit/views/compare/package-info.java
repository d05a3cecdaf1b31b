/**
 * Where the copies of a cluster agree and where they diverge: the result, which reads the files again behind a fork, and its
 * printers.
 */
package kraftaudit.audit.views.compare;
