/** The urgency of a diagnosis. It is a value of the library, and released programs are compiled against this name. */
package kraftaudit.audit.analysis;
