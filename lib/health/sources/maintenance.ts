import { follows } from '@/lib/alerts/checks/links';
import type { Maintenance } from '@/lib/cluster/records/maintenance';
import type { HealthFacts } from '../facts';
import type { Problem, Source } from '../problem';

/** The status takes a few polls to show a stop. */
const SETTLE_MS = 60_000;

function* problemsOf(host: Maintenance, { status, now }: HealthFacts['scene']): Iterable<Problem> {
  const { name, hostId, aliases, reason, until, phase, changedAt, isOutage } = host;
  const place = { area: 'hosts', subject: name, at: now, href: `/hosts/${hostId}`, seen: reason } as const;
  const message = {
    en: `${name} is in maintenance, with ${aliases.join(', ')}. Scheduled backups wait.${isOutage ? ' Some or all data is unavailable.' : ''}`,
    zh: `${name} 正在维护，涉及节点 ${aliases.join('、')}。定时备份暂缓执行。${isOutage ? '部分或全部数据不可用。' : ''}`,
  };
  const remedy = {
    en: 'Leave maintenance when the work is done, or extend it.',
    zh: '工作完成后请退出维护，或延长维护时间。',
  };
  const causes = [follows(['incident maintenance'])];
  yield now > until
    ? {
        ...place,
        message,
        remedy,
        causes,
        key: 'maintenance-overdue',
        level: 'warning',
        title: { en: 'Maintenance is overdue', zh: '维护已超时' },
      }
    : {
        ...place,
        message,
        remedy,
        causes,
        key: 'host-maintenance',
        level: isOutage ? 'warning' : 'info',
        title: { en: 'Host in maintenance', zh: '主机维护中' },
      };
  const running = status?.nodes.flatMap(({ alias, health }) =>
    aliases.includes(alias) && health === 'running' ? alias : [],
  );
  if (phase === 'down' && running?.length && now - changedAt > SETTLE_MS)
    yield {
      ...place,
      key: 'maintenance-running',
      level: 'warning',
      title: { en: 'Nodes run during maintenance', zh: '维护期间有节点在运行' },
      message: { en: `Something has started ${running.join(', ')}.`, zh: `${running.join('、')} 已被启动。` },
      remedy: {
        en: 'Stop these nodes before you work on the host, or leave maintenance.',
        zh: '请先停止这些节点再操作主机，或退出维护。',
      },
    };
}

export function maintenanceSource({ scene }: HealthFacts): Source {
  const open = scene.facts.maintenance?.filter(({ phase }) => phase !== 'over') ?? [];
  return { problems: open.flatMap((host) => [...problemsOf(host, scene)]), checks: [] };
}
