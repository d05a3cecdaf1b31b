package kraftaudit.audit.cli;

import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.reader.capture.Capture;

/** Reads and replays the capture of a command. Tests replace it to run many commands on a capture that was loaded once. */
interface Loader {
    Loader FROM_FILES = CaptureLoader::load;

    CaptureInput load(Capture capture, Pipe.Settings settings, CaptureLoader.Progress progress, boolean hashes);
}
