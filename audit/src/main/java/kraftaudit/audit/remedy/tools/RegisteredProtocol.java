package kraftaudit.audit.remedy.tools;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.record.DecodedRecord;
import kraftaudit.reader.record.Decoder;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.quorum.evidence.Registrations;
import kraftaudit.replay.quorum.evidence.Registrations.Registration;

/**
 * The security protocol of the listener on which the controllers call each other, as the newest registration has it.
 *
 * @param name such as {@code SASL_SSL}; empty if no controller has registered, or its record cannot be read again
 */
record RegisteredProtocol(Optional<String> name) {
    /** In the order of the ids in Kafka's SecurityProtocol. */
    private static final List<String> NAMES = List.of("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL");
    private static final int REGISTER_CONTROLLER = 27;

    /** Only a cluster without settings needs this field, so the record is read again instead of keeping it for all. */
    static RegisteredProtocol of(Analysis analysis) {
        if (analysis.cluster().main().isEmpty()) {
            return new RegisteredProtocol(Optional.empty());
        }
        return analysis.derived(RegisteredProtocol.class, self -> new RegisteredProtocol(Registrations.of(self.quorum())
            .current().stream()
            .filter(Registration::controller).max(Comparator.comparingLong(Registration::from))
            .flatMap(newest -> self.cluster().copy(newest.copy()).flatMap(copy -> read(copy.scan(), newest.at())))));
    }

    private static Optional<String> read(DirectoryScan directory, RecordAt at) {
        Optional<CapturedFile> file = Stream.concat(directory.segments().stream(), directory.checkpoints().stream())
            .map(Scan::file).filter(one -> one.name().equals(at.place().file())).findFirst();
        try {
            return file.isEmpty() ? Optional.empty() : read(Batches.open(file.get()), at);
        } catch (IOException gone) {
            return Optional.empty();
        }
    }

    private static Optional<String> read(Batches batches, RecordAt at) throws IOException {
        batches.skipToPosition(at.place().position());
        while (batches.nextBatch() && batches.batchPosition() <= at.place().position()) {
            while (batches.nextRecord()) {
                if (batches.key() == REGISTER_CONTROLLER && batches.offset() == at.offset()) {
                    DecodedRecord values = new DecodedRecord();
                    Decoder.Outcome outcome = batches.decode(new Decoder(Schemas.builtIn(), false), values);
                    return outcome == Decoder.Outcome.DECODED ? ofFirstEndpoint(values) : Optional.empty();
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> ofFirstEndpoint(DecodedRecord values) {
        int endpoints = values.field(DecodedRecord.ROOT, "endPoints");
        if (values.count(endpoints) == 0) {
            return Optional.empty();
        }
        long id = values.number(values.field(values.first(endpoints), "securityProtocol"));
        return id >= 0 && id < NAMES.size() ? Optional.of(NAMES.get((int) id)) : Optional.empty();
    }
}
