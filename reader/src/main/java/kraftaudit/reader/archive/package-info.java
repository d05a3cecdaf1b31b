/**
 * Unpacks archives, and opens single files that may be compressed.
 *
 * <p>An archive is unpacked to a private temporary folder, and then read like any other capture. It may come from anybody, so it
 * is unpacked completely or not at all. Names that lead out of the archive, links, devices, two entries with the same name, and
 * more than {@link ArchiveLimits} allow are refused with one line that names the entry.
 */
package kraftaudit.reader.archive;
