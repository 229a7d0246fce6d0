import { NewProgramsArgs } from '@/lib/cluster/installations/args';
import { KEPT, newPathsOf, readyPackage, upgradeNoSpace } from '@/lib/cluster/installations/new-programs';
import { ownMarkerIn, run, tryLong } from '@/lib/cluster/installations/on-host';
import { ownPathsOf, pathsOf } from '@/lib/cluster/installations/paths';
import { hostAction, hostOf } from '@/lib/cluster/installations/remote';
import {
  isReplaced,
  keepRecord,
  recordPrograms,
  requireInPlace,
  requireStopped,
} from '@/lib/cluster/installations/replacement-state';
import type { InstalledAt } from '@/lib/cluster/records/node';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { quote, shell } from '@/lib/core/commands/quote';
import { mentionsError } from '@/lib/core/errors/system-errors';
import { applyEdits } from '@/lib/operations/custom-files/keep-edits';
import type { HostContext } from '@/lib/runs/action';
import { flushPrograms } from './flush-programs';
import { keptLinks, type LinkedFile, linkPreflight, writeThroughLines } from './linked-programs';
import { describeReplacement, pinnedImages, replaceImage } from './replace-image';

/** Renames file by file, so each file is always whole and an interrupted step can resume. */
function replaceCommand(at: InstalledAt, linked: LinkedFile[]): string {
  const { server: from } = newPathsOf(at.dir);
  const { programs: to } = pathsOf(at);
  return [
    'set -e',
    `cd ${quote(from)}`,
    `find . -type d | while IFS= read -r d; do mkdir -p ${quote(to)}/"$d"; done`,
    ...writeThroughLines(linked),
    `find . ! -type d | while IFS= read -r f; do mv -f -T "$f" ${quote(to)}/"$f"; done`,
    `chmod +x ${quote(`${to}/dolphindb`)}`,
  ].join('\n');
}

const describeFiles = (args: NewProgramsArgs): string[] => [
  shell`mv -f ${newPathsOf(args.dir).server}/* → ${pathsOf(args).programs}/   # file by file; left alone: ${KEPT.join(', ')}, plugins that the package lacks`,
  shell`chmod +x ${pathsOf(args).binary}; sha256sum -c ${newPathsOf(args.dir).manifest}`,
];

/** The installations of a host may link to the same files. */
const withLock = keyedMutex();

async function replaceFiles(ctx: HostContext, args: NewProgramsArgs): Promise<void> {
  const { dir } = args;
  await requireStopped(ctx, args);
  const marker = await ownMarkerIn(ctx, dir, args);
  if (marker) await keepRecord(ctx, args, marker);
  const sha256 = (await readyPackage(ctx, dir)) ?? '';
  const command = replaceCommand(args, await keptLinks(ctx, args));
  const { exitCode, seen } = await tryLong(ctx, command, 'replace the binaries');
  if (exitCode !== 0 && mentionsError(seen, 'full')) throw upgradeNoSpace(ctx.conn.address, seen);
  if (exitCode !== 0 && seen) ctx.log(seen, 'err');
  await flushPrograms(ctx, dir, pathsOf(args).programs);
  await requireInPlace(ctx, args);
  await applyEdits(ctx, args, args.package.version);
  await recordPrograms(ctx, args, sha256);
  await run(ctx, `rm -rf ${quote(newPathsOf(dir).server)}`);
}

/** Replaces one installation's binaries or image. Keeps configuration, data, logs, the licence and plugins that the package lacks. */
export const replacePrograms = hostAction<NewProgramsArgs>({
  name: 'replace-programs',
  impact: 'disruptive',
  isRepeatable: true,
  args: NewProgramsArgs,
  effects: ({ dir }) => ({ replaces: [dir] }),
  needs: (args) => [
    args.project
      ? { programs: ['docker'], writable: [args.project] }
      : { programs: ['find', 'sha256sum'], writable: [pathsOf(args).programs, args.dir] },
  ],
  preflight: async (ctx, args) =>
    args.project ? pinnedImages(await hostOf(ctx), args, args.package.fileName) : linkPreflight(ctx, args),
  describe: (args) => ({
    commands: [
      shell`# check that no process of ${args.dir} is running`,
      ...(args.project ? describeReplacement(args, args.project) : describeFiles(args)),
      shell`# record the package in ${ownPathsOf(args.dir).marker}`,
    ],
  }),
  async check(ctx, args) {
    return (await isReplaced(ctx, args)) ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    const { project } = args;
    if (project) return replaceImage(ctx, args, project);
    await withLock(`${ctx.runId} ${ctx.conn.address}`, () => replaceFiles(ctx, args));
  },
});
