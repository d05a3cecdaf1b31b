/**
 * The program that {@code fix.sh} runs on a node. It is copied into the folder of a plan, so it uses nothing but the JDK and
 * the classes that verify a partition's batches. It is the only code of the product that changes a log directory.
 */
package kraftaudit.audit.fix;
