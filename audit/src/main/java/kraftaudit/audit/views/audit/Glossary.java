package kraftaudit.audit.views.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import kraftaudit.audit.print.Bundled;

/** What the terms in reports mean. The resource {@code glossary.txt} has the text. */
public final class Glossary {
    private static final String SECTION = "= ";
    private static final List<Term> TERMS = read();

    /** @param names the usual name first */
    record Term(String section, List<String> names, String meaning) {
        private boolean isCalled(String wanted) {
            return names.stream().map(Glossary::plain).anyMatch(name -> wanted.equals(name) || wanted.equals(name + "s"));
        }

        private boolean hasWord(String wanted) {
            return List.of(names.get(0).split(" ")).contains(wanted);
        }
    }

    private Glossary() {
    }

    private static List<Term> read() {
        String text = Bundled.text(Glossary.class, "glossary.txt");
        List<Term> terms = new ArrayList<>();
        String section = "";
        for (String line : text.replaceAll("\\R +", " ").lines().toList()) {
            if (line.startsWith(SECTION)) {
                section = line.substring(SECTION.length());
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                String[] namesAndMeaning = line.split(": ", 2);
                terms.add(new Term(section, List.of(namesAndMeaning[0].split(" \\| ")), namesAndMeaning[1]));
            }
        }
        return List.copyOf(terms);
    }

    static List<Term> terms() {
        return TERMS;
    }

    /** The usual name of every term, in the order in which a newcomer meets them. */
    public static List<String> words() {
        return TERMS.stream().map(term -> term.names().get(0)).toList();
    }

    /** What a term means, in any spelling: {@code log start} finds {@code LOG_START}. */
    public static Optional<String> find(String word) {
        String wanted = plain(word);
        Optional<Term> found = TERMS.stream().filter(term -> term.isCalled(wanted)).findFirst();
        if (found.isEmpty()) {
            // One word of a term is enough: "watermark" finds "high watermark".
            found = TERMS.stream().filter(term -> term.hasWord(wanted)).findFirst();
        }
        return found.map(Term::meaning);
    }

    private static String plain(String word) {
        return word.strip().toLowerCase(Locale.ROOT).replace('_', ' ').replace('-', ' ');
    }
}
