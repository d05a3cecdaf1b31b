/** The folders of {@code audit --output} and {@code check --output}: the report, the tables and the manifest. */
package kraftaudit.audit.output.casefile;
