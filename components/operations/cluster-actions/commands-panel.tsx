'use client';

import { RefreshCw } from 'lucide-react';
import dynamic from 'next/dynamic';
import { useState } from 'react';
import { shownError, unanswered, useRequest } from '@/components/form/use-request';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { FoldRow } from '@/components/ui/fold-row';
import { EmptyState, Panel } from '@/components/ui/panel';
import { Spinner } from '@/components/ui/spinner';
import { Table, Td } from '@/components/ui/table';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { NodeLaunchView } from '@/lib/operations/launch-commands/view';

const CommandsDialog = dynamic(() => import('./commands-dialog').then((module) => module.CommandsDialog), {
  ssr: false,
});

const title: Text = { en: 'Start and stop commands', zh: '启停命令' };
const heads: Text[] = [
  { en: 'Node', zh: '节点' },
  { en: 'What Deck found', zh: 'Deck 的发现' },
  { en: 'How Deck stops and starts it', zh: 'Deck 的启停方式' },
];
const needsRole: Text = {
  en: 'Commands run in a shell on the hosts, so you need the operator role on all clusters.',
  zh: '这些命令会在主机的 shell 中执行，因此需要所有集群的操作员角色。',
};

function foundText({ launcher, service, error }: NodeLaunchView): Text {
  if (error) return error.text;
  if (!launcher) return { en: 'The node is not running.', zh: '节点未运行。' };
  if (launcher === 'unit')
    return { en: `systemd runs it as ${service}.`, zh: `由 systemd 服务 ${service} 运行。` };
  if (launcher === 'supervisor')
    return { en: `supervisord runs it as ${service}.`, zh: `由 supervisord 以 ${service} 运行。` };
  return { en: 'Deck found no program that supervises it.', zh: '未发现看护该节点的程序。' };
}

function Found({ node }: { node: NodeLaunchView }) {
  const t = useT();
  const { questions, accepted, launcher, error } = node;
  const isPlain = questions.length === 0 || launcher !== 'direct';
  return (
    <ul className="flex flex-col gap-1">
      {isPlain ? <li className={error ? 'text-failed' : undefined}>{t(foundText(node))}</li> : null}
      {questions.map(({ key, text }) => (
        <li key={t(text)}>
          {t(text)}{' '}
          {accepted.includes(key) ? (
            <span className="text-muted">{t({ en: 'Marked as harmless.', zh: '已确认无影响。' })}</span>
          ) : null}
        </li>
      ))}
    </ul>
  );
}

const isBlocked = ({ commands, questions, accepted }: NodeLaunchView): boolean =>
  questions.some(({ key, watchdog }) => !accepted.includes(key) && (watchdog || !commands));

function Method({ node }: { node: NodeLaunchView }) {
  const t = useT();
  const { commands, launcher } = node;
  const isOpen = isBlocked(node);
  const own: Record<NonNullable<typeof launcher>, Text> = {
    unit: { en: 'through systemd', zh: '通过 systemd' },
    supervisor: { en: 'through supervisorctl', zh: '通过 supervisorctl' },
    direct: {
      en: 'SIGTERM, then the same command line, unless a service was installed since',
      zh: '发送 SIGTERM，再按原命令行启动；若已安装系统服务，则通过服务启动',
    },
  };
  return (
    <div className="flex flex-col items-start gap-1">
      {isOpen ? <Badge tone="attention">{t({ en: 'stops are blocked', zh: '停止操作被阻止' })}</Badge> : null}
      {commands ? (
        <>
          <code className="break-all font-mono">{commands.stop}</code>
          <code className="break-all font-mono">{commands.start}</code>
          {commands.root ? (
            <span className="text-muted">{t({ en: 'as root', zh: '以 root 身份' })}</span>
          ) : null}
        </>
      ) : null}
      {!commands && !isOpen
        ? t(launcher ? own[launcher] : { en: 'the way it last ran', zh: '沿用上次的运行方式' })
        : null}
    </div>
  );
}

interface Props {
  clusterId: string;
  mayOperate: boolean;
  /** The user is an operator on all clusters. */
  mayEdit: boolean;
}

/** What runs each controller and agent, and the administrator's own commands for it. */
export function CommandsPanel({ clusterId, mayOperate, mayEdit }: Props) {
  const t = useT();
  const [edited, setEdited] = useState<NodeLaunchView>();
  const { data, error, isFetching, refetch } = useRequest('getLaunchers', { clusterId }, { retry: 0 });
  // Most clusters need nothing here.
  const matters = Boolean(error || data?.nodes.some((node) => node.commands || isBlocked(node)));
  return (
    <Panel>
      <FoldRow title={t(title)} open={matters}>
        <div className="flex flex-wrap items-center justify-between gap-2 px-4 py-2">
          <p className="max-w-3xl text-muted">
            {t({
              en: 'Deck stops a node only if it knows what will happen then. If a program that Deck cannot control runs the node, enter that program’s commands here.',
              zh: '只有在能确定后果时，Deck 才会停止节点。若节点由 Deck 无法控制的程序运行，请在此填写该程序的启停命令。',
            })}
          </p>
          <Button small busy={isFetching} onClick={() => refetch()}>
            <RefreshCw aria-hidden className="size-3.5" />
            {t({ en: 'Check again', zh: '重新检查' })}
          </Button>
        </div>
        {error ? <ErrorNotice error={shownError(error, unanswered)} /> : null}
        {!data && isFetching ? (
          <div className="p-4">
            <Spinner label={t({ en: 'Inspecting the processes…', zh: '正在检查进程…' })} />
          </div>
        ) : null}
        {data?.nodes.length === 0 ? (
          <EmptyState
            title={t({
              en: 'Deck cannot sign in to any host of this cluster.',
              zh: 'Deck 无法登录该集群的任何主机。',
            })}
          />
        ) : null}
        {data && data.nodes.length > 0 ? (
          <Table
            label={t(title)}
            heads={[...heads, ...(mayOperate ? [{ en: 'Actions', zh: '操作' }] : [])].map(t)}
          >
            {data.nodes.map((node) => (
              <tr key={node.alias}>
                <Td>
                  {node.alias} <span className="font-mono text-sm text-muted">{node.address}</span>
                </Td>
                <Td className="whitespace-normal text-sm">
                  <Found node={node} />
                </Td>
                <Td className="whitespace-normal text-sm">
                  <Method node={node} />
                </Td>
                {mayOperate ? (
                  <Td>
                    <Button
                      small
                      aria-label={t({
                        en: `Edit the commands of ${node.alias}`,
                        zh: `编辑 ${node.alias} 的命令`,
                      })}
                      blocked={mayEdit ? undefined : t(needsRole)}
                      onClick={() => setEdited(node)}
                    >
                      {t({ en: 'Edit…', zh: '编辑…' })}
                    </Button>
                  </Td>
                ) : null}
              </tr>
            ))}
          </Table>
        ) : null}
      </FoldRow>
      {edited ? (
        <CommandsDialog clusterId={clusterId} node={edited} onClose={() => setEdited(undefined)} />
      ) : null}
    </Panel>
  );
}
