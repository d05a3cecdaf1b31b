/** The role of each controller over time, and when it was down. It selects from the model of the nodes, and has no words. */
package kraftaudit.audit.controllers;
