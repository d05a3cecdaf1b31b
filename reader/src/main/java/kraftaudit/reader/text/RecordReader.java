package kraftaudit.reader.text;

import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;

/** Limits what a parser reads for one record, because a quote that is never closed must not fill the memory. */
final class RecordReader extends FilterReader {
    private static final int LONGEST_RECORD = 1 << 22;

    private int readOfRecord;

    RecordReader(Reader in) {
        super(in);
    }

    void beginRecord() {
        readOfRecord = 0;
    }

    @Override
    public int read(char[] chars, int from, int length) throws IOException {
        if (readOfRecord > LONGEST_RECORD) {
            throw new IOException("record too long");
        }
        int count = super.read(chars, from, length);
        readOfRecord += count;
        return count;
    }
}
