package kraftaudit.written;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Marks a test that runs only with the full {@link Sweep}, as in CI, because even a sample of it takes many seconds. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@EnabledIfSystemProperty(named = "sweep", matches = ".*", disabledReason = "runs with -Psweeps")
public @interface Slow {
}
