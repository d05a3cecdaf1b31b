package kraftaudit.audit.remedy.members;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import kraftaudit.audit.facts.settings.Logins;
import kraftaudit.audit.remedy.tools.KafkaTools;
import kraftaudit.reader.event.Endpoint;

/** What a new controller needs before the others accept it. No file shows its certificate or its login. */
record Credentials(Members members) {
    private String protocol() {
        return new KafkaTools(members.analysis()).controllerProtocol().orElse("PLAINTEXT");
    }

    private List<Logins> ofVoters() {
        return members.settingsOfVoters().stream().map(Logins::new).toList();
    }

    /** Whether the controllers go by certificates, list one for each of them as a super user, and have none for this host. */
    boolean lackPrincipalOf(Endpoint address) {
        Pattern host = Pattern.compile("(?i)[:=]" + Pattern.quote(address.host()) + "($|[,.])");
        return protocol().equals("SSL") && ofVoters().stream().flatMap(voter -> voter.superUsers().stream())
            .anyMatch(users -> users.size() >= members.listings().voters().size()
                && users.stream().anyMatch(user -> !user.equals(Logins.ANONYMOUS))
                && users.stream().noneMatch(host.asPredicate()));
    }

    /** Whether a controller may be refused for its principal. */
    boolean mayRefuse() {
        return !protocol().equals("PLAINTEXT")
            && (ofVoters().isEmpty() || ofVoters().stream().anyMatch(voter -> voter.authorizer().isPresent()));
    }

    boolean mayHideScram() {
        return protocol().startsWith("SASL") && ofVoters().stream().allMatch(voter -> voter.mechanism().isEmpty());
    }

    /** Sentences for the step that sets up a new machine. */
    List<String> ofNewMachine() {
        List<String> sentences = new ArrayList<>();
        if (protocol().endsWith("SSL")) {
            sentences.add("Give it a key store with a certificate for its own host name, which the other nodes trust.");
        }
        if (protocol().startsWith("SASL")) {
            sentences.add("Give it the same SASL login and users, including any JAAS file.");
        }
        return sentences;
    }

    /** Why several voters with these settings could not elect a leader after a full restart, as a clause. */
    Optional<String> preventElection() {
        if (ofVoters().stream().anyMatch(Logins::usesScram)) {
            return Optional.of("voters that log in to each other with SCRAM cannot elect a leader after a full restart; "
                + "change " + Logins.MECHANISM + " first");
        }
        if (ofVoters().stream().anyMatch(Logins::lacksNodes)) {
            return Optional.of("the voters could not elect a leader after a full restart, as their principals are not in "
                + "super.users; add them first");
        }
        return Optional.empty();
    }

    /** A way of logging in or of authorizing with which no plan has been tested, such as {@code the SASL mechanism GSSAPI}. */
    Optional<String> untested() {
        if (ofVoters().stream().anyMatch(voter -> voter.authorizer().isPresent() && !voter.hasStandardAuthorizer())) {
            return Optional.of("another authorizer than Kafka's own");
        }
        return ofVoters().stream().flatMap(voter -> voter.mechanism().stream()).filter(name -> !name.equals("PLAIN"))
            .findFirst().map(name -> "the SASL mechanism " + name);
    }
}
