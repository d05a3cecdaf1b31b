package kraftaudit.reader.text;

import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;

/** The mapper that reads JSON. Making one takes as long as reading a small log, so all readers share it. */
public final class Jackson {
    /** It reads only trees and numbers, and looking for annotations on those would delay every start. */
    public static final ObjectMapper MAPPER = JsonMapper.builder().disable(MapperFeature.USE_ANNOTATIONS).build();

    private Jackson() {
    }
}
