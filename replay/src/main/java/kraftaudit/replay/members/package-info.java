/**
 * Who is in the quorum, and how to change that safely. A {@link kraftaudit.replay.members.Quorum} holds the facts,
 * {@link kraftaudit.replay.members.Concern} says what is wrong with it, and {@link kraftaudit.replay.members.RoutePlanner}
 * derives the steps to a sound one. Nothing here reads a file or makes a sentence, so a test can go through all states.
 */
package kraftaudit.replay.members;
