import type { Host } from '@/lib/api/requests/hosts';
import { AppError } from '@/lib/core/errors/errors';
import { show } from '@/lib/core/show';
import { locationOf } from '@/lib/inventory/hosts/address-range';
import type { HostKey } from '@/lib/protocols/ssh/fingerprint';
import { UsageError } from '../usage-error';
import type { Context } from './context';
import { EXIT, failure } from './failure';
import { knownKeys } from './known-hosts';
import { answerTo } from './prompt';

/** The fingerprints that the user trusts. */
export interface KeySources {
  /** This host must have it. */
  required?: string;
  /** From --host-key. */
  given: { address?: string; fingerprint: string }[];
  knownHosts: string;
}

export interface ScannedKey extends HostKey {
  host: Host;
  isTrusted: boolean;
}

/** Also accepts a whole line of `ssh-keygen -l`. Throws `UsageError`. */
export function fingerprintIn(text: string, label: string): string {
  const [found] = /SHA256:[A-Za-z0-9+/]{43}(?![A-Za-z0-9+/])/.exec(text) ?? [];
  if (found) return found;
  throw new UsageError({
    en: `${label}: ${show(text)} is not a fingerprint. Use the SHA256:… value that ssh-keygen -l prints`,
    zh: `${label}：${show(text)} 不是指纹。请使用 ssh-keygen -l 输出的 SHA256:… 值`,
  });
}

/** Parses values of --host-key, each with one or more `[ADDRESS=]SHA256:…`. Throws `UsageError`. */
export function givenKeys(values: string[] = []): KeySources['given'] {
  return values.flatMap((value) => {
    fingerprintIn(value, '--host-key');
    return [...value.matchAll(/(?:([^\s,=]+)=)?(SHA256:[^\s,]*)/g)].map(([, address, key = '']) => ({
      address: address?.toLowerCase(),
      fingerprint: fingerprintIn(key, '--host-key'),
    }));
  });
}

const revokedKey = ({ name }: Host, seen: string): AppError =>
  new AppError('HOST-KEY-REVOKED', {
    en: `The SSH host key of ${name} is marked @revoked in known_hosts.`,
    zh: `${name} 的 SSH 主机密钥在 known_hosts 中被标记为 @revoked。`,
    seen,
    remedy: { en: 'Ask the host’s administrator to replace the key.', zh: '请联系主机管理员更换密钥。' },
  });

function differentKey(
  { name, address, port }: Host,
  key: HostKey,
  source: 'hostKey' | 'Deck' | 'known_hosts',
  expected: string[],
): AppError {
  const flag = `--host-key ${locationOf({ address, port })}=${key.fingerprint}`;
  const then =
    source === 'hostKey'
      ? { en: 'correct hostKey in the file', zh: '修改文件中的 hostKey' }
      : { en: `add ${flag}`, zh: `添加 ${flag}` };
  return new AppError('HOST-KEY-DIFFERENT', {
    en: `The SSH host key of ${name} differs from the one in ${source}. The host was reinstalled, or another machine is responding.`,
    zh: `${name} 的 SSH 主机密钥与 ${source} 中的不一致。主机可能已重装，或响应的是另一台机器。`,
    seen: `${source}: ${expected.join(', ')}\n${name}: ${key.fingerprint} (${key.algorithm})`,
    remedy: {
      en: `Verify the new fingerprint with the host’s administrator. If it is right, ${then.en}`,
      zh: `请向主机管理员核实新指纹。确认无误后，${then.zh}`,
    },
  });
}

/** Fetches a host's key without signing in. Throws if it is revoked, or contradicts what the user or Deck knows. */
export async function scanKey(
  host: Host,
  { required, given, knownHosts }: KeySources,
  { api }: Context,
): Promise<ScannedKey> {
  const { listed, revoked } = knownKeys(knownHosts, host);
  const scan = (expected: string[]) => api.query<HostKey>(`/hosts/${host.id}/key/scan`, { expected });
  // known_hosts never replaces a pinned key, because many pipelines fill it with ssh-keyscan.
  const known = host.hostKey ? [host.hostKey] : listed;
  const names = [locationOf(host), `${host.address}:${host.port}`, host.name].map((each) =>
    each.toLowerCase(),
  );
  // A fingerprint without an address may be meant for another host, so it overrides nothing.
  const own = given.filter(({ address }) => (address ? names.includes(address) : known.length === 0));
  // As in OpenSSH, an entry without the port can vouch for a key, but not contradict it.
  const usual = known.length > 0 ? known : knownKeys(knownHosts, { ...host, port: 22 }).listed;
  const trusted = required ? [required] : [...usual, ...own.map(({ fingerprint }) => fingerprint)];
  const key = await scan(trusted.filter((each) => !revoked.includes(each)));
  if (revoked.includes(key.fingerprint)) throw failure(revokedKey(host, key.fingerprint), EXIT.rejected);
  const isTrusted = trusted.includes(key.fingerprint);
  if (!isTrusted && required) throw failure(differentKey(host, key, 'hostKey', trusted), EXIT.rejected);
  if (!isTrusted && known.length > 0)
    throw failure(differentKey(host, key, host.hostKey ? 'Deck' : 'known_hosts', known), EXIT.rejected);
  return { ...key, host, isTrusted };
}

/** Asks about the unknown keys on a terminal. Otherwise throws, with the flags that would trust them. */
export async function confirmKeys(keys: ScannedKey[], { out, flags }: Context): Promise<void> {
  const unknown = keys.filter(({ isTrusted }) => !isTrusted);
  if (unknown.length === 0) return;
  const seen = unknown
    .map(({ host, algorithm, fingerprint }) => `${host.name}  ${algorithm}  ${fingerprint}`)
    .join('\n');
  if (process.stdin.isTTY && process.stderr.isTTY && !flags.json && !flags['dry-run']) {
    out.progress(seen);
    const question = {
      en: 'Have you verified these SSH host keys, and do you trust them?',
      zh: '是否已核实并信任以上 SSH 主机密钥？',
    };
    if (/^y(es)?$/i.test((await answerTo(`${out.t(question)} (yes/no) `)) ?? '')) return;
  }
  const add = [...new Set(unknown.map(({ fingerprint }) => `--host-key ${fingerprint}`))].join(' ');
  const error = new AppError('HOST-KEY-UNCONFIRMED', {
    en: 'These SSH host keys are not trusted yet, so Deck has not signed in.',
    zh: '以下 SSH 主机密钥尚未受信任，Deck 未登录这些主机。',
    seen,
    remedy: {
      en: `Compare them with the output of "cat /etc/ssh/ssh_host_*.pub | ssh-keygen -lf -" on each host. If they match, add: ${add}`,
      zh: `请与各主机上“cat /etc/ssh/ssh_host_*.pub | ssh-keygen -lf -”的输出核对。确认一致后添加：${add}`,
    },
  });
  throw failure(error, EXIT.rejected);
}
