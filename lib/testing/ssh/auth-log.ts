import { onHost } from './sandbox';

export interface AuthCounts {
  logins: number;
  refusals: number;
  sudoBytes: number;
}

/** Returns a function that counts what sshd and sudo have logged on a sandbox host from now on. */
export async function watchAuthLog(host: number): Promise<() => Promise<AuthCounts>> {
  const cursor = await onHost(
    host,
    "journalctl --sync; journalctl -n 1 --show-cursor | sed -n 's/^-- cursor: //p'",
  );
  const read = (filter: string): string => `journalctl -qa --after-cursor '${cursor}' | ${filter}`;
  return async () => {
    const counts = [
      read("grep -c 'sshd.*: Accepted '"),
      read("grep -cE 'sudo.*(command not allowed|a password is required|NOT in sudoers) ;'"),
      read("grep -E '^ | sudo\\[' | wc -c"),
    ];
    const output = await onHost(host, `journalctl --sync; ${counts.join('; ')}`);
    const [logins = 0, refusals = 0, sudoBytes = 0] = output.split('\n').map(Number);
    return { logins, refusals, sudoBytes };
  };
}
