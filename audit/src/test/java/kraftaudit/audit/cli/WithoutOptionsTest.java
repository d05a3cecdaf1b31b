package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Field;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Without options, the main commands do not pass through picocli, and nobody can tell. */
class WithoutOptionsTest {
    @Test
    void everyOptionBeginsWithItsDefault() throws IllegalAccessException {
        List<Supplier<CaptureCommand>> commands = List.of(AuditCommand::new, VotersCommand::new, DescribeCommand::new,
            IncidentsCommand::new, CompareCommand::new);
        for (Supplier<CaptureCommand> command : commands) {
            CaptureCommand parsed = command.get();
            new CommandLine(parsed).setCaseInsensitiveEnumValuesAllowed(true).parseArgs();
            assertSameOptions(parsed, command.get());
        }
    }

    private static void assertSameOptions(Object parsed, Object fresh) throws IllegalAccessException {
        List<Field> fields = Stream.<Class<?>>iterate(parsed.getClass(), type -> type != Object.class, Class::getSuperclass)
            .flatMap(type -> Stream.of(type.getDeclaredFields())).toList();
        for (Field field : fields) {
            field.setAccessible(true);
            if (field.isAnnotationPresent(CommandLine.Mixin.class)) {
                assertSameOptions(field.get(parsed), field.get(fresh));
            } else if (field.isAnnotationPresent(CommandLine.Option.class)) {
                assertEquals(field.get(parsed), field.get(fresh), field.toString());
            }
        }
    }

    /** The argument {@code --} has no effect, except that picocli reads it. */
    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"../samples/reconfiguration", "../samples/emergencies/lost-quorum.tar.xz", "no such folder", "",
        "src/test/logs/disk-full", "src/test/logs/disk-full/node1/logs"})
    void theAnswerIsTheSame(String path) {
        for (String command : List.of("audit", "voters", "describe", "incidents", "compare")) {
            assertEquals(Ran.run(command, "--", path), Ran.run(command, path));
        }
    }

    @Test
    void aNameThatIsNoPathIsWrongUsage() {
        assertEquals(ExitCode.USAGE, Ran.run("audit", "a\0b").code());
    }
}
