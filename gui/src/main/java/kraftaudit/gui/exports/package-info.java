/** What the window writes: pictures, tables and case folders. */
package kraftaudit.gui.exports;
