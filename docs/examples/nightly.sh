#!/bin/sh
# nightly.sh FOLDER    ALERT: a command that sends what it reads, such as: mail -s 'Kafka audit' oncall@example.com
# Audits the last day of the captures that daily.sh keeps in FOLDER, and exits with the audit's code. In a crontab:
#
#   30 2 * * * ALERT='mail -s kraft-audit oncall@example.com' sh /srv/kraft/nightly.sh /srv/kraft
set -u
: "${ALERT:?set it to the command that sends an alert}"
report=$(kraft-audit audit "$1/captures" --since -26h --max-age 26h --strict --fail-on uncertain 2>&1)
code=$?
# Any code but 0 is an alert, also that of an empty folder or a missing program.
[ "$code" = 0 ] || printf '%s\nExit code %s\n' "$report" "$code" | sh -c "$ALERT"
exit "$code"
