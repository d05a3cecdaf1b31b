package kraftaudit.replay.textlog.catalogue;

import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.reader.text.KnownWords;

/**
 * Makes an exception message fit to be shown. Exceptions quote bad settings and requests, so only what is known to be harmless
 * stays: {@link KnownWords}, short numbers, and the names of classes, paths, addresses and partitions. Values in quotes, in
 * braces and after an equals sign are replaced, and so is the word after one that announces a credential. The opening of a known
 * message stays whole.
 */
public final class Cleaner {
    /** Stands for what was left out. */
    public static final String HIDDEN = "(hidden)";
    private static final int LONGEST = 240;

    private static final String QUALIFIED_NAME = "[a-z]+(?:\\.[a-zA-Z][A-Za-z$_]{0,60}){1,12}(?:\\(\\))?";
    private static final Pattern HARMLESS = Pattern.compile(String.join("|",
        "[A-Za-z]?[a-z]{0,24}(?:['/-][a-z]{1,16}){0,3}", "[A-Z]{2,5}s?|I/O|[A-Z]+(?:_[A-Z]+){1,8}",
        "SCRAM-SHA-(?:256|512)|GSSAPI|OAUTHBEARER|PLAINTEXT|CONTROLLER|METADATA|KRaft|SSLEngine",
        "[A-Za-z][a-z]{1,20}(?:[A-Z][a-z]{1,20}){1,8}", "-?[0-9]{1,12}(?:\\.[0-9]{1,3}){0,3}(?:ms|s|-IV[0-9])?", QUALIFIED_NAME));
    private static final Pattern PARTITION = Pattern.compile("[a-z_][a-z_.-]{0,100}-[0-9]{1,4}");
    private static final Pattern PATH = Pattern.compile(String.join("|",
        "(?:[A-Z]:\\\\|\\.?/)[\\w.+-]{1,255}(?:[/\\\\][\\w.+-]{1,255}){1,30}/?",
        "(?:[\\w.-]{1,100}[/\\\\]){0,10}[\\w.-]{1,100}\\.(?:properties|conf|yaml|jks|p12|pem|keytab)"));
    /** A class, a path, an address or a partition. Its words are left to {@link #withOnly}. */
    private static final Pattern CHOSEN_NAME = Pattern.compile(String.join("|", "(?:[a-z]+\\.){2,12}(?:[A-Z]+[a-z]+\\$?){1,9}",
        PATH.pattern(), "[a-z0-9.-]{0,100}/?[a-z0-9.-]{1,100}:[0-9]{2,5}", PARTITION.pattern()));
    /** Fixed words and numbers of Kafka, ZooKeeper and TLS that look unusual. They stay unless credentials are the subject. */
    private static final Pattern KNOWN = Pattern.compile(String.join("|",
        "[0-9]{1,3}-[0-9]{1,3}", "(?:voters=|controller\\.quorum\\.voters=)?(?:Set\\(|Optional(?:Int|Long)?\\[)[0-9]{1,10}",
        "Optional(?:Int|Long)?\\.empty", "CONNECTING|CONNECTED|CLOSED", "topic-partition\\.uniqueId-delete", "lost\\+found",
        "process\\.roles=(?:broker|controller)(?:,(?:broker|controller))?",
        "replica\\(s", "name=(?:metadata|kraft|transaction|group)\\.version", "(?:bad|unsupported)_certificate",
        "(?:[A-Z][a-z]{1,20}){2,6}#[a-z]{1,20}(?:[A-Z][a-z]{1,20}){0,6}",
        "[a-z]{1,20}(?:[A-Z][a-z]{1,20}){1,6}\\((?:Optional\\.empty)?",
        "certificate_(?:unknown|expired|required|revoked)|handshake_failure|unknown_ca|protocol_version"));
    private static final String THREAD_COUNT = "Dynamic thread count update validation failed for [a-z.]{1,60}=[0-9]{1,9}, "
        + "value should (?:not be greater than double|be at least half) the current value [0-9]{1,9}";
    private static final String HOST = "[a-z0-9][a-z0-9.-]{0,100}";
    /** How some messages of Kafka and the JVM begin. They hold only numbers and the names of hosts, listeners or code. */
    private static final Pattern KNOWN_OPENING = Pattern.compile("(?:" + String.join("|", THREAD_COUNT,
        "Invalid value org\\.apache\\.kafka\\.common\\.config\\.ConfigException: " + THREAD_COUNT + " for configuration",
        "Configured node\\.id `[0-9]{1,10}` doesn't match stored node\\.id `[0-9]{1,10}'",
        "Unable to start acceptor for ListenerName\\([A-Z][A-Z0-9_-]{0,40}\\)",
        "Tried to apply FeatureLevelRecord FeatureLevelRecord\\(name='[a-z.]{1,40}', featureLevel=[0-9]{1,5}\\),",
        "Unknown leader endpoints \\(Endpoints\\(endpoints=\\{\\}\\)\\) after request or response with leader "
            + "\\([0-9]{1,10}\\)(?: and the voters VoterSet\\(voters=\\{\\}\\))?",
        "CoordinatorWriteEvent\\(name=[a-z-]{1,60}\\)", "Not(?:After|Before): \\w{3} \\w{3} [0-9]{2} [0-9:]{8}",
        "Unable to resolve host " + HOST + " in hosts file",
        "(?:" + HOST + ": ){1,2}(?:Name does not resolve|Name or service not known|Temporary failure in name resolution)",
        "Cannot invoke \"[\\w.$]{1,120}\\([\\w.$, ]{0,60}\\)\" because \"[\\w.]{1,40}\" is null") + ")(?= |$)");
    /** How Kafka prints a request, a response or a metadata record: the name of its generated class, and then its fields. */
    private static final Pattern GENERATED_CLASS = Pattern.compile(
        "((?:[A-Z][a-z]{1,20}){1,6}(?:RequestData|ResponseData|Record))\\([a-z][A-Za-z]{0,40}=");
    private static final Pattern IS_NAME = Pattern.compile(QUALIFIED_NAME);
    private static final Pattern JAAS_SECTION = Pattern.compile("(?:[a-z]{1,30}\\.)?Kafka(?:Server|Client)");
    private static final Set<String> KAFKAS_WORDS = Set.of("broker", "controller", "listeners", "lost+found");
    private static final Pattern OF_CREDENTIALS = Pattern.compile("(?i)passw|passphrase|pwd|secret|jaas|credential|login|token"
        + "|private|salt|api.?key|bearer");
    private static final Pattern ANNOUNCES = Pattern.compile("(?i).*(password|passwd|passphrase|pwd|secret|token|credentials?"
        + "|key|salt|bearer|value|string|input)[:,]?");
    private static final Pattern GRAMMAR = Pattern.compile("is|was|for|not|of|in|to|must|has|with|or|and|cannot|be");
    private static final Pattern INVALID_VALUE = Pattern.compile("(?s)(Invalid value ).*( for configuration )");
    private static final Pattern QUOTED = Pattern.compile("(?<![A-Za-z])(['\"`])(.*?)(?:\\1(?![A-Za-z])|$)");
    private static final Pattern BRACES = Pattern.compile("\\{.*(?:\\}|$)");
    private static final Pattern ASSIGNED = Pattern.compile(" ?= ?");
    private static final Pattern ZOOKEEPER_CODE = Pattern.compile("KeeperErrorCode=(?:[A-Z][a-z]{1,12}){2,4}");
    private static final Pattern WORD = Pattern.compile("([(\\[]*+)(.*?)([)\\].,:;!?]*)");

    private Cleaner() {
    }

    /** The message on one line of at most 240 characters. */
    public static String clean(String message) {
        String text = message.substring(0, Math.min(message.length(), 4 * LONGEST));
        boolean sensitive = OF_CREDENTIALS.matcher(message).find();
        Matcher opening = KNOWN_OPENING.matcher(text);
        StringBuilder cleaned = new StringBuilder(!sensitive && opening.lookingAt() && opening.end() <= LONGEST ? opening.group()
            : "");
        text = text.substring(cleaned.length());
        text = INVALID_VALUE.matcher(text).replaceFirst("$1" + HIDDEN + "$2");
        text = BRACES.matcher(text).replaceFirst(HIDDEN);
        text = QUOTED.matcher(text).replaceAll(quoted -> isName(quoted.group(2), sensitive)
            ? Matcher.quoteReplacement(quoted.group(2)) : HIDDEN);
        boolean announced = false;
        String previous = "";
        for (String word : ASSIGNED.matcher(text).replaceAll("=").strip().split("\\s+")) {
            boolean grammar = GRAMMAR.matcher(word).matches();
            String shown = announced && !grammar ? HIDDEN : shown(word, sensitive);
            announced = ANNOUNCES.matcher(word).matches() || announced && (word.equals("is") || word.equals("was"));
            if (cleaned.length() + shown.length() > LONGEST) {
                return cleaned + " ...";
            }
            if (!shown.equals(HIDDEN) || !previous.equals(HIDDEN)) {
                cleaned.append(cleaned.length() == 0 ? "" : " ").append(shown);
            }
            previous = shown;
        }
        return cleaned.toString().strip();
    }

    /** Hides the words of a cleaned message that the capture does not have. Its names are known only after all its files. */
    public static String withOnly(String cleaned, KnownWords words) {
        return words.hideOthers(cleaned, piece -> isOfKafka(piece) ? piece : HIDDEN);
    }

    /** Whether cleaning has left something out of an exception's message. */
    public static boolean isPartlyHidden(String cleaned) {
        return cleaned.contains(HIDDEN);
    }

    /** Kafka names a method as {@code Class#method}. */
    private static boolean isOfKafka(String piece) {
        return KnownWords.areKafkas(piece.replace('#', '.'));
    }

    private static boolean isName(String quoted, boolean sensitive) {
        return JAAS_SECTION.matcher(quoted).matches()
            || !sensitive && (IS_NAME.matcher(quoted).matches() || KAFKAS_WORDS.contains(quoted));
    }

    private static String shown(String word, boolean sensitive) {
        Matcher parts = WORD.matcher(word);
        if (word.startsWith(HIDDEN) || word.length() > LONGEST || !parts.matches()) {
            return HIDDEN;
        }
        String core = parts.group(2);
        if (CHOSEN_NAME.matcher(core).matches()) {
            return word;
        }
        if (!isOfKafka(core.replaceFirst("=.*", ""))) {
            return HIDDEN;
        }
        if (!sensitive && KNOWN.matcher(core).matches()) {
            return word;
        }
        Matcher generated = GENERATED_CLASS.matcher(core);
        if (!sensitive && generated.lookingAt()) {
            return generated.group(1) + HIDDEN;
        }
        int equals = core.indexOf('=');
        if (equals < 0) {
            return HARMLESS.matcher(core).matches() || IS_NAME.matcher(core + ")").matches() ? word : HIDDEN;
        }
        if (ZOOKEEPER_CODE.matcher(core).matches() && KnownWords.areKafkas(core)) {
            return word;
        }
        String key = core.substring(0, equals);
        if (!HARMLESS.matcher(key).matches()) {
            return HIDDEN;
        }
        boolean isNumber = !sensitive && core.substring(equals + 1).matches("-?[0-9]{1,12}");
        // A bracket that the value opened goes with it.
        boolean opens = core.indexOf('(', equals) >= 0 || core.indexOf('[', equals) >= 0;
        String after = opens ? parts.group(3).replaceFirst("^[)\\]]", "") : parts.group(3);
        return isNumber ? word : parts.group(1) + key + "=" + HIDDEN + after;
    }
}
