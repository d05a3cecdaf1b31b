package kraftaudit.written;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/** A test that runs in both tiers, each time with other cases. It gets them from {@link Sweep}. */
@Tag("sampled")
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Sampled {
}
