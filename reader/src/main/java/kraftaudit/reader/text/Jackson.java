package kraftaudit.reader.text;

import java.io.IOException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** The mapper that reads JSON. Making one takes as long as reading a small log, so the usual runs use {@link JsonTrees}. */
public final class Jackson {
    /**
     * It accepts what Kafka accepts, which reads its files with Jackson 2. It reads only trees and numbers, and looking for
     * annotations on those would delay every start.
     */
    public static final ObjectMapper MAPPER = JsonMapper.builderWithJackson2Defaults().disable(MapperFeature.USE_ANNOTATIONS)
        .build();

    private Jackson() {
    }

    /** Why a stream could not be read as JSON. The message of Jackson's own exception would quote the text. */
    static IOException unreadable(JacksonException failure) {
        return failure instanceof JacksonIOException ofStream ? ofStream.getCause()
            : new IOException("the JSON is malformed there");
    }
}
