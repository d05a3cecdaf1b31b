package kraftaudit.reader.text;

import com.fasterxml.jackson.databind.ObjectMapper;

/** The mapper that reads JSON. Making one takes as long as reading a small log, so all readers share it. */
public final class Jackson {
    public static final ObjectMapper MAPPER = new ObjectMapper();

    private Jackson() {
    }
}
