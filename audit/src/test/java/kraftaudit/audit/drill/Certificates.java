package kraftaudit.audit.drill;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;

/** A self-signed certificate for each node and for the operator, and one trust store with all of them. */
record Certificates(Path folder) {
    static final String ADMIN = "admin";
    private static final List<String> NAMES = List.of(ADMIN, "node1", "node2", "node3", "node4", "node5", "node6", "node11");
    private static final String PASSWORD = "made-up";

    /** Creates them the first time. */
    static Certificates in(Path folder) throws Exception {
        Certificates certificates = new Certificates(Files.createDirectories(folder));
        if (!Files.exists(certificates.store("trusted"))) {
            certificates.create();
        }
        return certificates;
    }

    private Path store(String name) {
        return folder.resolve(name + ".p12");
    }

    private void create() throws Exception {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        for (String name : NAMES) {
            new ProcessBuilder(System.getProperty("java.home") + "/bin/keytool", "-genkeypair", "-keyalg", "EC", "-alias", name,
                "-dname", "CN=" + name, "-ext", "SAN=ip:127.0.0.1", "-keystore", store(name).toString(), "-storepass", PASSWORD)
                .start().waitFor();
            trusted.setCertificateEntry(name, KeyStore.getInstance(store(name).toFile(), PASSWORD.toCharArray())
                .getCertificate(name));
        }
        try (OutputStream out = Files.newOutputStream(store("trusted"))) {
            trusted.store(out, PASSWORD.toCharArray());
        }
    }

    List<String> settings(String name) {
        return List.of("ssl.keystore.location=" + store(name), "ssl.keystore.password=" + PASSWORD, "ssl.client.auth=required",
            "ssl.truststore.location=" + store("trusted"), "ssl.truststore.password=" + PASSWORD);
    }
}
