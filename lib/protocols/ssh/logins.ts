import {
  forgetRejection,
  type Login,
  type LoginSlot,
  pausedRemedy,
  type Rejection,
  rejectionOf,
  takeLoginSlot,
} from '@/lib/core/access/login-guard';
import { AppError } from '@/lib/core/errors/errors';
import { joinTexts } from '@/lib/core/text';
import { sudoPassword } from './errors';
import { loginFailed, loginRemedy } from './login-errors';
import type { SshTarget } from './types';

/** PAM delays its response to a wrong password by seconds. Deck waits this long for it, even after the caller has given up. */
export const VERDICT_MS = 15_000;

/** Returns the login guard's name for a host. */
export const hostScope = ({ address, port }: Pick<SshTarget, 'address' | 'port'>): string =>
  `${address}:${port}`;

/** Returns the secret that a host gets for SSH or for sudo. */
export function hostLogin(kind: 'ssh' | 'sudo', target: SshTarget): Login {
  const secret = kind === 'ssh' ? (target.privateKey ?? target.password) : target.sudoPassword;
  return { kind, scope: hostScope(target), user: target.username, secret: secret ?? '' };
}

/** Returns whether sudo gets the password of the login. */
export const sharesPassword = (target: SshTarget): boolean =>
  hostLogin('ssh', target).secret === target.sudoPassword;

/** sshd and sudo count against one account, so a rejection by either stops both. */
function linkedLogins(kind: 'ssh' | 'sudo', target: SshTarget): Login[] {
  const login = hostLogin(kind, target);
  if (kind === 'sudo') return [login, { ...login, kind: 'ssh' }];
  return sharesPassword(target) ? [login, { ...login, kind: 'sudo' }] : [login];
}

/** Allows one more attempt with this secret. Call it only because a user asked for it. */
export async function forgetHostRejection(kind: 'ssh' | 'sudo', target: SshTarget): Promise<void> {
  for (const login of linkedLogins(kind, target)) await forgetRejection(login);
}

/** Returns the rejection that keeps this secret from the host, if there is one. */
export const hostRejection = (kind: 'ssh' | 'sudo', target: SshTarget): Rejection | undefined =>
  linkedLogins(kind, target).map(rejectionOf).find(Boolean);

/** Returns SSH-AUTH or SSH-SUDO-PASSWORD if the host has rejected this secret before. */
export function pausedError(kind: 'ssh' | 'sudo', target: SshTarget): AppError | undefined {
  const rejection = hostRejection(kind, target);
  if (!rejection) return undefined;
  const { seen } = rejection;
  const isLogin = kind === 'ssh' && rejection.kind === 'ssh';
  const { text } = isLogin ? loginFailed(target, { seen }) : sudoPassword(target.address, target.username);
  const remedy = joinTexts(isLogin ? loginRemedy(target, seen) : undefined, pausedRemedy);
  return new AppError(kind === 'ssh' ? 'SSH-AUTH' : 'SSH-SUDO-PASSWORD', { ...text, seen, remedy });
}

/** Waits for the turn to send this secret; throws `pausedError` or the signal's reason. */
export async function takeHostSlot(
  kind: 'ssh' | 'sudo',
  target: SshTarget,
  signal?: AbortSignal,
): Promise<LoginSlot> {
  const slot = await takeLoginSlot(hostLogin(kind, target), signal);
  const paused = pausedError(kind, target);
  if (!paused) return slot;
  slot.end();
  throw paused;
}
