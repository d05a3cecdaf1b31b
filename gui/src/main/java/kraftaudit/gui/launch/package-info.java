/** What JavaFX needs to start the window under a name of its own. */
package kraftaudit.gui.launch;
