import 'server-only';
import { posix } from 'node:path';
import { ownPathsOf, pathsOf } from '@/lib/cluster/installations/paths';
import { execWhole, linesOf } from '@/lib/cluster/installations/remote';
import type { InstalledAt } from '@/lib/cluster/records/node';
import { absentTest } from '@/lib/core/commands/hidden-path';
import { quote, shell } from '@/lib/core/commands/quote';
import type { Remote } from './listing';
import { INIT_SCRIPT } from './merge-edit';
import { HASHED_BYTES, shippedContent, shippedFiles } from './shipped';

/** The parts of a package that administrators edit. */
const EDITABLE = [INIT_SCRIPT, 'modules', 'marketHoliday', 'dict'];
/** Unpacking or copying an installation takes less time than this, in seconds. */
const INSTALL_SECONDS = 600;

/** The package that an installation was unpacked from. */
interface Original {
  hashes: Map<string, string>;
  read(paths: string[]): Promise<Map<string, Buffer>>;
}

export interface Edits {
  /** Absent if neither Deck nor the host has the package. */
  original?: Original;
  /** Paths below the directory of the executable. Without the package: those modified after the installation. */
  edited: string[];
  /** Files that the package lacks. Without the package: all others. */
  others: string[];
}

async function output({ conn, ...options }: Remote, command: string, label: string): Promise<string[]> {
  return linesOf((await execWhole(conn, command, { ...options, label })).stdout);
}

function hashesIn(lines: string[]): Map<string, string> {
  const found = lines.map((line) => /^([0-9a-f]{64}) [ *]([^\uFFFD]+)$/.exec(line));
  return new Map(found.flatMap((each) => (each?.[1] && each[2] ? [[each[2], each[1]] as const] : [])));
}

async function uploaded(packageId: string): Promise<Original | undefined> {
  const files = await shippedFiles(packageId);
  if (!files) return undefined;
  const hashes = new Map([...files].map(([path, { sha256 = '' }]) => [path, sha256]));
  return { hashes, read: (paths) => shippedContent(packageId, paths) };
}

/** A downloaded zip can have any name, so the right one is identified by its executable. */
async function onHost(remote: Remote, at: InstalledAt, dirs: string[]): Promise<Original | undefined> {
  const { binary, work } = pathsOf(at);
  const locations = [...dirs.map((dir) => ownPathsOf(dir).staging), at.dir, posix.dirname(at.dir), work];
  const patterns = EDITABLE.map((name) =>
    quote(name === INIT_SCRIPT ? `server/${name}` : `server/${name}/*`),
  );
  const command = [
    `exec 2>/dev/null; own=$(sha256sum < ${quote(binary)})`,
    `for z in ${locations.map((dir) => `${quote(dir)}/*.zip`).join(' ')}; do`,
    `[ -f "$z" ] && [ "$(unzip -p "$z" server/dolphindb | sha256sum)" = "$own" ] || continue; printf '%s\\n' "$z"`,
    `unzip -Z1 "$z" ${patterns.join(' ')} | grep -v '/$' | while IFS= read -r f; do`,
    `printf '%s  %s\\n' "$(unzip -p "$z" "$f" </dev/null | sha256sum | cut -c1-64)" "\${f#server/}"; done; break`,
    'done; true',
  ].join('\n');
  const [zip, ...lines] = await output(remote, command, 'find the installed package');
  if (!zip) return undefined;
  return {
    hashes: hashesIn(lines),
    async read(paths) {
      const contents = new Map<string, Buffer>();
      for (const path of paths) {
        const text = await output(
          remote,
          shell`unzip -p ${zip} ${`server/${path}`} | base64`,
          `read ${path}`,
        );
        contents.set(path, Buffer.from(text.join(''), 'base64'));
      }
      return contents;
    },
  };
}

/** Compares scripts, modules, calendars and dictionaries with the installed package: the upload `packageId`, or a zip in or near the host's installations `dirs`. */
export async function findEdits(
  remote: Remote,
  at: InstalledAt,
  { packageId, dirs }: { packageId?: string | undefined; dirs: string[] },
): Promise<Edits> {
  const find = `find -L "$@" -type f -size -${HASHED_BYTES + 1}c`;
  const command = [
    `cd ${quote(pathsOf(at).programs)} || exit 72; set --`,
    `for e in ${EDITABLE.join(' ')}; do ${absentTest('"$e"')} || set -- "$@" "$e"; done; [ $# != 0 ] || exit 0`,
    // An upgrade would overwrite an edited file that is not listed. A loop of links hides none.
    `{ why=$(${find} -exec sha256sum {} + 2>&1 >&3); } 3>&1 ||`,
    `! printf '%s\\n' "$why" | grep -avE 'system loop|levels of symbolic' >&2 || exit 1`,
    `${find} -newermt "@$(($(stat -L -c %Y dolphindb) + ${INSTALL_SECONDS}))" -printf 'newer %p\\n'; true`,
  ].join('\n');
  const lines = await output(remote, command, 'find edited files');
  const installed = hashesIn(lines);
  const original = (packageId ? await uploaded(packageId) : undefined) ?? (await onHost(remote, at, dirs));
  const newer = new Set(lines);
  const isEdited = (path: string) =>
    original
      ? original.hashes.has(path) && original.hashes.get(path) !== installed.get(path)
      : newer.has(`newer ${path}`);
  const paths = [...installed.keys()].sort();
  return {
    ...(original && { original }),
    edited: paths.filter(isEdited),
    others: paths.filter((path) => !isEdited(path) && !original?.hashes.has(path)),
  };
}
