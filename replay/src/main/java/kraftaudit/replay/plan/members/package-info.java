/**
 * Who is in the quorum, and how to change that safely. A {@link kraftaudit.replay.plan.members.Quorum} holds the facts,
 * {@link kraftaudit.replay.plan.members.Concern} says what is wrong with it, and
 * {@link kraftaudit.replay.plan.members.RoutePlanner} derives the steps to a sound one. Nothing here reads a file or makes a
 * sentence, so a test can go through all states.
 *
 * <p>The steps are applied to the model in their printed order. A plan is rejected if a step allows a majority that lacks a
 * committed record, two separate majorities, or two processes that act as one voter. It is also rejected if a step causes an
 * unannounced loss of the leader, drops possibly committed records before saving them, is refused by that Kafka release, or
 * changes the voters while a node may still have to truncate its log. Running brokers must always be able to find the leader
 * with the list and listener that they started with. Finally, each node must be able to restart with its new settings, and the
 * quorum must survive a full restart. Starts pass the same check as those of a crash repair.
 *
 * <p>Some steps work around bugs in Kafka. After an election, the plan waits until the log has passed the longest copy, because
 * a node that truncates can miss a voter change. It waits for a new static voter to register, because that is tried only once.
 * Before Kafka 3.9, it empties a new static voter whose failed elections raised its epoch, since that would never follow the
 * leader. It empties a static voter that Kafka 4.4 formatted with {@code --no-initial-controllers}, which would halt when
 * elected. A former leader that lost its disk halts while the others still regard it as their leader, so they first elect
 * another.
 */
package kraftaudit.replay.plan.members;
