import 'server-only';
import { closeAfter } from '@/lib/core/async/closing';
import { READABLE_CONFIG_BYTES } from '@/lib/core/config/size-limits';
import { decodeConfig, type Encoding } from '@/lib/core/encoding/decode';
import { isAppError, toAppError } from '@/lib/core/errors/errors';
import { groupBy } from '@/lib/core/group-by';
import type { Text } from '@/lib/core/text';
import { sharedConnection } from '@/lib/inventory/hosts/connections';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import type { FileLocation } from './file-locations';

const READ_MS = 6000;

/** The content of a file on a host, or why it could not be read. */
export interface FileContent extends FileLocation {
  text?: string;
  encoding?: Encoding;
  problem?: Text;
}

async function readOne(conn: HostConnection, location: FileLocation): Promise<FileContent> {
  try {
    const bytes = await conn.readFile(location.path, { timeoutMs: READ_MS, maxBytes: READABLE_CONFIG_BYTES });
    if (bytes) {
      const { text, encoding } = decodeConfig(bytes, `${location.host}:${location.path}`);
      return { ...location, text, encoding };
    }
    const problem = {
      en: `${location.path} does not exist on ${location.host}.`,
      zh: `${location.host} 上不存在 ${location.path}。`,
    };
    return { ...location, problem };
  } catch (error) {
    return { ...location, problem: problemOf(error) };
  }
}

function problemOf(error: unknown): Text {
  const { text, code } = toAppError(error);
  return isAppError(error) ? text : { en: `${text.en} (${code})`, zh: `${text.zh}（${code}）` };
}

/** Runs `work` on one host, over its shared connection. Throws connection errors. */
export async function onHost<T>(hostId: string, work: (conn: HostConnection) => Promise<T>): Promise<T> {
  return closeAfter(await pooledConnection(hostId), work);
}

/** The caller closes it. */
export async function pooledConnection(hostId: string): Promise<HostConnection> {
  return sharedConnection(hostId, { timeoutMs: READ_MS });
}

async function readHost(
  hostId: string,
  locations: FileLocation[],
  via: typeof onHost,
): Promise<FileContent[]> {
  try {
    return await via(hostId, (conn) => Promise.all(locations.map((location) => readOne(conn, location))));
  } catch (error) {
    return locations.map((location) => ({ ...location, problem: problemOf(error) }));
  }
}

/** Reads files on all their hosts at the same time, each within 6 s; never throws for a host that cannot be read. */
export async function readFiles(locations: readonly FileLocation[], via = onHost): Promise<FileContent[]> {
  const read = [...groupBy(locations, ({ hostId }) => hostId)].map(([hostId, own]) =>
    readHost(hostId, own, via),
  );
  return (await Promise.all(read)).flat();
}
