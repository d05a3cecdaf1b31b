/** What people type: files of arguments, zones, names of copies, and notes on moments that need one. */
package kraftaudit.audit.typed;
