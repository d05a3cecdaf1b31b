/** The command {@code describe}, which prints the answers of {@code replay.quorum.describe}. */
package kraftaudit.audit.views.describe;
