package kraftaudit.reader.text;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** An export in CSV, with or without a header. Kafka's text can be in any column. */
final class CsvRecords extends Records {
    private final RecordReader in;
    private final CSVParser parser;
    private final Iterator<CSVRecord> rows;
    private final int column;
    private List<Integer> writers = List.of();

    /** Where Kafka's text is. */
    record Column(char delimiter, int index) {
    }

    CsvRecords(Reader source, Column column) throws IOException {
        this.column = column.index();
        in = new RecordReader(source);
        parser = format(column.delimiter()).parse(in);
        rows = parser.iterator();
    }

    private static CSVFormat format(char delimiter) {
        return CSVFormat.RFC4180.builder().setDelimiter(delimiter).get();
    }

    /** The first column that holds an entry, if the text is CSV up to there. */
    static Optional<Column> column(String sample) {
        return ",;\t".chars().mapToObj(delimiter -> column(sample, (char) delimiter)).flatMap(Optional::stream).findFirst();
    }

    private static Optional<Column> column(String sample, char delimiter) {
        try (CSVParser parser = format(delimiter).parse(new StringReader(sample))) {
            for (CSVRecord row : parser) {
                for (int i = 0; i < row.size(); i++) {
                    // Without quotes, the text before the column is a prefix like any other.
                    if (beginsEntry(row.get(i)) && sample.contains("\"" + row.get(i).split("[\"\r\n]", 2)[0])) {
                        return Optional.of(new Column(delimiter, i));
                    }
                }
            }
            return Optional.empty();
        } catch (IOException | UncheckedIOException noCsv) {
            return Optional.empty();
        }
    }

    @Override
    boolean advance() throws IOException {
        long line = parser.getCurrentLineNumber() + 1;
        in.beginRecord();
        try {
            if (!rows.hasNext()) {
                return false;
            }
        } catch (UncheckedIOException malformed) {
            throw new IOException("the CSV is malformed there");
        }
        List<String> cells = rows.next().toList();
        String text = column < cells.size() ? cells.get(column) : String.join(" ", cells);
        if (line == 1 && text.matches("[\\w@. ]+")) {
            writers = IntStream.range(0, cells.size()).filter(i -> namesWriter(cells.get(i))).boxed().toList();
        } else {
            add(line, 1, writers.stream().filter(i -> i < cells.size()).map(cells::get).collect(Collectors.joining(" ")), text);
        }
        return true;
    }
}
