/** The tables and summaries beside and below the timeline. */
package kraftaudit.gui.panes;
