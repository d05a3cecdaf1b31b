/** What a node in trouble complains about, what changed on it, and how it differs from its peers. No fault is known here. */
package kraftaudit.audit.rules.nodefacts;
