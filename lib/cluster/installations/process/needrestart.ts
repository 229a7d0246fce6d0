// After a library update, needrestart restarts the services that use it. Ubuntu 24.04 and later do not ask first.
import { shell } from '@/lib/core/commands/quote';

export const NEEDRESTART = '/etc/needrestart';

/** Returns the file that exempts a unit. */
export const exemptionOf = (unit: string): { path: string; content: string } => ({
  path: `${NEEDRESTART}/conf.d/deck-${unit.replace(/[^\w.-]/g, '_')}.conf`,
  content: `$nrconf{override_rc}{qr(^${unit.replace(/[^\w-]/g, '\\$&')}$)} = 0;\n`,
});

/** The configuration is a Perl program, which also loads conf.d. */
const RESTARTS = [
  '($file, $unit) = @ARGV; do $file; $rules = $nrconf{override_rc};',
  'exit if $nrconf{restart} eq "l" or grep { $unit =~ $_ } @{$nrconf{blacklist_rc}}, grep { !$rules->{$_} } keys %$rules;',
  'print "yes"',
].join(' ');

/** Returns a read-only command that prints `yes` if needrestart may restart a unit. */
export const restartsCommand = (unit: string): string =>
  shell`[ ! -x /usr/sbin/needrestart ] || perl -e ${RESTARTS} ${`${NEEDRESTART}/needrestart.conf`} ${unit}`;
