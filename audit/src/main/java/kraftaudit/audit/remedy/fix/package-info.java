/**
 * The program that {@code fix.sh} runs on a node. It is copied into the folder of a plan, so it uses nothing but the JDK and the
 * classes that verify a partition's batches. It is the only code of the product that changes a log directory. It runs with the
 * Java that Kafka has on the node, so it is compiled for Java 17, and may use no newer feature or API.
 *
 * <p>It takes Kafka's lock, checks the directory's ids and free space, and syncs what it writes. It accepts only the planned
 * state or the finished one. A metadata log is compared byte for byte. Every replica that the plan relied on is compared by the
 * checksums, offsets and epochs of the batches that Kafka's recovery reads, and by its topic id, leader epochs, swap files,
 * other folders and checkpoints. After a clean shutdown, file lengths are enough unless the partition gets a new ISR. An
 * interrupted step leaves the node unchanged, or blocked by a file or folder with {@code REPAIR-IN-PROGRESS} in its name.
 */
package kraftaudit.audit.remedy.fix;
