import type { Tx } from './client';
import type { Prisma } from './generated/client';

/**
 * The keys of the `Setting` table, with `*` for an id. Each needs an entry in
 * lib/deck-recovery/restore/settings/keys.ts, which says what a restore of Deck does with it.
 */
export type SettingPattern =
  | 'alert-channel-tests:*'
  | 'alerts-stopped-on-purpose'
  | 'backup-directory:*'
  | 'backup-directory-trouble:*'
  | 'backup-start-failure:*'
  | 'backups:*'
  | 'configuration'
  | 'data-migrations'
  | 'dedicated-user:*'
  | 'deploy-options:*'
  | 'download-base'
  | 'found-sudo:*'
  | 'https-default'
  | 'image-repository'
  | 'key-mark'
  | 'key-saved'
  | 'last-write'
  | 'metrics-token'
  | 'node-process:*'
  | `probe:*:${'boots' | 'closed' | 'data' | 'files' | 'leaders' | 'licences' | 'lost' | 'maintenance' | 'memory' | 'outages' | 'ports' | 'skipped' | 'starts' | 'versions' | 'writes'}`
  | 'removed-nodes:*'
  | 'restore-hold'
  | 'sealed-by-rule'
  | 'split-credential:*'
  | 'status'
  | 'steady-clock'
  | 'two-factor';

/** The setting that lists the finished data migrations. */
export const MIGRATED = 'data-migrations';

type WithId<Pattern> = Pattern extends `${infer Head}*${infer Tail}` ? `${Head}${string}${Tail}` : Pattern;
export type SettingKey = WithId<SettingPattern>;

/** The only way to add a row to `Setting`, so that no key escapes the list above. */
export async function writeSetting(
  client: Pick<Tx, 'setting'>,
  key: SettingKey,
  value: Prisma.InputJsonValue,
  updatedBy?: string,
): Promise<void> {
  const data = { value, updatedBy };
  await client.setting.upsert({ where: { key }, create: { key, ...data }, update: data });
}
