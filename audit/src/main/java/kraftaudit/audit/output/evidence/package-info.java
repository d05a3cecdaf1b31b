/** Lists the evidence of a case folder with what was read of it, and verifies a folder and its evidence later. */
package kraftaudit.audit.output.evidence;
