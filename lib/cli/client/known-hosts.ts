// The format: https://man.openbsd.org/sshd.8#SSH_KNOWN_HOSTS_FILE_FORMAT

import { createHmac } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { decodeText } from '@/lib/core/encoding/decode';
import { isAppError } from '@/lib/core/errors/errors';
import { isSystemError } from '@/lib/core/errors/system-errors';
import type { Endpoint } from '@/lib/inventory/hosts/address-range';
import { describeHostKey } from '@/lib/protocols/ssh/fingerprint';
import { UsageError } from '../usage-error';
import { pathFrom } from './secret-source';

const DEFAULT_FILES = ['~/.ssh/known_hosts', '/etc/ssh/ssh_known_hosts'];

/** Returns the text of this file, or else that of OpenSSH's own files. */
export async function readKnownHosts(given?: string): Promise<string> {
  const texts = (given ? [given] : DEFAULT_FILES).map((file) =>
    readFile(pathFrom('.', file))
      .then((bytes) => decodeText(bytes, file).text)
      .catch((error: NodeJS.ErrnoException) => {
        if (isAppError(error)) throw new UsageError(error.text);
        const { code } = error;
        if (given)
          throw new UsageError({
            en: `${file}: cannot read this known_hosts file (${code})`,
            zh: `${file}：无法读取此 known_hosts 文件（${code}）`,
          });
        // It may list or revoke the host's key.
        if (!isSystemError({ code }, 'missing', 'not-directory'))
          process.stderr.write(
            `deck: ${file} cannot be read (${code}), so host keys are not compared with it\n`,
          );
        return '';
      }),
  );
  return (await Promise.all(texts)).join('\n');
}

function matches(patterns: string, name: string): boolean {
  if (patterns.startsWith('|1|')) {
    const [salt = '', hash] = patterns.slice(3).split('|');
    return createHmac('sha1', Buffer.from(salt, 'base64')).update(name).digest('base64') === hash;
  }
  const matching = patterns.split(',').filter((pattern) => {
    const literal = pattern.replace(/^!/, '').replace(/[^\w*?]/g, '\\$&');
    return new RegExp(`^${literal.replace(/\*+/g, '.*').replaceAll('?', '.')}$`, 'i').test(name);
  });
  return matching.length > 0 && !matching.some((pattern) => pattern.startsWith('!'));
}

/** Returns a host's fingerprints. A key that is revoked for any host counts as revoked for all. Certificate authorities are ignored. */
export function knownKeys(text: string, { address, port }: Endpoint): Record<'listed' | 'revoked', string[]> {
  const name = (port === 22 ? address : `[${address}]:${port}`).toLowerCase();
  const listed: string[] = [];
  const revoked: string[] = [];
  for (const line of text.split('\n')) {
    const words = line.trim().split(/\s+/);
    const marker = words[0]?.startsWith('@') ? words.shift() : undefined;
    const [patterns = '', type, key = ''] = words;
    const { algorithm, fingerprint } = describeHostKey(Buffer.from(key, 'base64'));
    if (patterns.startsWith('#') || algorithm !== type) continue;
    if (marker === '@revoked') revoked.push(fingerprint);
    if (!marker && matches(patterns, name)) listed.push(fingerprint);
  }
  return { listed, revoked };
}
