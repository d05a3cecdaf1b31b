/**
 * Turns the entries of text logs into the lives of processes. {@link kraftaudit.replay.textlog.lives.LogScanner} folds each file
 * into runs of lines. {@link kraftaudit.replay.textlog.lives.NodeLogs} then assigns the runs to nodes, puts them on one clock,
 * removes what several files repeat, and finds where each process started and how it ended.
 */
package kraftaudit.replay.textlog.lives;
