/** The controls, tables and keys from which the rest of the window is made. */
package kraftaudit.gui.widgets;
