import { programsCommand } from '@/lib/cluster/installations/image';
import { newPathsOf } from '@/lib/cluster/installations/new-programs';
import { ownPathsOf, pathsOf } from '@/lib/cluster/installations/paths';
import type { InstalledAt } from '@/lib/cluster/records/node';
import { nearestExisting } from '@/lib/core/commands/directories';
import { freeKilobytes, parseFreeBytes } from '@/lib/core/commands/disk-space';
import { requireVisible } from '@/lib/core/commands/hidden-path';
import { quote } from '@/lib/core/commands/quote';
import { sections } from '@/lib/inventory/hosts/probe/script';

/** The inspection command's output, by section. */
export interface Inspection {
  arch?: string;
  freeBytes?: number;
  base?: { freeBytes?: number; writable: boolean; same: boolean };
  missingTools: string[];
  binarySha256?: string;
  /** Text of Deck's marker file. */
  marker?: string;
  /** The marker from before the binaries were replaced. */
  oldMarker?: string;
  /** The licence file, base64. */
  licence?: string;
}

const TOOLS = ['unzip', 'sha256sum', 'setsid', 'find', 'awk', 'base64'];

/** Inspects the backup directory, or its nearest existing parent. */
const baseLines = (dir: string, baseDir: string) => [
  `echo "@@base"; echo looked; ${nearestExisting(quote(baseDir), 'directory')}`,
  '[ -w "$d" ] && [ -x "$d" ] && echo writable',
  `[ "$(stat -c %d "$d")" = "$(stat -c %d ${quote(dir)})" ] && echo same`,
  `echo "@@basefree"; ${freeKilobytes('"$d"')}`,
];

const printIfThere = (path: string): string =>
  `${requireVisible(quote(path))}; [ ! -e ${quote(path)} ] || cat ${quote(path)} || exit 74`;

/** Returns one read-only command that inspects an installation, and the backup directory if that is outside it. */
export function inspectCommand(at: InstalledAt, baseDir?: string): string {
  const { dir } = at;
  const { licence } = pathsOf(at);
  const tools = at.project ? ['docker', ...TOOLS.slice(1)] : TOOLS;
  const { oldMarker } = newPathsOf(dir);
  return [
    'echo "@@arch"; uname -m',
    `echo "@@free"; ${freeKilobytes(quote(dir))}`,
    ...(baseDir ? baseLines(dir, baseDir) : []),
    `echo "@@tools"; for t in ${tools.join(' ')}; do command -v $t >/dev/null || echo $t; done`,
    `echo "@@hash"; ${programsCommand(at)}`,
    `echo "@@marker"; ${printIfThere(ownPathsOf(dir).marker)}`,
    `echo; echo "@@before"; ${printIfThere(oldMarker)}`,
    `echo; echo "@@licence"; base64 < ${quote(licence)} 2>/dev/null`,
    'true',
  ].join('\n');
}

/** Reads the output of `inspectCommand`; a part that is missing or damaged is left out. */
export function parseInspection(output: string): Inspection {
  const at = sections(output, '@@');
  const lines = (name: string) => (at.get(name) ?? '').split('\n').filter(Boolean);
  const free = parseFreeBytes(at.get('free'));
  const baseFree = parseFreeBytes(at.get('basefree'));
  const base = at.has('base') ? lines('base') : undefined;
  const hash = /^[0-9a-f]{64}/.exec(at.get('hash') ?? '')?.[0];
  const [marker, oldMarker, licence, arch] = ['marker', 'before', 'licence', 'arch'].map((name) =>
    at.get(name)?.trim(),
  );
  return {
    missingTools: lines('tools'),
    ...(arch && { arch }),
    ...(free !== undefined && { freeBytes: free }),
    ...(base && {
      base: {
        writable: base.includes('writable'),
        same: base.includes('same'),
        ...(baseFree !== undefined && { freeBytes: baseFree }),
      },
    }),
    ...(hash && { binarySha256: hash }),
    ...(marker && { marker }),
    ...(oldMarker && { oldMarker }),
    ...(licence && { licence: licence.replaceAll(/\s/g, '') }),
  };
}
