package kraftaudit.replay;

import java.util.List;

/**
 * What a leader wrote to its text log when it stopped leading. No checksum covers a text log, so no proof uses this.
 *
 * @param highWatermark its last high watermark
 * @param silentVoters  ids of the voters that had stopped fetching, if it resigned because of them; otherwise empty
 * @param line          the file and the line, such as {@code node2/logs/server.log:689}
 */
public record Resignation(int epoch, long highWatermark, List<Integer> silentVoters, String line) {
}
