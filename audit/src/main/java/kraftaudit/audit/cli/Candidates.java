package kraftaudit.audit.cli;

import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.audit.Glossary;
import kraftaudit.reader.record.Schemas;

/** Values for shell completion that no enum lists. */
final class Candidates {
    private Candidates() {
    }

    /** Names of record types. */
    static final class RecordTypes implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return List.copyOf(Schemas.builtIn().typeNames().values()).iterator();
        }
    }

    /** Names of JSON Schemas. */
    static final class Documents implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return CommandLineTool.documents().keySet().iterator();
        }
    }

    /** Rule ids, and terms of reports that have no space in them. */
    static final class Words implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.concat(Rules.ALL.stream().map(Rule::id), Glossary.words().stream().filter(word -> !word.contains(" ")))
                .iterator();
        }
    }
}
