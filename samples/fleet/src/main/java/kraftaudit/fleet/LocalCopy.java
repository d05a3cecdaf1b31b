package kraftaudit.fleet;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.ChecksumFileSystem;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;

/** Copies a capture from storage, and notes what tells this state of it from another. */
final class LocalCopy {
    private long newest;
    private long bytes;

    void fetch(StoredCapture stored, Configuration hadoop, Path folder) throws IOException {
        org.apache.hadoop.fs.Path remote = new org.apache.hadoop.fs.Path(stored.location());
        FileSystem named = remote.getFileSystem(hadoop);
        // The layer for checksums cannot name the checksum file of a file with a colon.
        FileSystem files = named instanceof ChecksumFileSystem checked ? checked.getRawFileSystem() : named;
        copy(files, files.getFileStatus(remote), folder);
    }

    /** Hadoop's own way of copying to a local folder starts a process for each file, to set its permissions. */
    private void copy(FileSystem files, FileStatus from, Path folder) throws IOException {
        Path to = folder.resolve(from.getPath().getName());
        if (!folder.equals(to.normalize().getParent())) {
            throw new FileNotFoundException("not the name of a file: " + from.getPath());
        }
        if (from.isDirectory()) {
            Files.createDirectory(to);
            for (FileStatus inside : files.listStatus(from.getPath())) {
                copy(files, inside, to);
            }
        } else if (!ChecksumFileSystem.isChecksumFile(from.getPath())) {
            newest = Math.max(newest, from.getModificationTime());
            try (InputStream in = files.open(from.getPath())) {
                bytes += Files.copy(in, to);
            }
        }
    }

    /** When its newest file was stored, 0 without a file. Folders in object storage have no time of their own. */
    long newest() {
        return newest;
    }

    long bytes() {
        return bytes;
    }
}
