/** What is selected in a capture: the moment, the scope and the period. All panes follow it. */
package kraftaudit.gui.selection;
