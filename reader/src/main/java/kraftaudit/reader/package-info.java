/** The errors with which input is refused. Later releases keep the name of {@link NothingFound}. */
package kraftaudit.reader;
