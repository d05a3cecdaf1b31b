/** Text matching for the search field and the filters of the tables. It is not exported. */
package kraftaudit.gui.text;
