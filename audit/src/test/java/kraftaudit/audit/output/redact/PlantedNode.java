package kraftaudit.audit.output.redact;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import kraftaudit.written.Batches;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.Control;
import kraftaudit.written.Damaging;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.NodeFiles;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.metadata.UserScramCredentialRecord;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** A node with a secret in every place that can hold one. Each secret begins with the same word. */
record PlantedNode(String word) {
    static final long TIME = 1_790_000_000_000L;
    static final String SEGMENT = "__cluster_metadata-0/" + NodeFiles.segmentName(0);
    /** As long as a real key. */
    private static final String STORED = "stored-key-of-at-least-32-bytes";

    static byte[] config(String name, String value) {
        return DataValues.of(new ConfigRecord().setResourceType((byte) 4).setResourceName("1").setName(name).setValue(value), 0);
    }

    static NodeDirectory empty() {
        return new NodeDirectory().identity("MkU3OEVBNTcwNTJENDM2Qg", 1, new Uuid(7, 1));
    }

    static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(NodeFiles.utf8(text));
        }
        return bytes.toByteArray();
    }

    static String line(String message) {
        return "[2026-09-21 14:13:20,000] INFO " + message + " (kafka.server.BrokerServer)\n";
    }

    private byte[] secret(String place) {
        return NodeFiles.utf8(word + "-" + place);
    }

    private byte[] scram() {
        return DataValues.of(new UserScramCredentialRecord().setName("alice").setMechanism((byte) 1).setSalt(secret("salt"))
            .setStoredKey(secret(STORED)).setServerKey(secret("server")).setIterations(4096), 0);
    }

    /** Offsets 0 to 5, which Kafka can read. */
    byte[] known() {
        TopicRecord topic = new TopicRecord().setName("orders").setTopicId(new Uuid(3, 3));
        topic.unknownTaggedFields().add(new RawTaggedField(9, secret("tag")));
        return Batches.data(0, 1, TIME, scram(), config("ssl.keystore.password", word + "-dynamic"),
            config("listener.name.a.plain.sasl.jaas.config", "a.Module required \n user_b$c=\"" + word + "-jaas\";"),
            config("plugin.setting", word + "-plugin"), config("sasl.oauthbearer.jwks.endpoint.url", "https://a:" + word + "@b"),
            DataValues.of(topic, 0));
    }

    /** Offsets 6 to 14. */
    private byte[] unknown() {
        byte[] laterVersion = Damaging.set(scram(), 2, 9);
        Header[] headers = {new RecordHeader(word + "-name", secret("header"))};
        return Batches.join(
            Batches.data(6, 1, TIME, Batches.join(DataValues.hex("016300"), secret("type")), laterVersion,
                Batches.join(scram(), secret("rest")), secret("message"), DataValues.clusterId(77, word + "-like-an-id")),
            Batches.batch(11, 1, TIME, false, Compression.NONE,
                List.of(new SimpleRecord(TIME, secret("key"), DataValues.noOp(), headers))),
            Batches.control(12, 1, TIME, Control.raw(42, Batches.join(new byte[2], secret("control"))),
                Control.raw(5, Batches.join(DataValues.hex("0009000100"), secret("newer"))),
                Control.raw(Batches.join(DataValues.hex("00000005"), secret("control-key")), DataValues.hex("0000000100"))));
    }

    /** Offsets 15 to 20: a wrong checksum, a compressed batch and a torn tail, with sound batches between them. */
    private byte[] damaged() {
        byte[] torn = Batches.data(20, 1, TIME, config("ssl.key.password", word + "-torn"));
        return Batches.join(Damaging.flip(Batches.data(15, 1, TIME, scram()), 30, 1), noOp(16),
            Batches.batch(17, 1, TIME, false, Compression.gzip().build(), List.of(new SimpleRecord(TIME, null, scram()))),
            noOp(18), noOp(19), Damaging.cut(torn, torn.length - 2));
    }

    static byte[] noOp(long offset) {
        return Batches.data(offset, 1, TIME, DataValues.noOp());
    }

    Path write(Path folder) throws IOException {
        int sound = known().length + unknown().length;
        byte[] segment = Batches.join(known(), unknown(), damaged());
        String log = line("For input string: \"" + word + "-dynamic\"") + line("rejected " + word + "-jaas twice")
            + line("key " + Base64.getEncoder().encodeToString(secret(STORED))) + line(Arrays.toString(secret("salt")))
            + line("tried " + word + "-file, " + word + "-conf and " + word + "-env") + line("token=" + word + "-unheard")
            + line("[RaftManager id=1] (segmentBaseOffset=0,relativePositionInSegment=" + sound + ")")
            + line("[UnifiedLog partition=__cluster_metadata-0] LogSegment(baseOffset=0, size=" + segment.length + ")");
        String looks = " at 2026-09-21T14:13:21Z\n lock free\n file " + segment.length + " " + NodeFiles.segmentName(0) + "\n";
        empty().segment(0, segment).quorumState(1, 1)
            .inLog("00000000000000000000.index", ByteBuffer.allocate(8).putInt(15).putInt(sound).array())
            .checkpoint(6, 1, Checkpoints.fixed(1, TIME, TIME, scram()))
            .inLog(Checkpoints.partName(9, 1, 5), Checkpoints.fixed(1, TIME, TIME, scram()))
            .inLog(Checkpoints.deletedName(3, 1), Checkpoints.fixed(1, TIME, TIME, scram()))
            .inLog(NodeFiles.segmentName(0) + ".bak", segment).inLog("leader-epoch-checkpoint", secret("overwritten"))
            .file("bootstrap.checkpoint", Checkpoints.bootstrap(scram())).file("notes.txt", secret("foreign"))
            .file("kraft-audit-collect.txt", NodeFiles.utf8("kraft-audit collect 1\nhost a\ndirectory /data\n" + looks + looks))
            .write(folder.resolve("data"));
        new NodeDirectory().file("logs/server.log", NodeFiles.utf8(log)).file("logs/server.log.1.gz", gzip(log))
            .file("logs/wide.log", log.getBytes(StandardCharsets.UTF_16))
            .file("jaas.conf", NodeFiles.utf8("KafkaServer {\n a.Module required\n password=\"" + word + "-conf\";\n};\n"))
            .file("kafka.env", NodeFiles.utf8("KAFKA_NODE_ID=1\nKAFKA_SSL_KEY_PASSWORD=" + word + "-env\n"))
            .file("server.properties", NodeFiles.utf8("# " + word + "\nnode.id=1\nssl.key.password=" + word + "-file\n" + word
                + "\nnum.io.threads=8 " + word + "\nplugin.pin=" + word + "-pin\n"))
            .write(folder);
        return folder;
    }
}
