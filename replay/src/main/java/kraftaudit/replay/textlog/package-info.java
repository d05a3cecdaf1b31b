/**
 * What Kafka's text logs say about a node, as plain values. {@link kraftaudit.replay.textlog.NodeLog} has its processes and
 * events, and {@link kraftaudit.replay.textlog.LogCoverage} the times for which no line is missing. The folder {@code lives}
 * reads the logs, and {@code catalogue} recognises their messages.
 */
package kraftaudit.replay.textlog;
