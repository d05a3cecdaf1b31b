package kraftaudit.reader.collect;

import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import kraftaudit.reader.capture.FileNames;

/** Tells a {@link TermWatcher} at once when Kafka replaces {@code quorum-state}. Without it, more ends of terms are missed. */
final class StateChanges implements AutoCloseable {
    private final WatchService service;
    private final Map<WatchKey, TermWatcher> watchers = new ConcurrentHashMap<>();

    StateChanges(WatchService service) {
        this.service = service;
        Thread thread = new Thread(this::pass, "quorum-state");
        thread.setDaemon(true);
        thread.start();
    }

    /** Each round calls this again, because the folder can have been replaced. */
    void watch(Path directory, TermWatcher watcher) throws IOException {
        watchers.keySet().removeIf(key -> !key.isValid());
        watchers.put(directory.resolve(FileNames.METADATA_FOLDER).register(service, StandardWatchEventKinds.ENTRY_CREATE),
            watcher);
    }

    private void pass() {
        try {
            while (true) {
                WatchKey key = service.take();
                key.pollEvents();
                key.reset();
                TermWatcher watcher = watchers.get(key);
                if (watcher != null) {
                    watcher.look();
                }
            }
        } catch (ClosedWatchServiceException | InterruptedException ended) {
            // The collector was closed.
        }
    }

    @Override
    public void close() throws IOException {
        service.close();
    }
}
