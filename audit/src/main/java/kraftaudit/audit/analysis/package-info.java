/** One lazy {@link kraftaudit.audit.analysis.Analysis} for each cluster. Commands, rules, the library and the window ask it. */
package kraftaudit.audit.analysis;
