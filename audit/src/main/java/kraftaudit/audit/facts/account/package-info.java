/** The words for the account of an incident. Every output takes them from {@link kraftaudit.audit.facts.account.PostMortem}. */
package kraftaudit.audit.facts.account;
