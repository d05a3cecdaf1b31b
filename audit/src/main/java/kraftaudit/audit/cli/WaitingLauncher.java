package kraftaudit.audit.cli;

import java.util.Optional;

/**
 * The script that has started this process and waits for it. Java exits with 1 if it cannot start, and with 0 after an option
 * such as {@code -Xshare:dump}. The script tells those from a verdict, because we exit with 100 and 101 instead.
 */
final class WaitingLauncher extends Thread {
    static final String PROPERTY = "kraftaudit.launched";
    private static final boolean IS_THERE = Boolean.getBoolean(PROPERTY);
    private static final int VERDICTS = 100;
    private static final int KILLED = 137;
    private static final int PAUSE_MILLIS = 200;

    private WaitingLauncher() {
        super("launcher");
        setDaemon(true);
    }

    /** The code with which this process exits, so that the user gets the given one. */
    static int encoded(int code) {
        return IS_THERE && (code == ExitCode.NOTHING || code == ExitCode.FINDINGS) ? VERDICTS + code : code;
    }

    /** Ends this process if the script is killed, because a script cannot pass SIGKILL on. */
    static void watch() {
        if (IS_THERE) {
            new WaitingLauncher().start();
        }
    }

    @Override
    public void run() {
        Optional<Long> launcher = parent();
        try {
            // An orphan gets another parent. None at all only means that the system could not tell.
            for (Optional<Long> now = launcher; launcher.isPresent(); now = parent()) {
                if (now.isPresent() && !now.equals(launcher)) {
                    System.exit(KILLED);
                }
                sleep(PAUSE_MILLIS);
            }
        } catch (InterruptedException _) {
            interrupt();
        }
    }

    static Optional<Long> parent() {
        return ProcessHandle.current().parent().map(ProcessHandle::pid);
    }
}
