import 'server-only';
import { type CheckContext, runCheck } from '@/lib/cluster/installations/remote';
import type { ResolvedNode } from '@/lib/cluster/records/resolve-nodes';
import { quote } from '@/lib/core/commands/quote';
import { isAppError } from '@/lib/core/errors/errors';
import { formatBytes } from '@/lib/core/format/units';
import { HostLogReader } from '@/lib/monitoring/logs/host-reader';
import { logPath } from '@/lib/monitoring/logs/log-path';
import { withoutScripts } from '@/lib/monitoring/logs/scripts';
import { type Contents, fileName } from './contents';
import { readRange, readTail } from './log-range';
import { limits } from './types';

interface LogRequest {
  from: number;
  to: number;
  jobLogs: boolean;
  scripts: boolean;
  maxBytes: number;
  /** The node's `TZ=…`, if it does not use the host's zone. */
  zone: string | undefined;
}

/** The host converts both ends, because only it knows its daylight saving rules. A wrong clock widens the range. */
async function localRange(ctx: CheckContext, { from, to, zone }: LogRequest, aheadMs: number) {
  const seconds = [
    Math.floor((from + Math.min(0, aheadMs)) / 1000),
    Math.ceil((to + Math.max(0, aheadMs)) / 1000),
  ];
  const dates = seconds.map((at) => `date -d @${at} '+%F %T %z'`);
  const command = [zone ? `export ${quote(zone)}` : 'unset TZ', ...dates].join(' && ');
  const [first = '', last = ''] = (await runCheck(ctx, command, 'read the time zone')).trim().split('\n');
  return { from: first.slice(0, 19), to: last.slice(0, 19), label: `${first} – ${last}` };
}

/** Adds a node's logs of the time range, and the end of its console output. */
export async function collectLogs(
  contents: Contents,
  ctx: CheckContext,
  node: ResolvedNode,
  request: LogRequest,
): Promise<void> {
  const shown = request.scripts ? String : withoutScripts;
  for (const kind of ['log', 'job', 'output', 'errors'] as const) {
    const source = logPath(node, kind);
    if (!source || (kind === 'job' && !request.jobLogs)) continue;
    const path = `nodes/${fileName(node.alias)}/${kind === 'log' ? 'server' : kind}.log`;
    const reader = new HostLogReader(ctx.conn, source, ctx.signal);
    const inRange = async () => {
      await reader.read(0, 0, '');
      const range = await localRange(ctx, request, reader.clock?.aheadMs ?? 0);
      const { text, isCut } = await readRange(reader, kind, range, request.maxBytes);
      const most = formatBytes(request.maxBytes);
      if (text) await contents.add(path, `# ${node.address} ${source}, ${range.label}\n${shown(text)}`);
      if (isCut)
        await contents.gap(path, {
          en: `Cut to the newest ${most} of the range. Select a shorter range or fewer nodes.`,
          zh: `仅保留该时间范围内最新的 ${most}。请缩短时间范围或减少所选节点。`,
        });
      else if (!text)
        await contents.gap(path, {
          en: `${source} and its rotated files have no entries in ${range.label}.`,
          zh: `${source} 及其轮转文件在 ${range.label} 内没有日志。`,
        });
    };
    const tail = async () => {
      const { text, isCut } = await readTail(reader, limits.outputBytes);
      const most = formatBytes(limits.outputBytes);
      if (text) await contents.add(path, shown(text));
      if (isCut) await contents.gap(path, { en: `Cut to its last ${most}.`, zh: `仅保留最后 ${most}。` });
    };
    // Many launchers write no console output to a file.
    const unlessAbsent = (error: unknown) => {
      if (!isAppError(error) || error.code !== 'LOG-MISSING') throw error;
    };
    await contents.attempt(
      path,
      kind === 'log' || kind === 'job' ? inRange : () => tail().catch(unlessAbsent),
    );
  }
}
