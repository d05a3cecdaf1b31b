/** What a redacted copy stores about the audit of its original. */
package kraftaudit.audit.rules.original;
