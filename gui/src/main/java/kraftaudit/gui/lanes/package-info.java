/** The timeline on the screen, with its legend, its overview and the mouse. */
package kraftaudit.gui.lanes;
