'use client';

import { useState } from 'react';
import { healthWords, nodeRoleWords, nodeWords } from '@/components/monitoring/picture/words';
import { useShownNodes } from '@/components/monitoring/status/use-shown-nodes';
import { NodeActions } from '@/components/operations/cluster-actions/node-actions';
import { Button } from '@/components/ui/button';
import { Drawer } from '@/components/ui/drawer';
import { HostName } from '@/components/ui/host-names';
import { lazily } from '@/components/ui/lazily';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { useWhen } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { holdsData, holdsMetadata } from '@/lib/core/topology/roles';
import { columnNotes } from '@/lib/monitoring/overview/column-notes';
import { figureColumns, figureOf } from '@/lib/monitoring/overview/columns';
import { memoryLimitOf } from '@/lib/monitoring/overview/usage';
import type { NodeStatus } from '@/lib/monitoring/status/types';
import { ConsoleLink, configurationPath } from './node-links';
import { NodeState } from './node-state';
import { useOutages } from './use-outages';

const DisksDialog = lazily(() => import('./disks-dialog'));
const NodeCharts = lazily(() => import('./node-charts'));

interface Props {
  clusterId: string;
  node: NodeStatus;
  /** All nodes of the cluster. */
  nodes: NodeStatus[];
  hostId?: string;
  /** Aliases of the nodes that serve HTTPS. */
  https: string[];
  mayOperate: boolean;
  onClose: () => void;
}

function Facts({ clusterId, node, hostId }: Pick<Props, 'clusterId' | 'node' | 'hostId'>) {
  const t = useT();
  const facts: { name: Text; value: React.ReactNode }[] = [
    { name: { en: 'Role', zh: '类型' }, value: t(nodeRoleWords[node.role]) },
    {
      name: { en: 'Host', zh: '主机' },
      value: hostId ? (
        <Link className="text-accent hover:underline" href={`/hosts/${hostId}`}>
          <HostName address={node.host} />
        </Link>
      ) : (
        node.host
      ),
    },
    { name: { en: 'Port', zh: '端口' }, value: node.port },
    { name: { en: 'Started by', zh: '所属代理' }, value: node.role === 'agent' ? '' : node.agent },
    { name: { en: 'Zone', zh: '区域' }, value: node.zone },
    { name: { en: 'Compute group', zh: '计算组' }, value: node.computeGroup },
    { name: { en: 'Public names', zh: '公网名称' }, value: node.publicNames.join(', ') },
    {
      name: { en: 'Restart needed', zh: '需要重启' },
      value:
        node.restartFor === undefined ? (
          ''
        ) : (
          <Link className="text-accent hover:underline" href={`/clusters/${clusterId}/config/revisions`}>
            {t({ en: `for revision ${node.restartFor}`, zh: `应用配置修订 ${node.restartFor}` })}
          </Link>
        ),
    },
  ];
  return (
    <dl className="grid grid-cols-[8rem_minmax(0,1fr)] gap-y-1">
      {facts
        .filter(({ value }) => value !== '')
        .map(({ name, value }) => (
          <div key={name.en} className="contents">
            <dt className="text-muted">{t(name)}</dt>
            <dd className="break-all">{value}</dd>
          </div>
        ))}
    </dl>
  );
}

function Figures({ node }: { node: NodeStatus }) {
  const t = useT();
  const figures = figureColumns
    .map((column) => ({ column, shown: column.show(figureOf(node, column.id)) }))
    .filter(({ shown }) => shown !== undefined);
  if (figures.length === 0)
    return <p className="text-muted">{t({ en: 'No metrics at the moment.', zh: '该节点目前没有指标。' })}</p>;
  return (
    <table className="w-full text-sm">
      <tbody>
        {figures.map(({ column, shown }) => (
          <tr key={column.id} className="border-line border-b">
            <th
              scope="row"
              title={t(columnNotes[column.id])}
              className="py-0.5 text-left font-normal text-muted"
            >
              {t(column.head)}
            </th>
            <td title={shown?.full} className="py-0.5 text-right tabular-nums">
              {typeof shown?.short === 'string' ? shown.short : shown && t(shown.short)}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** All details of one node. */
export default function NodeDrawer(props: Props) {
  const { clusterId, node, nodes, hostId, https, mayOperate, onClose } = props;
  const t = useT();
  const when = useWhen();
  const [showsDisks, setShowsDisks] = useState(false);
  useShownNodes('drawer', [node.alias], nodes.length);
  const outage = useOutages(clusterId, nodes).find(({ alias }) => alias === node.alias);
  const since = node.since ? when.moment(node.since, Date.now()) : undefined;
  const link = 'touch text-accent hover:underline';
  const section = 'mt-5 mb-2 font-semibold';
  return (
    <Drawer
      onClose={onClose}
      title={
        <>
          <span className="truncate">{node.alias}</span>
          {node.isLeader ? <span className="text-sm">leader</span> : null}
          <NodeState node={node} />
        </>
      }
    >
      <div className="live px-4 py-3">
        <nav
          aria-label={t({ en: 'More about this node', zh: '节点相关' })}
          className="mb-3 flex flex-wrap items-center gap-x-4"
        >
          <Link className={link} href={`/clusters/${clusterId}/logs?node=${encodeURIComponent(node.alias)}`}>
            {t({ en: 'Log', zh: '日志' })}
          </Link>
          <Link className={link} href={configurationPath(clusterId, node)}>
            {t({ en: 'Configuration', zh: '配置' })}
          </Link>
          {node.role === 'datanode' ? (
            <Link
              className={link}
              href={`/clusters/${clusterId}/data?without=${encodeURIComponent(node.alias)}`}
            >
              {t({ en: 'Impact of stopping', zh: '停止影响' })}
            </Link>
          ) : null}
          <ConsoleLink clusterId={clusterId} node={node} https={https} />
        </nav>
        <Notice
          kind={
            nodeWords(node).tone === 'failed'
              ? 'error'
              : node.health === 'running' && !node.hidden
                ? 'ok'
                : 'info'
          }
          title={
            since
              ? t({
                  en: `${node.witnessed ? '' : 'seen '}${t(healthWords[node.health].text)} since ${since}`,
                  zh: `自 ${since} 起${node.witnessed ? '' : '观测到：'}${t(healthWords[node.health].text)}`,
                })
              : t(healthWords[node.health].text)
          }
        >
          {outage ? <p className="break-words">{t(outage.why)}</p> : null}
          {outage?.remedy ? <p className="break-words">{t(outage.remedy)}</p> : null}
          {node.evidence && !outage ? <p className="break-words">{t(node.evidence)}</p> : null}
        </Notice>
        {mayOperate ? (
          <div className="mt-3 flex flex-wrap gap-2">
            <NodeActions clusterId={clusterId} selected={[node]} />
            {holdsData(node) || holdsMetadata(node) ? (
              <Button small onClick={() => setShowsDisks(true)}>
                {t({ en: 'Disks…', zh: '磁盘…' })}
              </Button>
            ) : null}
            {showsDisks ? (
              <DisksDialog clusterId={clusterId} alias={node.alias} onClose={() => setShowsDisks(false)} />
            ) : null}
          </div>
        ) : null}
        <h3 className={section}>{t({ en: 'Node', zh: '节点' })}</h3>
        <Facts clusterId={clusterId} node={node} hostId={hostId} />
        <h3 className={section}>{t({ en: 'Usage', zh: '资源使用' })}</h3>
        <NodeCharts
          clusterId={clusterId}
          alias={node.alias}
          role={node.role}
          memoryLimit={memoryLimitOf(node)}
        />
        <h3 className={section}>{t({ en: 'Metrics', zh: '指标' })}</h3>
        <Figures node={node} />
      </div>
    </Drawer>
  );
}
