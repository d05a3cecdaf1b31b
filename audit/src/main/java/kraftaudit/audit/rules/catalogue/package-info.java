/**
 * The catalogue of what should hold. {@link kraftaudit.audit.rules.catalogue.Rules} lists all rules in order. Each family has a
 * file
 * ({@code VoterRules}, {@code CheckpointRules}, ...) with a row for each rule and a small function that checks it.
 *
 * <p>To add a rule, write a row and its function, a page {@code pages/ID.md} in the resources, and a mutant: a log that only
 * this rule rejects. Tests fail as long as one of them is missing.
 */
package kraftaudit.audit.rules.catalogue;
