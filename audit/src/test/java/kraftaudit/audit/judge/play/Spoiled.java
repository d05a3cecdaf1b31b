package kraftaudit.audit.judge.play;

import java.io.Serial;

/** Something happened that was not played, so the history has no reliable truth. */
final class Spoiled extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1;

    Spoiled(String reason) {
        super(reason);
    }
}
