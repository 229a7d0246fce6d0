import type { AnyAuthMethod, AuthenticationType, NextAuthHandler } from 'ssh2';
import type { LoginTrace } from './handshake-errors';
import type { SshTarget } from './types';

type AuthSecrets = Pick<SshTarget, 'password' | 'privateKey'>;

/** Returns ssh2's authentication handler: the key first, then the password once. A wrong password is not repeated as `keyboard-interactive`, because hosts count attempts and lock accounts. */
export function makeAuthChooser(username: string, secrets: AuthSecrets, trace: LoginTrace) {
  let passwordSent = false;
  const untried: ('publickey' | 'password' | 'keyboard-interactive')[] = [];
  if (secrets.privateKey) untried.push('publickey');
  if (secrets.password !== undefined) untried.push('password', 'keyboard-interactive');

  return (left: AuthenticationType[] | null, partial: boolean | null, next: NextAuthHandler): void => {
    if (left) trace.offered = left.filter(Boolean);
    trace.isPartial ||= partial === true;
    for (let type = untried.shift(); type; type = untried.shift()) {
      if (left && !left.includes(type)) continue;
      if (type === 'keyboard-interactive' && passwordSent && !partial && left?.includes('password')) continue;
      if (type === 'password') passwordSent = true;
      next(method(type, username, secrets, trace));
      return;
    }
    next(false as unknown as AnyAuthMethod);
  };
}

function method(
  type: 'publickey' | 'password' | 'keyboard-interactive',
  username: string,
  secrets: AuthSecrets,
  trace: LoginTrace,
): AnyAuthMethod {
  if (type === 'publickey') {
    return { type, username, key: secrets.privateKey ?? '' };
  }
  const password = secrets.password ?? '';
  if (type === 'password') return { type, username, password };
  let answered = false;
  return {
    type,
    username,
    prompt: (_name, instructions, _language, prompts, finish) => {
      trace.messages.push(instructions, ...prompts.map(({ prompt }) => prompt));
      finish(answered ? [] : prompts.map((prompt) => (prompt.echo ? '' : password)));
      if (prompts.length > 0) answered = true;
    },
  };
}
