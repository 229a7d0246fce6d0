import 'server-only';
import { z } from 'zod';
import type { BackupView, StoredFiles } from '@/lib/cluster/backup-files/types';
import { notVisible } from '@/lib/core/access/access';
import { versionOf } from '@/lib/core/changes/versions';
import { savedBackupSettings } from '@/lib/operations/metadata-backup/saved-settings';
import { BackupSettings } from '@/lib/operations/metadata-backup/schemas';
import { backupSettings } from '@/lib/operations/metadata-backup/settings';
import { listBackups } from '@/lib/operations/metadata-backup/store';
import { isPartial, missingHostsOf, troubleOf, verdictOf } from '@/lib/operations/metadata-backup/verdict';
import { db } from '@/lib/platform/db/client';
import { saveBackupSettings } from '@/lib/table-backups/policies/save-schedule';
import { changesOf } from '../changes';
import { Paging, pageNewest, pageOf } from '../paging';
import { request } from '../request';
import { MAY_BE_REQUESTED, Time, Version } from '../schemas';

const Location = z.object({ address: z.string(), path: z.string() });

const Files = Location.extend({
  trouble: z
    .enum(['missing', 'damaged', 'unreachable', 'unmounted', 'unreadable'])
    .optional()
    .describe('Absent if Deck knows of nothing wrong. The last three mean that it cannot tell.'),
});

const Backup = z.object({
  id: z.string(),
  kind: z.string().describe('Why the backup was taken, such as manual, scheduled or upgrade.'),
  consistency: z
    .string()
    .describe(
      '`stopped` if the nodes were stopped during the backup. `quiet` if the backup was taken while the nodes were running.',
    ),
  version: z.string(),
  sizeBytes: z.number(),
  note: z.string(),
  createdAt: Time,
  createdBy: z.string(),
  runId: z.string().nullable(),
  partial: z.boolean().describe('It lacks some hosts, so the cluster cannot be restored from it.'),
  missingHosts: z.array(z.string()),
  state: z
    .enum(['never', 'intact', 'proven', 'partly', 'unknown', 'repairable', 'damaged'])
    .describe(
      '`never`: verified only when it was taken. `intact`, `proven`: it passed a verification or a drill. `partly`: only some locations did. `unknown`: a host or disk is away. `repairable`: an original or a copy is lost, and `verify-backup` makes it again. `damaged`: a part has no good copy.',
    ),
  places: z.array(Files.extend({ sizeBytes: z.number(), copy: Files.optional() })),
  verification: z
    .object({
      at: Time,
      how: z.enum(['hashes', 'proof']),
      places: z.array(Location.extend({ ok: z.boolean() })),
    })
    .nullable(),
});

function shown(backup: BackupView) {
  const files = <T extends StoredFiles>(at: T) => ({ ...at, trouble: troubleOf(backup, at)?.state });
  return {
    ...backup,
    partial: isPartial(backup),
    missingHosts: missingHostsOf(backup),
    state: verdictOf(backup),
    places: backup.places.map((place) => ({ ...files(place), copy: place.copy && files(place.copy) })),
  };
}

const { shape } = BackupSettings;
const Schedule = BackupSettings.extend({
  startAt: shape.startAt.describe(
    'The time of the first backup in UTC. If it is empty, the first starts at once.',
  ),
  keep: shape.keep.describe(
    'How many scheduled backups to keep, besides four weekly and three monthly ones.',
  ),
  baseDir: shape.baseDir.describe(
    'A directory on the hosts. Empty means `.deck/backups` in the installation.',
  ),
  copyTo: shape.copyTo.nullable().describe('A host and directory that receive a copy. Send null for none.'),
  metadataDirs: shape.metadataDirs.describe(
    'Where nodes keep metadata that Deck cannot find. The list replaces the stored one, and applies to all future metadata backups.',
  ),
});

const Stored = Schedule.extend({ version: Version });

async function scheduleOf({ clusterId }: { clusterId: string }): Promise<z.input<typeof Stored>> {
  const settings = await backupSettings(clusterId);
  return { ...settings, version: versionOf(savedBackupSettings(settings)) };
}

const read = { method: 'GET', tag: 'Backups', role: 'viewer' } as const;

export const backups = {
  listBackups: request({
    ...read,
    path: '/clusters/{clusterId}/backups',
    summary: 'List backups of metadata and configuration, newest first',
    input: Paging,
    output: pageOf(Backup),
    run: async (input) => pageNewest((await listBackups(input.clusterId)).map(shown), input),
  }),
  getBackupSchedule: request({
    ...read,
    path: '/clusters/{clusterId}/backup-schedule',
    summary: 'Get when and where metadata is backed up',
    output: Stored,
    run: scheduleOf,
  }),
  updateBackupSchedule: request({
    method: 'POST',
    path: '/clusters/{clusterId}/backup-schedule',
    tag: read.tag,
    summary: 'Change when and where metadata is backed up',
    description: MAY_BE_REQUESTED,
    role: 'administrator',
    exempt: 'request',
    audit: 'setting.backups',
    input: changesOf(Schedule),
    output: Stored,
    replaces: async ({ clusterId }) => savedBackupSettings(await backupSettings(clusterId)),
    async run({ clusterId, ...changes }, actor) {
      const { copyTo, ...settings } = { ...(await backupSettings(clusterId)), ...changes };
      if (changes.copyTo && (await db().host.count({ where: { id: changes.copyTo.hostId } })) === 0)
        throw notVisible();
      await saveBackupSettings(clusterId, { ...settings, ...(copyTo && { copyTo }) }, actor);
      return scheduleOf({ clusterId });
    },
  }),
};
