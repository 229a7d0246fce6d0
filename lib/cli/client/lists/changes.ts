import type { RequestSummary } from '@/lib/change-control/schemas';
import { stateNames } from '@/lib/change-control/state-names';
import { actorName } from '@/lib/core/format/actor-name';
import type { ClientCommand } from '../context';
import { CLUSTER, listCommand, STATE, timeOf } from './list';

export const requests: ClientCommand = listCommand<RequestSummary>({
  key: 'requests',
  read: ({ api, cluster, most }) => api.list('/requests', { clusterId: cluster?.id }, most),
  columns: [
    ['ID', ({ id }) => id],
    [CLUSTER, ({ clusterName }) => clusterName],
    [STATE, ({ state }) => stateNames[state]],
    [{ en: 'REQUESTED', zh: '申请时间' }, ({ createdAt }) => timeOf(createdAt)],
    [{ en: 'STARTS', zh: '计划开始' }, ({ startAt }) => startAt && timeOf(startAt)],
    [{ en: 'BY', zh: '申请人' }, ({ requestedBy }) => actorName(requestedBy)],
    [{ en: 'CHANGE', zh: '变更' }, ({ title }) => title],
  ],
  remark: [{ en: 'REASON', zh: '原因' }, ({ error }) => error?.text],
  empty: {
    en: 'There are no requests. A change becomes one if it needs approval or is scheduled for later.',
    zh: '暂无申请。需要审批或定时执行的变更会显示在这里。',
  },
  hint: {
    en: 'To review one: deck requests approve ID --cluster CLUSTER',
    zh: '预览申请：deck requests approve ID --cluster CLUSTER',
  },
});
