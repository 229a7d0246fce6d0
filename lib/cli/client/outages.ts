import type { Outage } from '@/lib/api/requests/logs';
import type { Remedy } from '@/lib/core/text';
import type { Context } from './context';
import { Failure } from './failure';

/** Returns why a cluster's nodes are down. It only adds to other output, so an error is reported but not thrown. */
export async function readOutages(clusterId: string, { api, out }: Context): Promise<Outage[]> {
  try {
    return (await api.get<{ outages: Outage[] }>(`/clusters/${clusterId}/outages`)).outages;
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    out.problem(error.problem);
    return [];
  }
}

export const outageLines = ({ alias, why, remedy }: Outage): Remedy[] => [
  { en: `Why ${alias} is down: ${why.en}`, zh: `${alias} 不可用的原因：${why.zh}` },
  ...(remedy ? [{ ...remedy, en: `  ${remedy.en}`, zh: `  ${remedy.zh}` }] : []),
];
