/** The sheets that cover the window to ask or show something, such as the period or the verdict. */
package kraftaudit.gui.sheets;
