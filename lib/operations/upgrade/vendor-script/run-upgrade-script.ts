import { hashOf } from '@/lib/cluster/installations/hash';
import { misplaced, newPathsOf, readyPackage, unzipLines } from '@/lib/cluster/installations/new-programs';
import { ownMarkerIn, run, tryLong } from '@/lib/cluster/installations/on-host';
import { ownPathsOf, pathsOf } from '@/lib/cluster/installations/paths';
import { CHECK_MS, hostAction, hostOf, linesOf } from '@/lib/cluster/installations/remote';
import {
  isReplaced,
  keepRecord,
  recordPrograms,
  requireInPlace,
  requireStopped,
} from '@/lib/cluster/installations/replacement-state';
import { quote, shell } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { applyEdits } from '@/lib/operations/custom-files/keep-edits';
import { binariesOf, tracesIn } from '@/lib/operations/metadata-backup/package-files';
import type { HostContext, PreflightContext } from '@/lib/runs/action';
import { flushPrograms } from '../actions/flush-programs';
import { scriptLinkPreflight } from '../actions/linked-programs';
import { UpgradeScriptArgs } from '../args';
import { converse } from './script-conversation';
import {
  BUSY,
  hookText,
  prepareCommand,
  questionsFor,
  scriptCommand,
  scriptPathsOf,
  waitCommand,
} from './upgrade-script';
import { scriptFailure, unproven } from './upgrade-script-errors';

/** For copying, unpacking or removing a whole package. */
const LIST_MS = 300_000;

/** Lists the hashes of the package's files, unless already listed. Returns false if the file is not a package. */
async function listed(ctx: HostContext, { dir, zip }: UpgradeScriptArgs, sha256: string): Promise<boolean> {
  if ((await readyPackage(ctx, dir)) === sha256) return true;
  const { root, server, manifest, ready } = newPathsOf(dir);
  const command = [
    `mkdir -p ${quote(root)} && rm -rf ${quote(server)} ${quote(manifest)} ${quote(ready)}`,
    ...unzipLines(dir, zip),
    `rm -rf ${quote(server)}`,
  ].join('\n');
  const { exitCode, seen } = await tryLong(ctx, command, `list ${zip}`);
  if (exitCode !== 0) {
    ctx.log(`${zip}: ${seen || `exit ${exitCode}`}`, 'err');
    return false;
  }
  await ctx.conn.writeFile(ready, `${sha256}\n`, { timeoutMs: CHECK_MS, mode: 0o644, signal: ctx.signal });
  return true;
}

/** Returns the package's hash once its file list is ready for comparison; undefined if the package is missing or is a different one. */
async function provenPackage(ctx: HostContext, args: UpgradeScriptArgs): Promise<string | undefined> {
  const sha256 = await hashOf(ctx, args.zip);
  if (!sha256 || (args.package.sha256 && sha256 !== args.package.sha256)) return undefined;
  return (await listed(ctx, args, sha256)) ? sha256 : undefined;
}

/** True if an interrupted attempt actually completed the script. */
async function alreadyReplaced(ctx: HostContext, args: UpgradeScriptArgs): Promise<boolean> {
  const options = { timeoutMs: 90_000, signal: ctx.signal, label: 'wait for upgrade.sh', check: false };
  const { exitCode } = await ctx.conn.exec(waitCommand(args), options);
  ctx.signal.throwIfAborted();
  if (exitCode === BUSY) throw scriptFailure(ctx.conn.address, { exitCode, text: '', lines: [] });
  if ((await provenPackage(ctx, args)) === undefined) return false;
  return (await misplaced(ctx, args))?.length === 0;
}

async function runScript(ctx: HostContext, args: UpgradeScriptArgs): Promise<void> {
  const options = { timeoutMs: LIST_MS, signal: ctx.signal, label: 'prepare upgrade.sh' };
  const { stdout } = await ctx.conn.exec(prepareCommand(args), options);
  for (const line of linesOf(stdout)) ctx.log({ en: `removed: ${line}`, zh: `已清理：${line}` });
  const { hook } = scriptPathsOf(args);
  await ctx.conn.writeFile(hook, hookText(args), { timeoutMs: CHECK_MS, mode: 0o644, signal: ctx.signal });
  const end = await converse(ctx, scriptCommand(args), questionsFor(args), args.package.sizeBytes);
  const failure = scriptFailure(ctx.conn.address, end);
  if (failure) throw failure;
}

/**
 * If data is stored among the binaries, the backup takes only what the package overwrites. In online mode the package
 * arrives too late to know that.
 */
async function onlineFindings(base: PreflightContext, args: UpgradeScriptArgs): Promise<Finding[]> {
  if (args.mode !== 'online') return [];
  const ctx = await hostOf(base);
  const traces = await tracesIn(ctx, binariesOf(args));
  if (traces.length === 0) return [];
  const host = ctx.conn.address;
  return [
    finding.error('UPGRADE-SCRIPT-DATA', {
      en: `A server keeps its files among the binaries on ${host}. If upgrade.sh downloads the package, Deck cannot tell in advance which files to back up`,
      zh: `${host} 的程序目录中存有节点的文件。由 upgrade.sh 下载安装包时，Deck 无法预先确定需要备份哪些文件`,
      host,
      seen: traces.slice(0, 10).join('\n'),
      remedy: {
        en: 'Choose the method “All at once”.',
        zh: '请选择“停机升级”。',
        targets: ['operation upgrade method=own'],
      },
    }),
  ];
}

/** Runs `upgrade.sh` on one installation. Success requires UpgradeSuccess and files equal to the package. The script takes no backup, checks no processes or hashes, and may drop the execute bit, so Deck handles those. */
export const runUpgradeScript = hostAction<UpgradeScriptArgs>({
  name: 'run-upgrade-script',
  impact: 'disruptive',
  args: UpgradeScriptArgs,
  effects: ({ dir }) => ({ replaces: [dir] }),
  needs: ({ dir }) => [{ programs: ['unzip', 'flock'], writable: [dir] }],
  preflight: async (ctx, args) => [
    ...(await scriptLinkPreflight(ctx, args)),
    ...(await onlineFindings(ctx, args)),
  ],
  describe(args) {
    const { programs, binary } = pathsOf(args);
    const { folder, hook } = scriptPathsOf(args);
    const typed = questionsFor(args).map(({ answer }) => answer);
    return {
      commands: [
        shell`# check that no process of ${args.dir} is running`,
        prepareCommand(args),
        shell`cd ${folder} && printf '%s\\n' ${typed} | TERM=xterm BASH_ENV=${hook} bash upgrade.sh   # on a terminal, question by question; only UpgradeSuccess counts`,
        shell`chmod +x ${binary}`,
        shell`# every file in ${programs} equals ${args.zip}; record the package in ${ownPathsOf(args.dir).marker}`,
      ],
      files: [{ path: hook, content: hookText(args) }],
    };
  },
  async check(ctx, args) {
    return (await isReplaced(ctx, args)) ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    const { dir } = args;
    await requireStopped(ctx, args);
    const marker = await ownMarkerIn(ctx, dir, args);
    await run(ctx, `mkdir -p ${quote(newPathsOf(dir).root)}`);
    if (marker) await keepRecord(ctx, args, marker);
    if (await alreadyReplaced(ctx, args))
      ctx.log({ en: 'upgrade.sh has already completed', zh: 'upgrade.sh 此前已执行完成' });
    else await runScript(ctx, args);
    const sha256 = await provenPackage(ctx, args);
    if (!sha256)
      throw unproven(ctx.conn.address, `${args.zip}: ${(await hashOf(ctx, args.zip)) ?? 'no file'}`);
    await run(ctx, `chmod +x ${quote(pathsOf(args).binary)}`, 'chmod');
    await flushPrograms(ctx, dir, pathsOf(args).programs);
    await requireInPlace(ctx, args);
    await applyEdits(ctx, args, args.package.version);
    await recordPrograms(ctx, args, sha256);
  },
});
