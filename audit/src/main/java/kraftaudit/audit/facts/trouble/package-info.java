/** What matters in the text logs of a node, and the words for it. The rules and the command {@code logs} both use it. */
package kraftaudit.audit.facts.trouble;
