'use client';

import type { ReactNode } from 'react';
import { Link } from '@/components/ui/link';
import { useWhen } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { Problem } from '@/lib/monitoring/overview/problems';

const NAMED = 3;
const link = 'ml-1 text-accent underline';

function eventOf({ nodes, outage }: Problem, when: string): Text {
  const some = nodes.slice(0, NAMED).map(({ alias }) => alias);
  const more = nodes.length - some.length;
  const en = `${some.join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
  const zh = `${some.join('、')} ${more > 0 ? `等 ${nodes.length} 个节点` : ''}${when && `于 ${when} `}`;
  const at = when && ` at ${when}`;
  if (outage?.died) return { en: `${en} died${at}. `, zh: `${zh}异常退出。` };
  if (outage?.startFailedAt && outage.startFailedAt === outage.at)
    return { en: `${en} failed to start${at}. `, zh: `${zh}启动失败。` };
  return nodes[0]?.health === 'unresponsive'
    ? { en: `${en} stopped responding${at}. `, zh: `${zh}失去响应。` }
    : { en: `${en} stopped${at}. `, zh: `${zh}停止。` };
}

/** Says what happened to the nodes, and why. */
export function OutageWords({ problem }: { problem: Problem }): ReactNode {
  const t = useT();
  const { moment } = useWhen();
  if (!problem.outage) return null;
  const { at, why } = problem.outage;
  const times = problem.period ?? (at === undefined ? [] : [at]);
  return t(eventOf(problem, times.map((each) => moment(each, Date.now())).join('–'))) + t(why);
}

/** What the host and the log say about nodes that went down together. */
export function OutageNote({ clusterId, problem }: { clusterId: string; problem: Problem }): ReactNode {
  const t = useT();
  const { nodes, outage } = problem;
  if (!outage) return null;
  const { alias, remedy, run, lines } = outage;
  const logs = nodes.slice(0, NAMED).map((node) => encodeURIComponent(node.alias));
  return (
    <div className="text-sm text-muted">
      <p>
        <OutageWords problem={problem} /> {remedy ? t(remedy) : null}
        {run ? (
          <Link className={link} href={`/runs/${run.id}`} title={t(run.title)}>
            {t({ en: 'View run', zh: '查看任务' })}
          </Link>
        ) : null}{' '}
        <Link className={link} href={`/clusters/${clusterId}/logs?nodes=${logs.join()}`}>
          {t({ en: 'Log', zh: '日志' })}
        </Link>
      </p>
      {lines.length > 0 && !run ? (
        <details>
          <summary>{t({ en: `Last lines of ${alias}`, zh: `${alias} 的最后几行日志` })}</summary>
          <pre className="mt-1 overflow-x-auto rounded bg-raised p-2 font-mono text-xs">
            {lines.join('\n')}
          </pre>
        </details>
      ) : null}
    </div>
  );
}
