/** What a node has beside its metadata log: log directories, settings and partition folders. No message is ever read. */
package kraftaudit.reader.node;
