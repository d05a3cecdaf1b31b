/**
 * The values behind the window's tables and filters. An {@link kraftaudit.gui.explore.Explorer} holds one cluster, and cuts out
 * the {@link kraftaudit.gui.explore.Excerpt} for a topic, a partition, a broker or a principal. All of it is selected from what
 * the commands print; nothing is ranked or concluded here.
 */
package kraftaudit.gui.explore;
