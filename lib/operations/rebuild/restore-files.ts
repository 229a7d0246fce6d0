// The steps that put an installation's files back.
import { z } from 'zod';
import { type ConfigArgs, NewProgramsArgs } from '@/lib/cluster/installations/args';
import { claim } from '@/lib/cluster/installations/claim';
import { hashOf } from '@/lib/cluster/installations/hash';
import { isUnpacked, writeMarker } from '@/lib/cluster/installations/marker';
import { ownMarkerIn, runLong } from '@/lib/cluster/installations/on-host';
import { fileOf, ownPathsOf, pathsOf } from '@/lib/cluster/installations/paths';
import { hostAction } from '@/lib/cluster/installations/remote';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { unzip } from '@/lib/operations/deploy/unpack-package';
import { writeConfig } from '@/lib/operations/deploy/write-config';
import { placePluginFiles, stagePluginFiles } from '@/lib/operations/plugins/actions';
import { FilesArgs } from '@/lib/operations/plugins/args';
import type { Action } from '@/lib/runs/action';

const Args = NewProgramsArgs.extend({
  /** The cluster has no licence of its own. */
  withLicence: z.boolean(),
});
type Args = z.infer<typeof Args>;

const unpackedIn = (dir: string): string => `${ownPathsOf(dir).staging}/unpack`;

/** Each file arrives by a rename, and none that has survived is replaced. */
const FILL = `for f; do t="$0/$f"
if [ -d "$f" ]; then mkdir -p "$t"; elif [ ! -s "$t" ]; then mv -fT "$f" "$t.deck-part" && mv -fT "$t.deck-part" "$t"; fi || exit 1; done`;

function fillCommands(args: Args): string[] {
  const { programs, work, binary } = pathsOf(args);
  return [
    shell`cd ${`${unpackedIn(args.dir)}/server`}`,
    // A sample would pass for the node's own file.
    `rm -f clusterDemo/config/*.cfg clusterDemo/config/cluster.nodes${args.withLicence ? '' : ' dolphindb.lic'}`,
    ...(fileOf(args, 'dolphindb.cfg') === `${programs}/dolphindb.cfg` ? ['rm -f dolphindb.cfg'] : []),
    ...(work === programs
      ? []
      : [shell`(cd clusterDemo && find . -maxdepth 1 -name '*.sh' -exec sh -c ${FILL} ${work} {} +)`]),
    shell`find . ! -path ./dolphindb -exec sh -c ${FILL} ${programs} {} +`,
    shell`sh -c ${FILL} ${programs} dolphindb`,
    shell`[ -x ${binary} ] || chmod +x ${binary}`,
    shell`cd /; rm -rf ${unpackedIn(args.dir)}`,
  ];
}

/** Unlike a deployment, it unpacks into any layout, and around the data that has survived there. */
export const restorePrograms = hostAction<Args>({
  name: 'restore-programs',
  impact: 'disruptive',
  args: Args,
  needs: () => [{ programs: ['unzip', 'find'] }],
  describe: (args) => ({
    commands: [shell`unzip -q -o ${args.zip} -d ${unpackedIn(args.dir)}`, ...fillCommands(args)],
  }),
  async check(ctx, args) {
    const marker = await ownMarkerIn(ctx, args.dir, args);
    const isThere = marker?.package?.binarySha256 === (await hashOf(ctx, pathsOf(args).binary));
    return marker && isThere && isUnpacked(marker, args.package) ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    const { dir, zip } = args;
    const { fileName, version, variant } = args.package;
    const { binary } = pathsOf(args);
    const { cluster } = await claim(ctx, dir, args);
    await unzip(ctx, zip, unpackedIn(dir));
    const binarySha256 = (await hashOf(ctx, `${unpackedIn(dir)}/server/dolphindb`)) ?? '';
    if (((await hashOf(ctx, binary)) ?? binarySha256) !== binarySha256)
      throw new AppError('REBUILD-OTHER-BINARY', {
        en: `${binary} on ${ctx.conn.address} is not the executable of ${fileName}.`,
        zh: `${ctx.conn.address} 上的 ${binary} 不是 ${fileName} 中的可执行文件。`,
        remedy: {
          en: 'Move that executable and its libraries away, then resume the run.',
          zh: '请移走该可执行文件及其动态库，然后继续执行任务。',
        },
      });
    await runLong(ctx, ['set -e', ...fillCommands(args)].join('\n'), 'put the binaries in place');
    const sha256 = (await hashOf(ctx, zip)) ?? '';
    await writeMarker(ctx, dir, { cluster, package: { fileName, version, variant, sha256, binarySha256 } });
    ctx.log(`${binary}: SHA-256 ${binarySha256}`);
  },
});

/** Installs uploads again. The usual steps check an installation that is not there yet during the review. */
export const restoreUploads: Action<FilesArgs> = {
  name: 'restore-uploads',
  impact: 'disruptive',
  args: FilesArgs,
  effects: ({ dir, targets }) => ({ installs: targets.map(({ path }) => ({ dir, path })) }),
  describe: (args, step) => ({
    commands: [stagePluginFiles, placePluginFiles].flatMap((each) => each.describe(args, step).commands),
  }),
  async apply(ctx, args) {
    for (const each of [stagePluginFiles, placePluginFiles])
      if ((await each.check?.(ctx, args)) !== 'done') await each.apply(ctx, args);
  },
};

/** It comes last, so an installation that has its config files is whole. */
export const restoreConfig: Action<ConfigArgs> = {
  ...writeConfig,
  name: 'restore-host-config',
  check: async (_ctx, args) => (args.files.length > 0 ? 'needed' : 'done'),
  effects: (args) => ({
    reinstalls: [args.dir],
    puts: args.files.map(({ name, content }) => ({ path: fileOf(args, name), text: content })),
  }),
};
