/** The role of each controller over time, when it was down, and which records it missed. */
package kraftaudit.audit.rules.controllers;
