/**
 * The one answer about the quorum, for a high watermark, a time or the present. {@link QuorumHistory} gives it, as a
 * {@link QuorumAnswer} without any English, and {@link AnswerWords} turns it into words. Every view prints that value.
 */
package kraftaudit.audit.moment;
