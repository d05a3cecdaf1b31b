/**
 * Writes the log directories of a cluster that has run for months, with Kafka's own classes. {@link
 * kraftaudit.production.Production} tells the story of a week; the other classes can play other stories too.
 */
package kraftaudit.production;
