import { severityNames } from '@/lib/alerts/words';
import type { Alert } from '@/lib/api/requests/alerts';
import type { Cluster } from '@/lib/api/requests/clusters';
import { withEnvironment } from '@/lib/core/names/cluster-environment';
import type { Text } from '@/lib/core/text';
import type { ClientCommand } from '../context';
import { EXIT } from '../failure';
import { CLUSTER, listCommand, STATE, timeOf } from './list';

type Row = Alert & Pick<Cluster, 'environment'> & { clusterName: string | null; incidentEnded?: true };

function stateOf({ clearedAt, incidentEnded, acknowledgedAt }: Row): Text {
  if (clearedAt) return { en: 'resolved', zh: '已恢复' };
  if (incidentEnded) return { en: 'incident ended', zh: '事件已结束' };
  return acknowledgedAt ? { en: 'acknowledged', zh: '已确认' } : { en: 'open', zh: '未恢复' };
}

export const alerts: ClientCommand = listCommand<Row>({
  key: 'alerts',
  async read({ api, cluster, all, most }) {
    const found = await api.list<Alert>(
      '/alerts',
      { clusterId: cluster?.id, open: all ? undefined : 'true' },
      most,
    );
    const clusters = cluster ? [cluster] : await api.list<Cluster>('/clusters');
    // The record of a restart or of a log line stays open after its incident has ended.
    const filed = found.filter(({ clearedAt, incidentId }) => incidentId && !clearedAt);
    const open =
      filed.length > 0
        ? await api.list<{ id: string }>('/incidents', { clusterId: cluster?.id, open: 'true' })
        : [];
    const ended = new Set(filed.filter(({ incidentId }) => !open.some(({ id }) => id === incidentId)));
    return found.map((alert): Row => {
      const { name = null, environment } = clusters.find(({ id }) => id === alert.clusterId) ?? {};
      return { ...alert, clusterName: name, environment, ...(ended.has(alert) && { incidentEnded: true }) };
    });
  },
  columns: [
    ['ID', ({ id }) => id],
    [CLUSTER, ({ clusterName, environment }) => clusterName && withEnvironment(clusterName, environment)],
    [{ en: 'SEVERITY', zh: '级别' }, ({ severity }) => severityNames[severity]],
    [STATE, stateOf],
    [{ en: 'RAISED', zh: '触发时间' }, ({ raisedAt }) => timeOf(raisedAt)],
    [{ en: 'MESSAGE', zh: '内容' }, ({ message }) => message],
    [{ en: 'OBSERVED', zh: '观测值' }, ({ seen }) => seen.replaceAll('\n', '; ')],
  ],
  empty: {
    en: 'There are no open alerts. Resolved alerts, if any, are listed with --all.',
    zh: '没有未恢复的告警。如有已恢复的告警，可用 --all 查看。',
  },
  hint: { en: 'To acknowledge one: deck alerts ack ID', zh: '确认告警：deck alerts ack ID' },
});

export const acknowledge: ClientCommand = async (id, { api, out }) => {
  const alert = await api.post<Alert>(`/alerts/${encodeURIComponent(id)}/acknowledge`);
  const { acknowledgedBy, message } = alert;
  out.line({
    en: `Acknowledged by ${acknowledgedBy}: ${message.en}`,
    zh: `已由 ${acknowledgedBy} 确认：${message.zh}`,
  });
  if (alert.seen) out.line(alert.seen.replace(/^/gm, '  '));
  out.result({ alert });
  return EXIT.ok;
};
