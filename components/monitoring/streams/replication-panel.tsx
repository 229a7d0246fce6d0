'use client';

import { Badge } from '@/components/ui/badge';
import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import { Table, Td } from '@/components/ui/table';
import { ago, span } from '@/lib/core/format/when';
import { useT } from '@/lib/core/i18n/client';
import type { StreamsView } from '@/lib/monitoring/streams/view-types';
import { StateBadge } from './paths-table';
import { amount, errorWord } from './words';

const roles = {
  master: {
    title: { en: 'Replication: this cluster is the master', zh: '异步复制：本集群为主集群' },
    peer: { en: 'Slave', zh: '从集群' },
  },
  slave: {
    title: { en: 'Replication: this cluster is a slave', zh: '异步复制：本集群为从集群' },
    peer: { en: 'Master', zh: '主集群' },
  },
};

/** The cluster's asynchronous replication, as its own leader reports it. */
export function ReplicationPanel({
  role,
  peers,
  halted,
  failed,
  at,
  isCurrent,
  now,
}: NonNullable<StreamsView['replication']> & { now: number }) {
  const t = useT();
  const { title, peer } = roles[role];
  const heads = [peer, { en: 'Unfinished tasks', zh: '未完成任务' }, { en: 'Lag', zh: '延迟' }];
  if (role === 'master') heads.push({ en: 'Last pull', zh: '最近拉取' });
  const state = (
    <>
      {halted.length > 0 ? <Badge tone="failed">{t({ en: 'stopped', zh: '已中断' })}</Badge> : null}
      {isCurrent ? null : <StateBadge state="unknown" />}
      <span className="text-sm text-muted">{t(ago(now - at))}</span>
    </>
  );
  return (
    <Panel title={t(title)} actions={state}>
      <Table label={t(title)} heads={heads.map((head) => t(head))}>
        {peers.map(({ address, cluster, pending, lagMs, silentMs }) => (
          <tr key={address}>
            <Td>
              {cluster ? (
                <Link className="mr-2 text-accent underline" href={`/clusters/${cluster.id}/streams`}>
                  {cluster.name}
                </Link>
              ) : null}
              <span className="font-mono text-sm">{address}</span>
            </Td>
            <Td>{amount(pending)}</Td>
            <Td>{t(span(lagMs))}</Td>
            {role === 'master' ? <Td>{silentMs === undefined ? '—' : t(ago(silentMs))}</Td> : null}
          </tr>
        ))}
      </Table>
      {peers.length === 0 ? (
        <p className="px-4 py-2">
          {halted.length > 0
            ? t({
                en: 'Replication is configured, but DolphinDB reports that it is not enabled.',
                zh: '已配置异步复制，但 DolphinDB 报告该功能未启用。',
              })
            : t({
                en: 'No slave has connected, so the lag is unknown.',
                zh: '尚无从集群连接，延迟未知。',
              })}
        </p>
      ) : null}
      {failed.length > 0 ? (
        <Table
          label={t({ en: 'Failed tasks', zh: '失败的任务' })}
          heads={[t({ en: 'Failed task', zh: '失败的任务' }), t({ en: 'Table', zh: '表' }), t(errorWord)]}
          bodyClass="break-all font-mono text-sm"
        >
          {failed.map(({ id, table, error }) => (
            <tr key={id}>
              <Td>{id}</Td>
              <Td>{table}</Td>
              <Td>{error}</Td>
            </tr>
          ))}
        </Table>
      ) : null}
      {role === 'slave' ? (
        <p className="px-4 py-2 text-sm text-muted">
          {t({
            en: 'A slave knows only the tasks that it has pulled. A broken connection shows on the master.',
            zh: '从集群只知道已拉取的任务。主从连接是否中断，需在主集群上查看。',
          })}
        </p>
      ) : null}
    </Panel>
  );
}
