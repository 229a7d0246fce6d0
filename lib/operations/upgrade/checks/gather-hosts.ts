import 'server-only';
import { measureParts, totalBytes } from '@/lib/cluster/backup-files/measure';
import { linksCommand, parseLinks } from '@/lib/cluster/installations/links';
import { readMarker } from '@/lib/cluster/installations/marker';
import { pathsOf } from '@/lib/cluster/installations/paths';
import type { ResolvedInstallation } from '@/lib/cluster/records/layout';
import { toAppError } from '@/lib/core/errors/errors';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { parseLicence } from '@/lib/inventory/licences/parse';
import { followLinks } from '@/lib/operations/metadata-backup/follow-links';
import {
  type BackupPaths,
  backupItems,
  clusterCfgOf,
  writtenIn,
} from '@/lib/operations/metadata-backup/items';
import { limitBackup } from '@/lib/operations/metadata-backup/package-files';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import type { InstallationFacts } from './facts';
import { type Inspection, inspectCommand, parseInspection } from './inspect-installation';

const CHECK_MS = 60_000;

function recordedOf(text = ''): InstallationFacts['recorded'] {
  const marker = readMarker(text);
  if (!marker?.package) return undefined;
  const { version, variant, binarySha256 } = marker.package;
  return { clusterId: marker.cluster.id, version, variant, binarySha256 };
}

type LicencePart = Pick<InstallationFacts, 'licenceVersion' | 'licenceExpires' | 'licenceSha256'>;

function licenceOf(base64: string | undefined): LicencePart {
  if (!base64) return {};
  try {
    const { version, expiration, sha256 } = parseLicence(Buffer.from(base64, 'base64'));
    return { licenceVersion: version, licenceExpires: expiration, licenceSha256: sha256 };
  } catch {
    return {};
  }
}

function factsOf(inspect: Inspection, at: ResolvedInstallation, baseDir?: string): InstallationFacts {
  const { marker, oldMarker, licence, base, ...seen } = inspect;
  const recorded = recordedOf(marker);
  // The old marker is saved before the first binary is replaced, and the new marker is written after the last.
  const replacing = recorded !== undefined && recordedOf(oldMarker)?.version === recorded.version;
  return {
    host: at.address,
    dir: at.dir,
    ...seen,
    ...(base && baseDir && { base: { dir: baseDir, ...base } }),
    ...licenceOf(licence),
    ...(recorded && { recorded }),
    replacing,
  };
}

/** Inspects all installations in parallel, and sizes the backup if given settings. An unreachable one carries its error. */
export function gatherInstallations(
  installations: ResolvedInstallation[],
  settings?: BackupPaths,
): Promise<InstallationFacts[]> {
  const clusterCfg = settings ? clusterCfgOf(installations, settings) : '';
  const backupSize = async (conn: HostConnection, at: ResolvedInstallation) => {
    if (!settings) return undefined;
    const own = await limitBackup({ conn }, at.dir, backupItems(at, settings, clusterCfg, true));
    const written = writtenIn(at, settings, clusterCfg);
    const { items } = await followLinks({ conn }, { items: own, dir: at.dir, written });
    const measures = await measureParts({ conn }, items);
    const programs = measures.filter((_, index) => items[index]?.kind === 'programs');
    return { backupBytes: totalBytes(measures), programBytes: totalBytes(programs) };
  };
  return Promise.all(
    installations.map(async (at): Promise<InstallationFacts> => {
      try {
        const options = {
          timeoutMs: CHECK_MS,
          untilStalled: true,
          readOnly: true,
          label: 'inspect the host before an upgrade',
        };
        const command = `${linksCommand([pathsOf(at).programs])}\n${inspectCommand(at, settings?.baseDir)}`;
        return await withHost(at.hostId, async (conn) => {
          const size = await backupSize(conn, at);
          const { stdout } = await conn.exec(command, options);
          return {
            ...factsOf(parseInspection(stdout), at, settings?.baseDir),
            ...size,
            links: parseLinks(stdout),
          };
        });
      } catch (error) {
        const { code, text, detail } = toAppError(error);
        const { seen, remedy } = detail;
        return { host: at.address, dir: at.dir, missingTools: [], error: { code, text, seen, remedy } };
      }
    }),
  );
}
