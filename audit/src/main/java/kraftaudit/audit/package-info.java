/** The values that the library takes and returns. Later releases keep their names. */
package kraftaudit.audit;
