/** Lets an unpacker store the bytes of a segment or checkpoint somewhere else than in its own file. */
package kraftaudit.reader.stored;
