import type { BackupItem } from '@/lib/cluster/backup-files/manifest';
import { CHECK_MS, linesOf } from '@/lib/cluster/installations/remote';
import { absentTest, isHidden } from '@/lib/core/commands/hidden-path';
import { quote } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { HostContext } from '@/lib/runs/action';
import { KEY_FILES } from './items';

/**
 * Leaves out key pairs that are incomplete, because restoring one would make the node generate new keys. An agent's
 * lone public key is complete. Unreadable keys are left out too, with a warning, so that they do not prevent
 * a backup of everything else.
 */
export async function withUsableKeys(
  { conn, signal }: Pick<HostContext, 'conn' | 'signal'>,
  items: BackupItem[],
): Promise<{ items: BackupItem[]; findings: Finding[] }> {
  const pairs = items.filter(({ kind }) => kind === 'keys');
  if (pairs.length === 0) return { items, findings: [] };
  const commands = pairs.map(({ path, alias }) => {
    // Only an agent has keys but no metadata.
    const ofAgent = items.every((item) => item.kind === 'keys' || item.alias !== alias);
    const [publicKey, privateKey = ''] = KEY_FILES.map((name) => quote(`${path}/${name}`));
    const all = (test: string) =>
      `[ ${test} ${publicKey} ] && { [ ${test} ${privateKey} ]${ofAgent ? ` || ${absentTest(privateKey)}` : ''}; }`;
    const closed = `{ ${all('-e')}; } || ${isHidden(quote(`${path}/.`))}`;
    return `if ${all('-r')}; then echo usable; elif ${closed}; then echo closed; else echo absent; fi`;
  });
  const options = { timeoutMs: CHECK_MS, signal, readOnly: true, label: 'check the RSA keys' };
  const states = linesOf((await conn.exec(commands.join('\n'), options)).stdout);
  const closed = pairs.filter((_, at) => states[at] === 'closed');
  const skipped = finding.warning('BACKUP-KEYS-SKIPPED', {
    en: `The backup on ${conn.address} leaves out DolphinDB’s RSA keys, because the SSH user cannot read them. If the keys are lost, you must submit all scheduled jobs again.`,
    zh: `SSH 用户无权读取 DolphinDB 的 RSA 密钥，${conn.address} 上的备份不含这些密钥。密钥一旦丢失，须重新提交所有定时作业。`,
    host: conn.address,
    seen: closed.map(({ path }) => path).join('\n'),
    remedy: {
      en: 'Change the host’s credential so that Deck logs in as the files’ owner, or back up the keys yourself.',
      zh: '请为该主机改用文件属主的凭据，或自行备份密钥。',
    },
  });
  return {
    items: items.filter((item) => item.kind !== 'keys' || states[pairs.indexOf(item)] === 'usable'),
    findings: closed.length > 0 ? [skipped] : [],
  };
}
