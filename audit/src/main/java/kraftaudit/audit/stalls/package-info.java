/** What a stalled voter change means for people: its words, and the incidents that it helped to cause. */
package kraftaudit.audit.stalls;
