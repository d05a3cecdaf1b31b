package kraftaudit.reader.deployment;

/** A file has settings in a form that is not read. The message is a noun phrase that names the form, and quotes nothing. */
public final class NotReadable extends Exception {
    private static final long serialVersionUID = 1L;

    NotReadable(String form) {
        super(form, null, false, false);
    }
}
