/**
 * Follows live log directories, and adds what is new to a folder of ordinary log directories. Begin with {@code Collector}, and
 * then read {@code DirectoryFollower}.
 */
package kraftaudit.reader.collect;
