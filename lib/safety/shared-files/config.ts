import { basename } from 'node:path/posix';
import { readConfigText } from '@/lib/cluster/installations/config-text';
import { fileOf } from '@/lib/cluster/installations/paths';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import type { ResolvedInstallation } from '@/lib/cluster/records/layout';
import type { InstalledAt } from '@/lib/cluster/records/node';
import { entriesIn } from '@/lib/core/config/edit';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { storageChanges } from '@/lib/core/lint/storage-changes';
import type { Remedy } from '@/lib/core/text';
import { isStandaloneNode } from '@/lib/core/topology/roles';
import type { HostContext, Put } from '@/lib/runs/action';
import { isUsedInDeck, otherServers } from './neighbours';

const CLUSTER_FILES = ['controller.cfg', 'agent.cfg', 'cluster.cfg', 'cluster.nodes'];

/** Reports each config file that changes and that another server reads: one that runs, or one that Deck manages. */
export async function sharedConfig(
  ctx: HostContext,
  at: ResolvedInstallation,
  puts: Put[],
): Promise<Finding[]> {
  const isSingle = isStandaloneNode(at.controller);
  const filesIn = (each: InstalledAt) =>
    (isSingle ? ['dolphindb.cfg'] : CLUSTER_FILES).map((name) => fileOf(each, name));
  const found: Finding[] = [];
  for (const file of filesIn(at)) {
    const put = puts.findLast(({ path }) => isWithin(file, path));
    if (!put) continue;
    const { text } = put;
    const isShared =
      (await isUsedInDeck(ctx, at, [file], filesIn)) ||
      (await otherServers(ctx, at)).some(
        ({ ownConfig, args }) => (isSingle && ownConfig) || args.includes(file),
      );
    if (!isShared) continue;
    const clashes =
      isSingle && text !== undefined ? clashesOf((await readConfigText(ctx, file)) ?? '', text) : [];
    found.push(sharedFileFinding(basename(file), clashes.join(', ')));
  }
  return found;
}

const subPortIn = (text: string): string | undefined =>
  entriesIn('dolphindb.cfg', text).findLast(({ key }) => key === 'subPort')?.value;

/** Two servers with the same directories overwrite each other's data. */
function clashesOf(base: string, text: string): string[] {
  const isNewPort = subPortIn(text) && subPortIn(text) !== subPortIn(base);
  return [...storageChanges(base, text), ...(isNewPort ? ['subPort'] : [])];
}

function sharedFileFinding(file: string, names: string): Finding {
  const remedy: Remedy = {
    en: 'Copy the file, and restart the other server with -config pointing to the copy. If Deck manages that server, then choose “Scan again…” on its Overview.',
    zh: '请复制该文件，并用 -config 指向新文件重启另一个节点。若该节点由 Deck 管理，请随后在其概览页选择“重新扫描…”。',
    targets: ['operation rescan'],
    otherCluster: true,
  };
  if (names)
    return finding.error('CONFIG-SHARED-FILE', {
      en: `Another server reads this ${file} too. After this change to ${names}, both would use the same directory or port.`,
      zh: `另一个节点也在读取此 ${file}。修改 ${names} 后，两者将使用相同的目录或端口。`,
      remedy,
    });
  return finding.warning('CONFIG-SHARED-FILE', {
    en: `Another server reads this ${file} too. It gets this change at its next start.`,
    zh: `另一个节点也在读取此 ${file}，下次启动时同样会应用本次修改。`,
    accept: 'read',
    remedy,
  });
}
