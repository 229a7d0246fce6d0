import { statusOf } from '@/lib/monitoring/status/status';
import { type Connections, connectionFindings } from './connections';
import { evaluate } from './outcome';
import type { InspectedCheck, Outcome, Reading } from './types';

type Checked = Pick<InspectedCheck, 'id' | 'title' | 'page'> & { outcome: Outcome };

export async function runChecks(clusterId: string): Promise<Checked[]> {
  const why = { en: 'Deck has no current metrics.', zh: 'Deck 没有最新的指标。' };
  const readings = statusOf(clusterId)
    ?.nodes.filter(({ role }) => role !== 'agent')
    .map(
      ({
        alias,
        host,
        role,
        figures: { connectionNum: open, maxConnections: limit },
      }): Reading<Connections> =>
        typeof open === 'number' && typeof limit === 'number' && limit > 0
          ? { source: alias, value: { alias, host, role, open, limit } }
          : { source: alias, why },
    );
  const outcome = evaluate(readings ?? [{ source: '', why }], connectionFindings);
  return [{ id: 'connections', title: { en: 'Connections', zh: '连接数' }, page: 'config', outcome }];
}
