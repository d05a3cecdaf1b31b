package kraftaudit.audit.facts.replicas;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.folder.DirectoryNotes;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.state.Brokers;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Origin;

/**
 * Whether {@code collect} saw that a broker's machine has stayed up. The operating system then still has all that the process
 * wrote, however that ended.
 */
final class Uptime {
    /** The clocks of the broker and the controller can differ. */
    private static final Duration CLOCK_MARGIN = Duration.ofSeconds(10);

    private Uptime() {
    }

    static boolean coversProcess(NodeCopy node, Entity registration) {
        Optional<Origin> registered = registration.origin("brokerEpoch");
        if (registered.isEmpty() || node.disks().isEmpty()) {
            return false;
        }
        Instant latest = Instant.ofEpochMilli(registered.get().timestamp()).minus(CLOCK_MARGIN);
        // A checkpoint is later than the registration in it, so it only shows that the process ran if the broker was online.
        boolean ranThen = !registered.get().checkpoint() || !Brokers.TRUE.equals(registration.value(Brokers.FENCED));
        return ranThen && node.disks().stream().allMatch(disk -> isOnOwnHost(disk, registration) && wasUpAt(disk, latest));
    }

    /** The uptime of a rescue machine or a repair pod says nothing. */
    private static boolean isOnOwnHost(Disk disk, Entity registration) {
        String host = disk.notes().map(CopyNotes::host).orElse("");
        return !host.isEmpty() && !host.startsWith("localhost") && registration.names(Brokers.ENDPOINTS).stream()
                .anyMatch(listener -> listener.matches(".*://" + Pattern.quote(host) + "[.:].*"));
    }

    private static boolean wasUpAt(Disk disk, Instant time) {
        return disk.files().stream().filter(file -> file.kind() == FileKind.COPY_NOTES)
            .flatMap(file -> DirectoryNotes.read(file).upSince().stream()).anyMatch(time::isAfter);
    }
}
