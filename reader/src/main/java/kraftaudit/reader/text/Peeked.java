package kraftaudit.reader.text;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;

/** A stream whose beginning can be looked at before it is read. A failure is kept until the bytes before it were read. */
final class Peeked extends InputStream {
    private final InputStream rest;
    private final byte[] beginning;
    private final ByteArrayInputStream unread;
    private IOException failure;

    Peeked(InputStream in, int length) {
        rest = in;
        ByteArrayOutputStream read = new ByteArrayOutputStream();
        byte[] block = new byte[1 << 12];
        try {
            int count = 0;
            while (count >= 0 && read.size() < length) {
                count = in.read(block, 0, block.length);
                read.write(block, 0, Math.max(0, count));
            }
        } catch (IOException unreadable) {
            failure = unreadable;
        }
        beginning = read.toByteArray();
        unread = new ByteArrayInputStream(beginning);
    }

    byte[] beginning() {
        return beginning;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
        if (unread.available() > 0) {
            return unread.read(bytes, from, length);
        }
        if (failure != null) {
            throw failure;
        }
        return rest.read(bytes, from, length);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }
}
