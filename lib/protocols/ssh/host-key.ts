import { dial } from './dial';
import { hostKeyUnknown } from './errors';
import { describeHostKey, type HostKey } from './fingerprint';
import type { ConnectOptions, SshTarget } from './types';

/** Returns a host's current key without signing in, through `via` if given. Throws SSH-UNREACHABLE, SSH-TIMEOUT or SSH-CANCELLED. */
export async function probeHostKey(
  address: string,
  port: number,
  { via, hostKeyType, ...options }: ConnectOptions & Pick<SshTarget, 'via' | 'hostKeyType'>,
): Promise<HostKey> {
  let seen: HostKey | undefined;
  const refuse = (key: Buffer) => {
    seen = describeHostKey(key);
    return hostKeyUnknown(address, seen.fingerprint);
  };
  try {
    (
      await dial({ address, port, username: 'deck', sudo: 'none', via, hostKeyType }, options, refuse)
    ).destroy();
  } catch (error) {
    if (!seen) throw error;
  }
  return seen as HostKey;
}
