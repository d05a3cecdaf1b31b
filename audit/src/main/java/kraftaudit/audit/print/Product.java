package kraftaudit.audit.print;

import java.util.List;

/** The product's name and version, as the build knows it. */
public record Product(String name, String version) {
    /** Raised when a field changes its meaning or goes away; new fields leave it as it is. */
    public static final int SCHEMA_VERSION = 1;

    /** This build. */
    public static final Product THIS = new Product("kraft-audit", build().get(0));

    /**
     * Version and commit, as {@code --version} prints them; reports name only the version, so that all builds of a version write
     * the same bytes.
     */
    public String versionAndCommit() {
        String commit = build().size() > 1 ? build().get(1) : "";
        return name + " " + version + (commit.matches("[0-9a-f]+") ? " (commit " + commit + ")" : "");
    }

    private static List<String> build() {
        return Bundled.text(Product.class, "version.txt").lines().toList();
    }
}
