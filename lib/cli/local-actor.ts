import { hostname, userInfo } from 'node:os';
import type { Actor } from '@/lib/platform/audit/write';
import type { Flags } from './usage';

/** A container may run under an id that has no name. */
function systemUser(): string {
  try {
    return process.env.SUDO_USER || userInfo().username;
  } catch {
    return `uid ${process.getuid?.()}`;
  }
}

/** Returns who ran a command on Deck's server, for the audit log. */
export const localActor = (command: string, { note }: Flags): Actor => ({
  userName: `${command} (command line, ${systemUser()} on ${hostname()})`,
  ...(note && { note }),
});
