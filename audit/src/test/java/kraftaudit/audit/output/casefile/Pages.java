package kraftaudit.audit.output.casefile;

/** Reads the text of a report in HTML. */
public final class Pages {
    private Pages() {
    }

    /** The text between two pieces of markup. */
    public static String text(String html, String from, String to) {
        int start = html.indexOf(from);
        return html.substring(start, html.indexOf(to, start)).replaceAll("<[^>]*>", " ").replace("&#39;", "'")
            .replace("&quot;", "\"").replaceAll("\\s+", " ");
    }

    public static String pageOne(String html) {
        return text(html, "<header>", "</header>");
    }
}
