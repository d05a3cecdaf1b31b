package kraftaudit.reader.text;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An export in HTML. Every tag ends a line, except those that only format text. */
final class PageRecords extends Records {
    private static final Pattern START =
        Pattern.compile("(?i)\\s*+<(!doctype|!--|\\?xml|(html|head|meta|style|body|table|tr|div|pre|p|ul)[\\s>])");
    private static final Pattern INLINE = Pattern.compile("(?is)/?(span|font|b|i|em|strong|mark|a|wbr)\\b.*");
    private static final Pattern NO_TEXT = Pattern.compile("(?is)(style|script|title|th)\\b.*");
    private static final Pattern ENTITY = Pattern.compile("&(?:#([0-9]{1,4})|#[xX](\\p{XDigit}{1,4})|([a-z]{2,4}));");
    private static final Map<String, String> NAMED = Map.of("lt", "<", "gt", ">", "amp", "&", "quot", "\"", "apos", "'",
        "nbsp", " ");
    private static final int HEX = 16;
    private static final int LONGEST_TAG = 16;

    private final Reader in;
    private long number = 1;
    private boolean inText = true;

    PageRecords(Reader in) {
        this.in = new BufferedReader(in);
    }

    /** Whether a good part of a page's text is a log. Documentation only quotes one here and there. */
    static boolean isLog(String page) throws IOException {
        if (!START.matcher(page).lookingAt()) {
            return false;
        }
        PageRecords records = new PageRecords(new StringReader(page));
        long all = 0;
        long ofLog = 0;
        int entries = 0;
        for (Line line = records.next(); line != null; line = records.next()) {
            boolean isEntry = line.stamp().isKnown();
            boolean isSetting = line.text().startsWith("\t") && line.text().contains(" = ");
            entries += isEntry ? 1 : 0;
            all += line.text().length();
            ofLog += isEntry || isSetting || line.isFrame() ? line.text().length() : 0;
        }
        return entries > 1 && ofLog * 2 > all;
    }

    @Override
    boolean advance() throws IOException {
        StringBuilder text = new StringBuilder();
        long first = number;
        boolean isText = inText;
        int next = read();
        while (next >= 0 && next != '\n' && (next != '<' || skipsInlineTag())) {
            if (next != '<' && text.length() < Lines.LONGEST) {
                text.append((char) next);
            }
            next = read();
        }
        if (isText && !text.toString().isBlank()) {
            add(first, 0, "", ENTITY.matcher(text).replaceAll(entity -> Matcher.quoteReplacement(character(entity))));
        }
        return next >= 0 || !text.isEmpty();
    }

    private int read() throws IOException {
        int next = in.read();
        number += next == '\n' ? 1 : 0;
        return next;
    }

    /** Reads to the end of a tag. False if it ends a line. */
    private boolean skipsInlineTag() throws IOException {
        StringBuilder tag = new StringBuilder();
        for (int next = read(); next >= 0 && next != '>'; next = read()) {
            if (tag.length() < LONGEST_TAG) {
                tag.append((char) next);
            }
        }
        inText = !NO_TEXT.matcher(tag).matches();
        return INLINE.matcher(tag).matches();
    }

    private static String character(MatchResult entity) {
        if (entity.group(3) != null) {
            return NAMED.getOrDefault(entity.group(3), entity.group());
        }
        boolean isDecimal = entity.group(1) != null;
        return Character.toString(isDecimal ? Integer.parseInt(entity.group(1)) : Integer.parseInt(entity.group(2), HEX));
    }
}
