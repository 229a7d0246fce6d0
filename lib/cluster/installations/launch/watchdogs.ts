import type { NodeArgs } from '@/lib/cluster/records/node';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Remedy, Text } from '@/lib/core/text';
import type { HostContext } from '@/lib/runs/action';
import { unitName } from '../process/systemd-unit';
import { runCheck } from '../remote';
import { about } from './finding-subject';
import type { Inspection } from './inspect';
import { type Job, jobsCommand, parseJobs, parseUnread } from './job-scan';
import { canBeOwnUnit } from './launcher';
import { ancestorsOf } from './process-table';

/** A busy host has many jobs to read. */
const SCAN_MS = 50_000;

/** Returns the cron jobs, timers, boot scripts and running programs that start a node. Its own parents are left out. */
export const jobsOf = async (
  ctx: HostContext,
  node: NodeArgs,
  found: Inspection | undefined,
): Promise<Job[]> => (await scanJobs(ctx, node, found)).jobs;

const unreadJobs = ({ address: host }: NodeArgs, files: string[]): Finding =>
  finding.info('LAUNCH-JOBS-UNREAD', {
    en: `Deck could not tell whether the listed crontabs and scripts on ${host} start a node, because its user cannot read them.`,
    zh: `Deck 所用的用户无法读取 ${host} 上所列的 crontab 和脚本，因此无法确定它们是否会启动节点。`,
    host,
    seen: files.slice(0, 20).join('\n'),
    remedy: {
      en: 'If one of them starts DolphinDB, pause it until the operation has finished. Deck can read them with an SSH credential that can use sudo.',
      zh: '若其中有启动 DolphinDB 的任务，请在操作结束前将其暂停。使用可执行 sudo 的 SSH 凭据后，Deck 即可读取这些文件。',
    },
  });

/** Like `jobsOf`, with a note on the files that the search could not read. */
export async function scanJobs(
  ctx: HostContext,
  node: NodeArgs,
  found: Inspection | undefined,
): Promise<{ jobs: Job[]; notes: Finding[] }> {
  const own = found
    ? [found.unit?.launches && found.unit.unit, found.supervision?.program]
    : [node.start?.unit, unitName(node)];
  const command = jobsCommand(
    node,
    own.flatMap((name) => name || []),
  );
  const output = await runCheck(ctx, command, 'look for watchdogs', SCAN_MS);
  const unread = parseUnread(output);
  const above = found
    ? [found.unit?.mainPid, ...ancestorsOf(found.table, found.pid).map(({ pid }) => pid)]
    : [];
  return {
    jobs: parseJobs(output).filter(({ schedule, line }) => schedule !== '@process' || !above.includes(line)),
    notes: unread.length > 0 ? [unreadJobs(node, unread)] : [],
  };
}

const isTimer = ({ schedule }: Job) => schedule.endsWith('timer');
const isAtBoot = ({ schedule }: Job) => schedule === '@reboot';
/** A job that runs at one fixed time of day is unlikely to coincide with a run. */
const isRare = ({ schedule }: Job) =>
  /^(\d+ \d+ |@(daily|midnight|weekly|monthly|yearly|annually))/.test(schedule);

/** Returns the jobs that could start a node while Deck has it stopped. */
export const watchdogsAmong = (jobs: Job[]): Job[] => jobs.filter((job) => !isAtBoot(job) && !isRare(job));

/** Returns the name of something other than `unit` that starts a node when its host boots. */
export function starterAtBoot(found: Inspection | undefined, jobs: Job[], unit: string): string | undefined {
  if (found?.supervision) return 'supervisord';
  const name = found?.unit?.unit ?? '';
  if (/^rc[-.]local\./.test(name)) return '/etc/rc.local';
  if (/^cron(d|ie)?\./.test(name)) return 'cron';
  if (found?.unit?.launches) return name !== unit || found.unit.shared ? name : bootJob(jobs);
  return bootJob(jobs) ?? (found && canBeOwnUnit(name) ? name : undefined);
}

function bootJob(jobs: Job[]): string | undefined {
  const file = jobs.find(isAtBoot)?.file;
  return file && /cron/.test(file) ? 'cron' : file;
}

/** Stays the same while the job exists, so that an administrator's decision about it can be stored. */
export const keyOfJob = ({ file }: Job): string => `job:${file}`;

/** Names a job without its command, which may hold a password. */
export function nameOfJob(job: Job): string {
  const { file, line, schedule } = job;
  if (schedule === '@process') return `${file} (pid ${line})`;
  return isTimer(job) ? file : `${file}:${line}: ${schedule}`;
}

function howToPause(job: Job): Text {
  const { file, line, schedule } = job;
  if (schedule === '@process')
    return {
      en: `stop process ${line} (${file}) and whatever restarts it, but not the node`,
      zh: `结束进程 ${line}（${file}）及负责拉起它的程序，但不要停止节点`,
    };
  if (isTimer(job)) {
    const command = `systemctl ${schedule === '@timer' ? '' : '--user '}stop ${file}`;
    return schedule === '@timer'
      ? { en: `run “${command}”`, zh: `执行“${command}”` }
      : { en: `run “${command}” as the user who owns it`, zh: `以其所属用户的身份执行“${command}”` };
  }
  return /^\/etc\/cron\.(hourly|daily)\//.test(file)
    ? { en: `run “chmod -x ${file}”`, zh: `执行“chmod -x ${file}”` }
    : { en: `comment out line ${line} of ${file}`, zh: `注释掉 ${file} 的第 ${line} 行` };
}

function supervised(node: NodeArgs, programs: Job[]): Finding {
  return finding.warning('LAUNCH-MAY-START', {
    en: `${node.alias} on ${node.address} is stopped, and a program that can start it is running.`,
    zh: `${node.address} 上的 ${node.alias} 已停止，但有一个可以启动它的程序正在运行。`,
    ...about(node),
    seen: programs.map(nameOfJob).join('\n'),
    remedy: {
      en: 'If the node’s start and stop commands control this program, leave it running. Otherwise, pause it until the operation has finished.',
      zh: '若该节点的启停命令控制的正是此程序，请让它保持运行；否则请先将其暂停，待操作完成后再恢复。',
    },
    accept: 'read',
  });
}

/**
 * Returns a blocker if a job would start the node while Deck has it stopped. `accepted`: keys that an administrator
 * cleared. `isHeldDown`: the node is stopped and has its own commands, so its supervisor looks like any watchdog. Pure.
 */
export function watchdogFindings(
  node: NodeArgs,
  jobs: Job[],
  accepted: string[] = [],
  isHeldDown = false,
): Finding[] {
  const open = jobs.filter((job) => !accepted.includes(keyOfJob(job)));
  const programs = isHeldDown ? open.filter(({ schedule }) => schedule === '@process') : [];
  if (programs.length > 0)
    return [
      supervised(node, programs),
      ...watchdogFindings(
        node,
        open.filter((job) => !programs.includes(job)),
      ),
    ];
  const frequent = watchdogsAmong(open);
  const shown = frequent.length > 0 ? frequent : open.filter(isRare);
  if (shown.length === 0) return [];
  const steps = shown.map(howToPause);
  const text = {
    en: `A cron job, timer or watchdog on ${node.address} starts ${node.alias}. It could start the node while Deck needs it to stay stopped.`,
    zh: `${node.address} 上的 cron 任务、定时器或守护程序会启动 ${node.alias}，可能在 Deck 停止该节点期间将其拉起。`,
    ...about(node),
    seen: shown.map(nameOfJob).join('\n'),
    remedy: {
      en: `Pause it on the host until the operation has finished: ${steps.map(({ en }) => en).join('; ')}. If the node is to stay stopped or leaves this host, take the node out of it before you resume it. If it will not start the node, say so on the Maintenance → Services page, under “Start and stop commands”.`,
      zh: `请先在主机上将其暂停，待操作完成后再恢复：${steps.map(({ zh }) => zh).join('；')}。若该节点将保持停止或迁离此主机，请先从中删去该节点再恢复。若它不会启动该节点，请在“运维 → 系统服务”页的“启停命令”中确认。`,
      targets: ['operation launch-commands'],
    } satisfies Remedy,
  };
  return [
    frequent.length > 0
      ? finding.error('LAUNCH-WATCHDOG', text)
      : finding.warning('LAUNCH-CRON', { ...text, accept: 'read' }),
  ];
}
