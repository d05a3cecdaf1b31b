/**
 * A cluster in memory that keeps its own lists of messages and has its own controller. It crashes, follows the product's repair,
 * and counts what producers were told and consumers can read. It shares no logic with the planner or the gate.
 */
package kraftaudit.simulation.restart;
