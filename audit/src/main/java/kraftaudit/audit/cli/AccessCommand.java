package kraftaudit.audit.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.cli.shell.Formats;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Rows;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.table.GenerationPeriod;
import kraftaudit.audit.views.access.AccessRow;
import kraftaudit.audit.views.access.AccessText;
import kraftaudit.audit.views.access.ClusterAccess;
import kraftaudit.audit.views.changes.MissingLog;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.access.AccessQuery;
import kraftaudit.replay.access.Hosts;
import kraftaudit.replay.access.Operation;
import kraftaudit.replay.access.Resource;
import kraftaudit.replay.access.ResourceType;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Who could do what. */
@Command(addMethodSubcommands = false, name = "access",
    header = "who could do what to which resource, at a moment or during a period",
    synopsisHeading = "Usage: ", customSynopsis = "kraft-audit access [options] PATH...",
    description = {"", "Evaluates the ACLs as Kafka's StandardAuthorizer does, and names those that decide. Without --at,",
        "--since or --until it answers for the end of the log.", ""},
    footer = {"", "Examples:", "  kraft-audit access --topic orders --operation read /captures",
        "  kraft-audit access --principal alice --at 2026-12-01T02:13Z /captures",
        "  kraft-audit access --since 2026-10-01 --until 2026-12-31 --format csv /captures > access.csv"})
final class AccessCommand extends CaptureCommand {
    @Mixin
    private FormatOption format;

    @Mixin
    private AuthorizerOptions authorizer;

    @Option(names = "--topic", paramLabel = "NAME", description = "this topic; a name can have * and ? in it")
    private List<String> topics = List.of();

    @Option(names = "--group", paramLabel = "NAME", description = "this group")
    private List<String> groups = List.of();

    @Option(names = "--cluster", description = "the cluster itself")
    private boolean cluster;

    @Option(names = "--transactional-id", paramLabel = "NAME", description = "this transactional id")
    private List<String> transactionalIds = List.of();

    @Option(names = "--delegation-token", paramLabel = "ID", description = "this delegation token")
    private List<String> tokens = List.of();

    @Option(names = "--user-principal", paramLabel = "NAME", description = "this user as a resource, for whom tokens are made")
    private List<String> users = List.of();

    @Option(names = "--principal", paramLabel = "NAME", description = "what this principal could do, such as alice or User:alice")
    private Optional<String> principal = Optional.empty();

    @Option(names = "--host", paramLabel = "ADDRESS", description = "from this IP address; * is any address that no ACL names")
    private Optional<String> host = Optional.empty();

    @Option(names = "--operation", paramLabel = "OPERATION", split = ",", converter = OperationConverter.class,
        description = "only these: ${COMPLETION-CANDIDATES}")
    private List<Operation> operations = List.of();

    @Option(names = "--at", paramLabel = "MOMENT", converter = MomentConverter.class,
        description = "the answer at this moment (default end)")
    private Optional<Moment> at = Optional.empty();

    @Option(names = "--since", paramLabel = "MOMENT", converter = MomentConverter.class,
        description = "the first moment of a period; 0 is the beginning of the log")
    private Optional<Moment> since = Optional.empty();

    @Option(names = "--until", paramLabel = "MOMENT", converter = MomentConverter.class,
        description = "the last moment of a period: a date includes that day, an offset is exclusive")
    private Optional<Moment> until = Optional.empty();

    /** Takes {@code DescribeConfigs}, as kafka-acls does, and {@code describe-configs}. */
    static final class OperationConverter implements ITypeConverter<Operation> {
        @Override
        public Operation convert(String value) {
            return Stream.of(Operation.values())
                .filter(one -> one.name().replace("_", "").equalsIgnoreCase(value.replaceAll("[-_ ]", ""))).findFirst()
                .orElseThrow(() -> new TypeConversionException("expected one of " + English.list(List.of(Operation.values()))
                    + ", got '" + value + "'"));
        }
    }

    @Override
    public Formats formats() {
        return new Formats(AccessRow.TABLE.header(), Map.of("access", AccessRow.class));
    }

    @Override
    void check() throws WrongUsage {
        if (at.isPresent() && isPeriod()) {
            throw new WrongUsage("--at is one moment: give either --at, or --since and --until");
        }
        if (host.isPresent() && query().host().isEmpty()) {
            throw new WrongUsage("--host: expected an IP address, got '" + host.get() + "'");
        }
        if (principal.isPresent()) {
            InputOptions.named("--principal", principal.get());
        }
        for (Resource resource : query().resources()) {
            InputOptions.named(resource.type().toString(), resource.name());
        }
        authorizer.given();
    }

    private boolean isPeriod() {
        return since.isPresent() || until.isPresent();
    }

    private Optional<String> address() {
        return host.filter(Hosts.ANY::equals).or(() -> host.flatMap(Hosts::canonical));
    }

    private AccessQuery query() {
        List<Resource> resources = new ArrayList<>(cluster ? List.of(Resource.CLUSTER) : List.of());
        Map.of(ResourceType.TOPIC, topics, ResourceType.GROUP, groups, ResourceType.TRANSACTIONAL_ID, transactionalIds,
                ResourceType.DELEGATION_TOKEN, tokens, ResourceType.USER, users)
            .forEach((type, names) -> names.forEach(name -> resources.add(Resource.named(type, name))));
        return new AccessQuery(resources.stream().sorted().toList(), principal, address(), Set.copyOf(operations));
    }

    @Override
    int answer(CaptureInput capture) throws IOException, WrongUsage {
        Rows<AccessRow> rows = rows(format, AccessRow.TABLE);
        List<String> notes = new ArrayList<>();
        ChosenGenerations chosen = ChosenGenerations.at(at.orElse(Moment.END), capture);
        Moment moment = chosen.moment();
        List<GenerationPeriod> shares = new ArrayList<>();
        for (Analysis one : chosen.capture().analyses()) {
            shares.addAll(isPeriod() ? GenerationPeriod.of(one, Period.between(since, until, one.cluster()))
                : List.of(new GenerationPeriod(one, Period.at(moment, one.cluster()))));
        }
        List<List<String>> unknown = new ArrayList<>();
        for (GenerationPeriod share : shares) {
            Analysis analysis = share.generation();
            CaptureHistory history = analysis.cluster();
            Period period = share.period();
            notes.addAll(isPeriod() ? share.notes() : chosen.notes());
            ClusterAccess access = isPeriod() ? ClusterAccess.during(analysis, query(), authorizer.given(), period)
                : ClusterAccess.at(analysis, query(), authorizer.given(), moment);
            if (format.format() == FormatOption.Format.TEXT) {
                print(share == shares.get(0) ? "" : "\n");
                new AccessText(this::print, output().style()).write(access, isPeriod() ? period.given()
                    : moment.equals(Moment.END) ? " at the end of the log" + Times.ifKnown(", ", analysis.last().timestamp())
                    : period.timeFrom().isPresent() ? Times.ifKnown(" at ", period.timeFrom().getAsLong())
                    : " at high watermark " + moment.highWatermark(history));
            } else {
                access.write(rows);
            }
            notes.addAll(MissingLog.outside(history, period.timeFrom(), period.timeTo()));
            notes.addAll(MissingLog.beginsWithin(history, period.timeFrom(), period.timeTo()));
            unknown.add(access.unknownNames());
        }
        unknown.stream().flatMap(List::stream).filter(note -> unknown.stream().allMatch(own -> own.contains(note)))
            .forEach(notes::add);
        rows.flush();
        spec().commandLine().getOut().flush();
        tellOfMissing(notes.stream().distinct().toList());
        return ExitCode.NOTHING;
    }
}
