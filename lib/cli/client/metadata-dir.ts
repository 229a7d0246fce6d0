import { locatedKinds } from '@/lib/cluster/backup-files/kinds';
import type { BackupSettings } from '@/lib/operations/metadata-backup/schemas';
import { UsageError } from '../usage-error';
import type { ClientCommand } from './context';
import { EXIT } from './failure';

/** Names or forgets the directory of one part of a node's metadata, and prints all named directories. */
export const metadataDir: ClientCommand = async (name, { api, out, args = [] }) => {
  const [, alias, part, dir] = args;
  if (!locatedKinds.some((kind) => kind === part))
    throw new UsageError({
      en: `PART must be one of: ${locatedKinds.join(', ')}`,
      zh: `PART 须为以下之一：${locatedKinds.join('、')}`,
    });
  const path = `/clusters/${(await api.cluster(name)).id}/backup-schedule`;
  const { metadataDirs: stored = [] } = await api.get<BackupSettings>(path);
  const others = stored.filter((each) => each.alias !== alias || each.part !== part);
  const { metadataDirs = [] } = await api.post<BackupSettings>(path, {
    metadataDirs: dir === 'auto' ? others : [...others, { alias, part, dir }],
  });
  out.line({ en: 'Saved.', zh: '已保存。' });
  for (const each of metadataDirs) out.line(`  ${each.alias} ${each.part}: ${each.dir}`);
  out.result({ metadataDirs });
  return EXIT.ok;
};
