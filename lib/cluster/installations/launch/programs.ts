import { posix } from 'node:path';
import type { TableRow } from './process-table';

// The programs whose behaviour Deck knows. Any other program above a node is a question for an administrator.

/** Returns the file name of a process's executable, or its name if the login may not see that. */
export const programOf = ({ exe, name }: TableRow): string => (exe ? posix.basename(exe) : name);

/** Extended regular expressions for file names of executables. They are used on hosts too. */
export const SHELLS = '(a|ba|da|z|k|mk|c|tc)?sh(93)?';
export const PASS_THROUGH = 'su|sudo|runuser|nohup|time|flock|tini|dumb-init';
export const SESSION_HOSTS =
  'sshd(-session)?|login|tmux(: server)?|screen(-[0-9.]+)?|SCREEN|crond?|atd|systemd';

const runs = (names: string) => {
  const pattern = new RegExp(`^(${names})$`);
  return (row: TableRow): boolean => pattern.test(programOf(row));
};

export const isShell = runs(SHELLS);

/** True for a program that runs its child once and exits with it. */
export const isPassThrough = runs(PASS_THROUGH);

/** True for a program that hosts sessions or jobs, and does nothing when one of them ends. */
export const isSessionHost = runs(SESSION_HOSTS);

export const isMultiplexer = runs('tmux(: server)?|screen(-[0-9.]+)?|SCREEN');

const isCompanion = runs('sleep|tee|cat|tail|logger|rotatelogs');

/** True for a shell, or for a program that start scripts commonly run beside a server. */
export const isHelper = (row: TableRow): boolean =>
  isShell(row) || isPassThrough(row) || isCompanion(row) || row.name === '(sd-pam)';
