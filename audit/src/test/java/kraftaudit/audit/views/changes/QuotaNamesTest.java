package kraftaudit.audit.views.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.written.Batches;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import org.apache.kafka.common.metadata.ClientQuotaRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The name of a user with a certificate has commas, as the printed name of a quota has between its parts. */
class QuotaNamesTest {
    @Test
    void filtersMatchWholeParts(@TempDir Path folder) throws Exception {
        new NodeDirectory().segment(0, Batches.data(0, 1, 1_795_983_200_000L, quota(1, "user", "CN=a"),
            quota(2, "user", "CN=a, OU=b"), quota(3, "client-id", "app", "user", "CN=a"),
            quota(4, "client-id", "app, user CN=a"))).write(folder);
        CaptureInput capture = CaptureLoader.load(List.of(folder), Pipe.Settings.defaults());
        List<Entity> quotas = capture.analyses().get(0).end().orElseThrow().entities(Kind.QUOTA).toList();

        assertEquals(List.of("1.0", "2.0", "3.0", "4.0"), rates(quotas, null, null));
        assertEquals(List.of("1.0", "3.0"), rates(quotas, null, "User:CN=a"));
        assertEquals(List.of("2.0"), rates(quotas, null, "CN=a, OU=b"));
        assertEquals(List.of("1.0", "3.0"), rates(quotas, "CN=a", null));
    }

    private static List<String> rates(List<Entity> quotas, String name, String principal) {
        Wanted wanted = new Wanted(Set.of(), Optional.ofNullable(name), OptionalInt.empty(), Optional.ofNullable(principal));
        return quotas.stream().filter(wanted::wants).map(quota -> quota.value("producer_byte_rate").toString()).sorted().toList();
    }

    private static byte[] quota(double rate, String... typesAndNames) {
        ClientQuotaRecord record = new ClientQuotaRecord().setKey("producer_byte_rate").setValue(rate);
        for (int i = 0; i < typesAndNames.length; i += 2) {
            record.entity().add(new ClientQuotaRecord.EntityData().setEntityType(typesAndNames[i])
                .setEntityName(typesAndNames[i + 1]));
        }
        return DataValues.of(record, 0);
    }
}
