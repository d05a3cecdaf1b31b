package kraftaudit.replay.state;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import kraftaudit.reader.capture.Hashes;
import kraftaudit.reader.record.DecodedRecord;

/** Turns fields of records into {@link Value}s. Only their shape matters, so fields that later releases add are shown too. */
final class Shapes {
    private static final int DIGEST = 12;

    private Shapes() {
    }

    /** The value of a field; null and an empty array count as no value. */
    static Value value(DecodedRecord in, int at) {
        if (!in.isGiven(at) || in.isArray(at) && in.count(at) == 0) {
            return Value.NONE;
        }
        if (in.isArray(at)) {
            // Kafka keeps these in maps, so their order says nothing and differs between a log and a checkpoint.
            return in.isNumber(in.first(at)) ? ids(in, at) : sorted(names(in, at));
        }
        if (in.isMasked(at)) {
            return new Value.Secret(in.text(at), digest(in.secret(at)));
        }
        if (in.isObject(at)) {
            return new Value.Text(object(in, at));
        }
        return in.isNumber(at) && in.fraction(at) == in.number(at) && !in.text(at).contains(".")
            ? new Value.Number(in.number(at)) : new Value.Text(in.text(at));
    }

    /** An array of node ids, which may be empty. */
    static Value.Ids ids(DecodedRecord in, int at) {
        int[] ids = new int[in.count(at)];
        int i = 0;
        for (int element = in.first(at); element < in.end(at); element = in.end(element)) {
            ids[i++] = (int) in.number(element);
        }
        return new Value.Ids(ids);
    }

    private static Value sorted(Value.Names names) {
        return new Value.Names(names.names().stream().sorted().toList());
    }

    /** An array of names in its own order. */
    static Value.Names names(DecodedRecord in, int at) {
        List<String> names = new ArrayList<>();
        for (int element = in.first(at); element < in.end(at); element = in.end(element)) {
            names.add(in.isObject(element) ? object(in, element) : in.text(element));
        }
        return new Value.Names(names);
    }

    /** Endpoints and ranges as Kafka's tools print them, anything else field by field. */
    private static String object(DecodedRecord in, int at) {
        String name = in.text(in.field(at, "name"));
        if (in.isGiven(in.field(at, "port"))) {
            return name + "://" + in.text(in.field(at, "host")) + ":" + in.text(in.field(at, "port"));
        }
        if (in.isGiven(in.field(at, "maxSupportedVersion"))) {
            return name + " " + in.text(in.field(at, "minSupportedVersion")) + "-" + in.text(in.field(at, "maxSupportedVersion"));
        }
        StringBuilder fields = new StringBuilder();
        for (int field = in.first(at); field < in.end(at); field = in.end(field)) {
            fields.append(fields.length() == 0 ? "" : " ").append(in.name(field)).append('=').append(value(in, field));
        }
        return fields.toString();
    }

    /** A short hash, enough to tell secrets apart. */
    static String digest(byte[]... secrets) {
        MessageDigest digest = Hashes.digest();
        for (byte[] secret : secrets) {
            digest.update((secret.length + ":").getBytes(StandardCharsets.US_ASCII));
            digest.update(secret);
        }
        return Base64.getEncoder().encodeToString(digest.digest()).substring(0, DIGEST);
    }
}
