import 'server-only';
import { type Access, fullAccess, visibleClusters } from '@/lib/core/access/access';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { Licence as Stored } from '@/lib/platform/db/generated/client';
import { type Licence, parseLicence } from './parse';

export type LicenceRow = ReturnType<typeof toRow>;

function toRow(row: Stored) {
  const { id, fileName, client, expiration, maxNodes, maxMemoryGb, maxCores, sha256 } = row;
  const { kind, version, bundled } = row.details as unknown as Licence & { bundled?: true };
  return {
    id,
    fileName,
    client,
    expiration,
    maxNodes,
    maxMemoryGb,
    maxCores,
    kind,
    version,
    sha256,
    ...(bundled && { bundled }),
  };
}

/**
 * Parses and stores a licence file, and returns its id. Adding the same file twice gives one licence. Throws
 * LICENCE-…. A licence that Deck took from a package is `bundled` until someone uploads it.
 */
export async function addLicence(
  input: { fileName: string; bytes: Uint8Array; bundled?: true },
  actor: Actor,
): Promise<string> {
  const parsed = parseLicence(input.bytes);
  const known = await db().licence.findUnique({ where: { sha256: parsed.sha256 } });
  if (known && toRow(known).bundled && !input.bundled)
    await db().licence.update({ where: { id: known.id }, data: { details: { ...parsed } } });
  if (known) return known.id;
  return db().$transaction(async (tx) => {
    const made = await tx.licence.create({
      data: {
        fileName: input.fileName.slice(0, 120),
        content: Buffer.from(input.bytes),
        sha256: parsed.sha256,
        client: parsed.client,
        expiration: parsed.expiration,
        maxNodes: parsed.maxNodes,
        maxMemoryGb: Math.floor(parsed.maxMemoryPerNodeGb),
        maxCores: parsed.maxCoresPerNode,
        details: JSON.parse(JSON.stringify({ ...parsed, bundled: input.bundled })),
        createdBy: actor.userName,
      },
    });
    const details = { client: parsed.client, expiration: parsed.expiration, sha256: parsed.sha256 };
    await writeAudit(tx, actor, {
      action: 'licence.add',
      ...about('licence', made.id, parsed.client),
      details,
    });
    return made.id;
  });
}

/** Returns all licences, newest first, without their content. */
export async function listLicences(access: Access = fullAccess): Promise<LicenceRow[]> {
  const id = visibleClusters(access);
  const where = id && { OR: [{ clusters: { none: {} } }, { clusters: { some: { id } } }] };
  return (await db().licence.findMany({ where, orderBy: { createdAt: 'desc' } })).map(toRow);
}
