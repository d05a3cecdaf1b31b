/**
 * Connects the model of a restart with a capture: it turns the copies into the model's values, and a repair into the actions of
 * a plan, with the metadata records and the program that carry it out.
 */
package kraftaudit.audit.repair;
