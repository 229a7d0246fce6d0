import 'server-only';
import type { CopyBackupArgs } from '@/lib/cluster/backup-files/args';
import { baselineName } from '@/lib/cluster/backup-files/data-state';
import type { BackupLocation, BackupView, StoredFiles, Verification } from '@/lib/cluster/backup-files/types';
import { AppError } from '@/lib/core/errors/errors';
import { latestCredible } from '@/lib/core/time/clock';
import { db } from '@/lib/platform/db/client';
import type { Backup } from '@/lib/platform/db/generated/client';
import { auditRunEffect, json } from '@/lib/runs/store';
import type { BackupStore } from './backup-store';
import { noteHostTime } from './surplus';
import { isAbout, isPartial, verdictOf } from './verdict';

/** Returns a row with its JSON columns typed. */
export function backupOf(row: Backup): BackupView {
  const { id, version, note, createdBy, runId } = row;
  return {
    id,
    version,
    note,
    createdBy,
    runId,
    kind: row.kind as BackupView['kind'],
    consistency: row.consistency as BackupView['consistency'],
    places: row.places as unknown as BackupView['places'],
    sizeBytes: Number(row.sizeBytes),
    createdAt: row.createdAt.toISOString(),
    verification: row.verification as unknown as Verification | null,
  };
}

/** Returns the backups of a cluster, newest first. */
export async function listBackups(clusterId: string): Promise<BackupView[]> {
  const rows = await db().backup.findMany({ where: { clusterId }, orderBy: { createdAt: 'desc' } });
  return rows.map(backupOf);
}

export const lastCompleteBackup = async (clusterId: string): Promise<BackupView | undefined> =>
  (await listBackups(clusterId)).find(
    (backup) =>
      !isPartial(backup) && verdictOf(backup) !== 'damaged' && new Date(backup.createdAt) <= latestCredible(),
  );

/** Returns one backup of a cluster; throws NOT-FOUND. */
export async function getBackup(clusterId: string, id: string): Promise<BackupView> {
  const row = await db().backup.findFirst({ where: { id, clusterId } });
  if (row) return backupOf(row);
  throw new AppError('NOT-FOUND', { en: 'There is no such backup.', zh: '备份不存在。' });
}

const record: BackupStore['record'] = async (backup) => {
  const { id, clusterId, kind, consistency, version, note, runId, places, at } = backup;
  const sizeBytes = places.reduce((sum, location) => sum + location.sizeBytes, 0);
  if (kind === 'scheduled') await noteHostTime(clusterId, runId);
  await db().$transaction(async (tx) => {
    const run = await tx.run.findUniqueOrThrow({
      where: { id: runId },
      select: { requestedBy: true, requestedById: true, note: true },
    });
    const who = { createdBy: run.requestedBy, createdById: run.requestedById };
    const data = {
      clusterId,
      runId,
      kind,
      consistency,
      version,
      note: note || run.note,
      places: json(places),
      sizeBytes,
      ...(at && { createdAt: new Date(at) }),
    };
    await tx.backup.upsert({ where: { id }, create: { id, ...data, ...who }, update: {} });
    await auditRunEffect(tx, runId, 'backup.take', { backup: id, kind, consistency, sizeBytes });
  });
};

/** Returns a backup's places, with a change to one original or copy. */
export const changedAt = (
  places: BackupLocation[],
  at: Parameters<typeof isAbout>[0],
  change: Pick<StoredFiles, 'disk' | 'trouble'>,
): BackupLocation[] =>
  places.map((place) => {
    if (isAbout(at, place)) return { ...place, ...change };
    return place.copy && isAbout(at, place.copy) ? { ...place, copy: { ...place.copy, ...change } } : place;
  });

/** A backup's locations are verified concurrently, so each result is merged with the others. */
const noteVerification: BackupStore['noteVerification'] = async (id, runId, found, how) => {
  await db().$transaction(async (tx) => {
    const row = await tx.backup.findUnique({ where: { id } });
    // A rolling upgrade records its backup only when every host has one.
    if (!row) return;
    const { verification: before, places } = backupOf(row);
    const others = (before?.places ?? []).filter(
      (each) => !isAbout(each, found) && (before?.runId === runId || !each.ok),
    );
    const verification: Verification = {
      runId,
      at: new Date().toISOString(),
      how,
      places: [...others, found],
    };
    const cleared = found.ok && { places: json(changedAt(places, found, { trouble: undefined })) };
    await tx.backup.update({ where: { id }, data: { verification: json(verification), ...cleared } });
    const { address, ok } = found;
    await auditRunEffect(tx, runId, 'backup.verify', { backup: id, how, address, ok });
  });
};

/** Records where a part of a recorded backup was copied to. */
export async function noteCopy({ id, from, to }: CopyBackupArgs, runId: string): Promise<void> {
  await db().$transaction(async (tx) => {
    const locations = backupOf(await tx.backup.findUniqueOrThrow({ where: { id } })).places.map((location) =>
      location.hostId === from.hostId && location.path === from.path ? { ...location, copy: to } : location,
    );
    await tx.backup.update({ where: { id }, data: { places: json(locations) } });
    await auditRunEffect(tx, runId, 'backup.copy', { backup: id, from: from.address, address: to.address });
  });
}

const forget: BackupStore['forget'] = async (id, runId) => {
  await db().$transaction(async (tx) => {
    const { count } = await tx.backup.deleteMany({ where: { id } });
    await tx.runObservation.deleteMany({ where: { name: baselineName(id) } });
    if (count > 0) await auditRunEffect(tx, runId, 'backup.delete', { backup: id });
  });
};

const isRecorded: BackupStore['isRecorded'] = async (id) => (await db().backup.count({ where: { id } })) > 0;

/** Records backups in the database, with an audit row for each change. */
export const backupRecords: BackupStore = { isRecorded, record, noteVerification, forget };
