'use client';

import { ErrorNotice } from '@/components/ui/error-notice';
import { HostLabel, useHostLabel } from '@/components/ui/host-names';
import { Notice } from '@/components/ui/notice';
import { useShortList } from '@/components/ui/short-list';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { LogSource } from '@/lib/monitoring/logs/types';
import type { NodeLog } from './log-state';

/** Smaller offsets are within the measurement error. */
const TELLING_MS = 1000;

const seconds = (ms: number) => (Math.abs(ms) / 1000).toFixed(1);

const route = ({ via }: LogSource): Text =>
  via === 'ssh'
    ? { en: 'from the host over SSH', zh: '通过 SSH 从主机读取' }
    : { en: 'through the server', zh: '通过服务器读取' };

/** Such as "9 nodes, read through the server", for each route in use. */
function routesInUse(logs: NodeLog[]): Text[] {
  return [true, false].flatMap((ssh) => {
    const [first, ...others] = logs.filter(({ source }) => (source?.via === 'ssh') === ssh);
    if (!first?.source) return [];
    const { en, zh } = route(first.source);
    const count = others.length + 1;
    return count === 1
      ? { en: `${first.alias}, read ${en}`, zh: `${first.alias}，${zh}` }
      : { en: `${count} nodes, read ${en}`, zh: `${count} 个节点，${zh}` };
  });
}

/** Shows where each node's lines come from and why, which clocks are off, and what could not be read, with a remedy. */
export function LogSources({ logs }: { logs: NodeLog[] }) {
  const t = useT();
  const read = logs.filter((log) => log.source);
  const failed = useShortList(
    logs.filter((log) => log.problem),
    { size: 4 },
  );
  return (
    <div className="flex flex-col gap-2 border-line border-b px-3 py-2 empty:hidden">
      {read.length > 0 ? (
        <details>
          <summary className="text-sm">
            {routesInUse(read).map(t).join(' · ')}
            {read.length === 1 && read[0]?.source ? (
              <span className="ml-2 text-muted">{t(read[0].source.why)}</span>
            ) : null}
          </summary>
          <ul className="mt-1.5 flex flex-col gap-0.5 text-sm">
            {read.map(({ alias, source }) =>
              source ? (
                <li key={alias}>
                  <span className="font-mono text-xs">
                    {alias} · <HostLabel address={source.host} /> · {source.place}
                  </span>{' '}
                  {t(route(source))} <span className="text-muted">· {t(source.why)}</span>
                </li>
              ) : null,
            )}
          </ul>
        </details>
      ) : null}
      <Clocks logs={read} />
      {failed.shown.map(({ alias, problem }) =>
        problem ? <ErrorNotice key={`${alias}-${problem.code}`} error={problem} /> : null,
      )}
      {failed.footer}
    </div>
  );
}

function Clocks({ logs }: { logs: NodeLog[] }) {
  const t = useT();
  const labelOf = useHostLabel();
  const byHost = new Map(
    logs.flatMap(({ source }) =>
      source?.clock ? [[source.host, source.clock] as [string, NonNullable<LogSource['clock']>]] : [],
    ),
  );
  const off = [...byHost].filter(([, { aheadMs }]) => Math.abs(aheadMs) >= TELLING_MS);
  const zones = new Set([...byHost.values()].map(({ zoneMinutes }) => zoneMinutes));
  if (off.length === 0 && zones.size < 2) return null;
  return (
    <Notice kind="warning" title={t({ en: 'Clocks differ', zh: '主机时钟不一致' })}>
      {off.map(([host, { aheadMs }]) => (
        <p key={host}>
          {aheadMs > 0
            ? t({
                en: `The clock on ${labelOf(host)} is ${seconds(aheadMs)} s ahead of Deck’s clock.`,
                zh: `${labelOf(host)} 比 Deck 快 ${seconds(aheadMs)} 秒。`,
              })
            : t({
                en: `The clock on ${labelOf(host)} is ${seconds(aheadMs)} s behind Deck’s clock.`,
                zh: `${labelOf(host)} 比 Deck 慢 ${seconds(aheadMs)} 秒。`,
              })}
        </p>
      ))}
      {off.length > 0 ? (
        <p>
          {t({
            en: 'Log lines are merged by timestamp, so lines from hosts whose clocks differ may appear out of order.',
            zh: '多节点日志按各自时间戳合并，因此这些主机的日志先后次序可能与实际不符。',
          })}
        </p>
      ) : null}
      {zones.size > 1 ? (
        <p>
          {t({
            en: 'The hosts are in different time zones. The log lines are in the correct order, but each line shows its host’s local time.',
            zh: '主机位于不同时区：合并次序已按时区换算，显示的仍是各主机本地时间。',
          })}
        </p>
      ) : null}
    </Notice>
  );
}
