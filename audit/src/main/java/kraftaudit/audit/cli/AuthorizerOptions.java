package kraftaudit.audit.cli;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import kraftaudit.replay.access.Authorizer;
import picocli.CommandLine.Option;

/** The settings of Kafka's authorizer, which are not in the log. */
final class AuthorizerOptions {
    @Option(names = "--super-users", paramLabel = "LIST",
        description = "super.users, such as 'User:admin;User:kafka', or '' for none (default: from server.properties)")
    private List<String> superUsers = List.of();

    @Option(names = {"--allow-everyone-if-no-acl-found", "--allow-everyone"}, paramLabel = "true|false", arity = "1",
        description = "allow.everyone.if.no.acl.found (default: from server.properties)")
    private Optional<Boolean> allowEveryone = Optional.empty();

    boolean isGiven() throws WrongUsage {
        return given().superUsers().isPresent() || allowEveryone.isPresent();
    }

    Authorizer given() throws WrongUsage {
        Set<String> users = Authorizer.principals(String.join(";", superUsers));
        for (String user : new TreeSet<>(users)) {
            if (!user.contains(":") || user.matches("(?s).*, *User:.*")) {
                throw new WrongUsage("--super-users: expected principals such as User:admin with ';' between them, got '"
                    + user + "'");
            }
        }
        return new Authorizer(Optional.of(users).filter(any -> !superUsers.isEmpty()), Set.of(), allowEveryone, true);
    }
}
