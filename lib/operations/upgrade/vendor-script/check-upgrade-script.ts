import { quickFacts, toolsMissing, wrongArchitecture } from '@/lib/cluster/installations/host-facts';
import { readOnlyStep, succeeds } from '@/lib/cluster/installations/on-host';
import { CHECK_MS, hostOf, linesOf } from '@/lib/cluster/installations/remote';
import { quote, shell } from '@/lib/core/commands/quote';
import type { Text } from '@/lib/core/text';
import { requireStillStaged } from '@/lib/operations/shared/still-staged';
import type { Action, ActionContext, HostContext } from '@/lib/runs/action';
import { UpgradeScriptArgs } from '../args';
import { KNOWN_WORDS, scriptPathsOf } from './upgrade-script';
import { downloadUnavailable, unknownScript } from './upgrade-script-errors';

const TOOLS = ['bash', 'unzip', 'sha256sum', 'flock', 'find', 'clear'];
/** The script only knows packages named `DolphinDB_Linux64_V…`. */
const MACHINE = 'x86_64';
const ASK_SECONDS = 20;
/** The script clears the screen first, and exits if this terminal has no terminfo entry. */
const TERMINAL = 'xterm';

const toolsOf = ({ mode }: UpgradeScriptArgs) => (mode === 'online' ? [...TOOLS, 'wget'] : TOOLS);

/** Prints which expected strings the script lacks, and its download URL. */
function readCommand(script: string): string {
  const file = quote(script);
  return [
    `[ -r ${file} ] || { echo 'LACKS upgrade.sh'; exit 0; }`,
    ...KNOWN_WORDS.map((words) => `grep -qF -- ${quote(words)} ${file} || echo ${quote(`LACKS ${words}`)}`),
    `TERM=${TERMINAL} clear >/dev/null 2>&1 || echo NOTERMINAL`,
    `grep -Eo "https?://[^ \\"'\\$]*/DolphinDB_Linux64_V" ${file} | head -n 1`,
  ].join('\n');
}

/** Returns the download URL up to the version. Throws UPGRADE-SCRIPT-UNKNOWN. */
async function addressIn(ctx: HostContext, args: UpgradeScriptArgs): Promise<string | undefined> {
  const { script } = scriptPathsOf(args);
  const options = { timeoutMs: CHECK_MS, signal: ctx.signal, label: `read ${script}` };
  const lines = linesOf((await ctx.conn.exec(readCommand(script), { ...options, check: false })).stdout);
  const lacks = lines.filter((line) => line.startsWith('LACKS '));
  if (lacks.length > 0) throw unknownScript(ctx.conn.address, lacks.join('\n'));
  if (lines.includes('NOTERMINAL')) throw toolsMissing(ctx.conn.address, [`terminfo ${TERMINAL}`]);
  const base = lines.find((line) => line.startsWith('http'));
  if (!base && args.mode === 'online')
    throw unknownScript(ctx.conn.address, `${script}: no download URL found`);
  return base;
}

/** Requests only the package's HTTP headers, with the tool that the script will use. */
async function requireDownloadable(
  ctx: HostContext,
  url: string,
  sizeBytes: number | undefined,
): Promise<number | undefined> {
  const command = `LC_ALL=C wget -nv -S --spider --tries=1 --timeout=${ASK_SECONDS} ${quote(url)} 2>&1`;
  const options = { timeoutMs: 2 * ASK_SECONDS * 1000, signal: ctx.signal, label: `check access to ${url}` };
  const { exitCode, stdout, timedOut } = await ctx.conn.exec(command, {
    ...options,
    check: false,
    partial: true,
  });
  ctx.signal.throwIfAborted();
  const seen = stdout.trim().slice(-600);
  if (timedOut) throw downloadUnavailable(ctx.conn.address, url, `${seen}\ntimed out`);
  if (exitCode !== 0) throw downloadUnavailable(ctx.conn.address, url, `${seen}\nexit ${exitCode}`);
  const length = [...stdout.matchAll(/^\s*content-length: *(\d+)/gim)].at(-1)?.[1];
  const size = length === undefined ? undefined : Number(length);
  if (size !== undefined && sizeBytes !== undefined && size !== sizeBytes)
    throw downloadUnavailable(ctx.conn.address, url, `${size} bytes, expected ${sizeBytes}`);
  return size;
}

async function inspect(ctx: ActionContext, args: UpgradeScriptArgs): Promise<Text> {
  const remote = await hostOf(ctx);
  const { missingTools, machine } = await quickFacts(remote, args.dir, toolsOf(args));
  if (missingTools.length > 0) throw toolsMissing(remote.conn.address, missingTools);
  if (machine && machine !== MACHINE) throw wrongArchitecture(remote.conn.address, machine, MACHINE);
  const base = await addressIn(remote, args);
  const { script, label } = scriptPathsOf(args);
  if (args.mode === 'offline') return { en: `${script}: recognised`, zh: `${script}：可识别` };
  const url = `${base}${label}.zip`;
  const size = await requireDownloadable(remote, url, args.package.sizeBytes);
  return {
    en: `${script}: recognised; ${url} is available${size === undefined ? '' : `, ${size} bytes`}`,
    zh: `${script}：可识别；${url} 可下载${size === undefined ? '' : `，${size} 字节`}`,
  };
}

/**
 * Before anything is stopped, checks that `upgrade.sh` exists, that Deck can drive it, and that the host can
 * download the version. Read-only, never skipped, and also fails a dry run.
 */
export const checkUpgradeScript: Action<UpgradeScriptArgs> = {
  name: 'check-upgrade-script',
  impact: 'disruptive',
  args: UpgradeScriptArgs,
  describe: (args) => ({
    commands: [
      shell`command -v ${toolsOf(args)}; uname -m`,
      shell`grep -F UpgradeSuccess ${scriptPathsOf(args).script}   # and its prompts`,
      ...(args.mode === 'online'
        ? [shell`wget --spider  # the address in upgrade.sh, version ${scriptPathsOf(args).label}`]
        : []),
    ],
  }),
  ...readOnlyStep(inspect),
  async beforeStop(ctx, args, own) {
    const needed = [scriptPathsOf(args).script, ...(args.mode === 'offline' ? [args.zip] : [])];
    await requireStillStaged(ctx, own, async (remote) => {
      for (const path of needed) if (!(await succeeds(remote, shell`[ -s ${path} ]`))) return path;
      return undefined;
    });
  },
};
