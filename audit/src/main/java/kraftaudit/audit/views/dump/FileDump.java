package kraftaudit.audit.views.dump;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Damage;
import kraftaudit.reader.batch.Region;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Zeros;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.record.JsonText;

/** Dumps one segment or checkpoint. */
final class FileDump {
    /** The first stretch is short so that its lines appear at once. Each further one is twice as long, up to the longest. */
    private static final int FIRST_STRETCH = 16 << 10;
    private static final int LONGEST_STRETCH = 128 << 10;
    /**
     * A longer stretch contains a huge batch, whose text may be many times as long. Such stretches are rendered one at a
     * time.
     */
    private static final int LARGE = 2 << 20;
    private static final int HEX_PIECE = 1 << 20;

    private final Dump dump;
    private final CapturedFile file;
    private final Wanted wanted;
    private final Workers workers;
    private final Batches batches;
    private final Stretches stretches;
    /** Damage that is shown only if what follows shows that it may be in the range. */
    private final List<Stretches.Unsound> held = new ArrayList<>();
    private boolean headed;

    FileDump(Dump dump, CapturedFile file, Wanted wanted, Optional<CommitStatus> commits, Workers workers) throws IOException {
        this.dump = dump;
        this.file = file;
        this.wanted = wanted;
        this.workers = workers;
        this.batches = Batches.open(file);
        this.stretches = new Stretches(batches);
        workers.each(rendering -> rendering.open(batches.beside(), file, wanted, commits));
    }

    void run() throws IOException, OutputFailed {
        boolean emptyThere = batches.readable() == 0 && wanted.position().orElse(-1) == 0;
        if (emptyThere) {
            dump.heading(file);
            headed = true;
        } else if (wanted.rows(RowType.FILE)) {
            heading();
        }
        if (wanted.to() < Long.MAX_VALUE) {
            if (file.kind() == FileKind.SEGMENT && batches.namedOffset().orElse(0) > wanted.to()) {
                return;
            }
            stretches.stopAt(wanted.to() + 1);
        }
        if (wanted.position().isPresent()) {
            stretches.skipToPosition(wanted.position().getAsLong());
        } else if (wanted.from() > 0) {
            stretches.skipToOffset(wanted.from());
        }
        stretches();
    }

    private void stretches() throws IOException, OutputFailed {
        int most = FIRST_STRETCH;
        try {
            for (Optional<Stretches.Stretch> next = stretches.next(most); next.isPresent()
                && !workers.limitReached(); next = stretches.next(most)) {
                boolean isPast = false;
                switch (next.get()) {
                    case Stretches.SoundBatches sound -> {
                        showHeld(OptionalLong.of(sound.baseOffset()));
                        sound(sound);
                        most = Math.min(2 * most, LONGEST_STRETCH);
                        isPast = wanted.position().isPresent() && sound.end() > wanted.position().getAsLong();
                    }
                    case Stretches.Unsound unsound when wanted.region(unsound.region(), unsound.expectedOffset()) -> {
                        held.add(unsound);
                        if (wanted.from() == 0) {
                            showHeld(OptionalLong.empty());
                        }
                    }
                    case Stretches.Unsound _ -> { }
                }
                if (isPast) {
                    break;
                }
            }
            writeAll();
            if (!workers.limitReached()) {
                showHeld(OptionalLong.empty());
            }
        } finally {
            workers.dropAll();
        }
    }

    private void sound(Stretches.SoundBatches sound) throws IOException, OutputFailed {
        boolean large = sound.end() - sound.position() > LARGE;
        if (large) {
            writeAll();
        }
        while (!workers.hasIdle() || workers.firstIsDone()) {
            writeFirst();
        }
        Rendering rendering = workers.take();
        rendering.prepare(sound, workers.left());
        workers.give(rendering, large);
        while (workers.firstIsDone()) {
            writeFirst();
        }
    }

    private void writeAll() throws IOException, OutputFailed {
        while (workers.hasGiven()) {
            writeFirst();
        }
    }

    private void writeFirst() throws IOException, OutputFailed {
        Rendering done = workers.await();
        try {
            if (done.out().raw().length() > 0) {
                heading();
                dump.output().write(done.out());
            }
        } finally {
            workers.giveBack(done);
        }
    }

    private void heading() throws OutputFailed {
        if (!headed && (wanted.rows(RowType.FILE) || dump.options().format() == DumpOptions.Format.TEXT)) {
            dump.heading(file);
        }
        headed = true;
    }

    /** @param nextOffset base offset of the first sound batch after the damage; empty if there is none */
    private void showHeld(OptionalLong nextOffset) throws IOException, OutputFailed {
        if (!held.isEmpty() && (nextOffset.isEmpty() || nextOffset.getAsLong() > wanted.from())) {
            writeAll();
            for (Stretches.Unsound unsound : held) {
                heading();
                region(unsound.region(), unsound.expectedOffset());
            }
        }
        held.clear();
    }

    private void region(Region region, OptionalLong expectedOffset) throws OutputFailed {
        JsonText line = dump.line();
        switch (region) {
            case Zeros zeros -> dump.lines().zeros(line, zeros);
            case Damage damage -> {
                dump.lines().damage(line, damage, expectedOffset);
                if (dump.options().hex()) {
                    bytes(line, damage);
                }
            }
            case Run _ -> { }
        }
        dump.flushLine();
    }

    private void bytes(JsonText line, Damage damage) throws OutputFailed {
        if (!dump.options().showSecrets()) {
            dump.lines().bytesMasked(line, damage.position(), damage.length());
            return;
        }
        long end = Math.min(damage.position() + damage.length(), batches.readable());
        for (long at = damage.position(); at < end; at += HEX_PIECE) {
            dump.lines().bytes(line, batches, (int) at, (int) Math.min(HEX_PIECE, end - at));
            dump.flushLine();
        }
    }
}
