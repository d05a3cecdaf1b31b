package kraftaudit.audit.views.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import org.junit.jupiter.api.Test;

class WideTableTest {
    @Test
    void rowWithAnEmptyFirstCellKeepsItsColumns() {
        String wide = "x".repeat(70);
        List<List<String>> rows = List.of(List.of("2026-12-14", wide, "first"), List.of("", "y", "second"));
        List<String> lines = new Page(Style.PLAIN).table(0, rows).toString().lines().toList();

        assertEquals(lines.get(0).indexOf('x'), lines.get(2).indexOf('y'));
    }
}
