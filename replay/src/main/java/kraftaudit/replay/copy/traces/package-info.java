/** Traces that rare events leave in the files, and that take a claim or its caveat away. */
package kraftaudit.replay.copy.traces;
