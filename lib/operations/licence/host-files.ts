import 'server-only';
import { createHash } from 'node:crypto';
import { pathsOf } from '@/lib/cluster/installations/paths';
import type { ResolvedInstallation } from '@/lib/cluster/records/layout';
import type { InstalledAt } from '@/lib/cluster/records/node';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { onHost } from '@/lib/cluster/revisions/read-files';
import { quote } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { publicError } from '@/lib/core/http/http';
import { addLicence } from '@/lib/inventory/licences/licences';
import { parseLicence } from '@/lib/inventory/licences/parse';
import type { Actor } from '@/lib/platform/audit/write';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import type { HostLicence, LicenceFile } from './view';

const CHECK_MS = 10_000;
const MAX_BYTES = 64 * 1024;
/** How many kept files to read. Older ones stay on the host unread. */
const KEPT_SHOWN = 5;

/** Matches the names that `keptName` returns. */
const KEPT = /^dolphindb\.lic\.\d{8}T\d{6}Z$/;

/** Reads a host's licence file, with the parse error if it is invalid; undefined if it does not exist. */
async function readOne(
  conn: HostConnection,
  at: InstalledAt,
  name: string,
): Promise<(LicenceFile & { bytes: Buffer }) | undefined> {
  const path = `${pathsOf(at).programs}/${name}`;
  const bytes = await conn.readFile(path, { timeoutMs: CHECK_MS, maxBytes: MAX_BYTES });
  if (!bytes) return undefined;
  const sha256 = createHash('sha256').update(bytes).digest('hex');
  try {
    return { name, sha256, terms: parseLicence(bytes), bytes };
  } catch (error) {
    return { name, sha256, bytes, error: publicError(error) };
  }
}

const shown = ({ bytes: _, ...file }: LicenceFile & { bytes: Buffer }): LicenceFile => file;

function missing(path: string) {
  return publicError(
    new AppError('LICENCE-MISSING', { en: `There is no file ${path}.`, zh: `文件 ${path} 不存在。` }),
  );
}

async function readInstallation(conn: HostConnection, at: ResolvedInstallation): Promise<HostLicence> {
  const { hostId, address, dir } = at;
  const { licence, programs } = pathsOf(at);
  const { stdout } = await conn.exec(`ls -1 ${quote(programs)} 2>/dev/null | grep -F dolphindb.lic.; true`, {
    timeoutMs: CHECK_MS,
    label: 'list licence files',
  });
  const names = stdout.split('\n').filter((name) => KEPT.test(name));
  const kept: LicenceFile[] = [];
  for (const name of names.sort().reverse().slice(0, KEPT_SHOWN)) {
    const file = await readOne(conn, at, name);
    if (file) kept.push(shown(file));
  }
  const file = await readOne(conn, at, 'dolphindb.lic');
  return { hostId, address, dir, kept, ...(file ? { file: shown(file) } : { error: missing(licence) }) };
}

/** Reads the licence files of one host's installations over one connection. Never throws: an unreachable host is returned with its error. */
export async function hostLicences(installations: ResolvedInstallation[]): Promise<HostLicence[]> {
  const [first] = installations;
  if (!first) return [];
  try {
    return await onHost(first.hostId, async (conn) => {
      const found: HostLicence[] = [];
      for (const each of installations) found.push(await readInstallation(conn, each));
      return found;
    });
  } catch (caught) {
    const error = publicError(caught);
    return installations.map(({ hostId, address, dir }) => ({ hostId, address, dir, kept: [], error }));
  }
}

/** Returns the bytes of a file that a replacement has kept; throws LICENCE-MISSING when it is gone. */
async function keptLicence(at: ResolvedInstallation, name: string): Promise<Buffer> {
  const found = KEPT.test(name) ? await onHost(at.hostId, (conn) => readOne(conn, at, name)) : undefined;
  if (found) return found.bytes;
  throw new AppError('LICENCE-MISSING', {
    en: 'When Deck replaced the licence, it saved the old licence file on the host. That file is now missing.',
    zh: 'Deck 更换授权许可时在主机上保留了旧的授权许可文件，但现在找不到该文件。',
  });
}

/** Stores a licence file that a replacement kept on a host, so that it can be installed again like any other. Returns its id. */
export async function storeKept(
  { clusterId, hostId, dir, name }: { clusterId: string; hostId: string; dir: string; name: string },
  actor: Actor,
): Promise<string> {
  const { installations } = await resolveCluster(clusterId);
  const at = installations.find((each) => each.hostId === hostId && each.dir === dir);
  if (!at) throw new AppError('NOT-FOUND', { en: 'There is no such installation.', zh: '该安装不存在。' });
  return addLicence({ fileName: name, bytes: await keptLicence(at, name) }, actor);
}
