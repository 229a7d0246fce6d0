'use client';

import { useState } from 'react';
import { useAction } from '@/components/form/use-action';
import { useCapabilities } from '@/components/monitoring/status/capabilities';
import { Button } from '@/components/ui/button';
import { ConfirmDialog } from '@/components/ui/confirm-dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Options, SelectField } from '@/components/ui/field';
import { Notice } from '@/components/ui/notice';
import { Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import { limits } from '@/lib/health/support/types';
import { TextDialog } from './text-dialog';

type Traces = { id: string; alias: string; at: number }[];
const MINUTE = 60_000;

/** Says when the second trace is due. Traces older than half an hour belong to another incident. */
function NextTrace({ traces }: { traces: Traces }) {
  const t = useT();
  const times = traces.map(({ at }) => at).filter((at) => at > Date.now() - 30 * MINUTE);
  if (times.length === 0) return null;
  const due = Math.min(...times) + 3 * MINUTE;
  return Math.max(...times) >= due ? (
    <Notice kind="ok">
      {t({
        en: 'This node has two traces at least 3 minutes apart. Collect a support bundle to download them.',
        zh: '该节点已有两份间隔至少 3 分钟的堆栈。收集诊断包即可下载。',
      })}
    </Notice>
  ) : (
    <Notice>
      {t({ en: 'Best time for the next trace:', zh: '建议的下次采集时间：' })} <Time at={due} exact /> –{' '}
      <Time at={due + 2 * MINUTE} exact />
    </Notice>
  );
}

interface Props {
  clusterId: string;
  aliases: string[];
  node: string | undefined;
  traces: Traces | undefined;
}

export function StackTraces({ clusterId, aliases, node, traces }: Props) {
  const t = useT();
  const { controllers } = useCapabilities();
  const [alias, setAlias] = useState(node ?? aliases[0] ?? '');
  const [asking, setAsking] = useState(false);
  const [shown, setShown] = useState<Traces[number]>();
  const list = useShortList(traces ?? [], { size: 5 });
  const close = () => setAsking(false);
  const { run, busy, error } = useAction('takeStackTrace', {
    done: close,
    failed: close,
    success: { en: 'Stack trace saved', zh: '堆栈已保存' },
  });
  const title = t({ en: 'Stack traces', zh: '堆栈' });
  const nodeLabel = t({ en: 'Node', zh: '节点' });
  return (
    <Panel title={title}>
      <div className="flex flex-col gap-3 p-4">
        <p className="max-w-3xl text-muted">
          {t({
            en: 'Stack traces show where a node hangs, and a restart destroys that evidence. DolphinDB’s support asks for two, 3 to 5 minutes apart. Bundles that you collect afterwards include them.',
            zh: '堆栈可以显示节点卡在何处，重启后现场即丢失。DolphinDB 技术支持需要两份堆栈，间隔 3 至 5 分钟。之后收集的诊断包会包含这些堆栈。',
          })}
        </p>
        <div className="flex flex-wrap items-end gap-3">
          <SelectField label={nodeLabel} value={alias} onChange={(e) => setAlias(e.target.value)}>
            <Options of={aliases} />
          </SelectField>
          <Button busy={busy} onClick={() => setAsking(true)}>
            {t({ en: 'Take stack trace…', zh: '采集堆栈…' })}
          </Button>
        </div>
        {error ? <ErrorNotice error={error} /> : null}
        <NextTrace traces={traces?.filter((each) => each.alias === alias) ?? []} />
        {traces?.length === 0 ? (
          <p className="text-muted">{t({ en: 'No stack traces yet.', zh: '尚未采集堆栈。' })}</p>
        ) : null}
      </div>
      {traces?.length ? (
        <Table
          label={title}
          heads={[nodeLabel, t({ en: 'Taken', zh: '采集时间' }), t({ en: 'Trace', zh: '内容' })]}
        >
          {list.shown.map((trace) => (
            <tr key={trace.id}>
              <Td>{trace.alias}</Td>
              <Td>
                <Time at={trace.at} exact />
              </Td>
              <Td>
                <Button small onClick={() => setShown(trace)}>
                  {t({ en: 'View', zh: '查看' })}
                </Button>
              </Td>
            </tr>
          ))}
        </Table>
      ) : null}
      {list.footer}
      <ConfirmDialog
        kind="primary"
        open={asking}
        busy={busy}
        onClose={close}
        onConfirm={() => run({ clusterId, alias, acceptPause: true })}
        title={t({ en: `Take a stack trace of ${alias}`, zh: `采集 ${alias} 的堆栈` })}
        action={t({ en: 'Pause and trace', zh: '暂停并采集' })}
      >
        <p>
          {t({
            en: `A debugger pauses ${alias} for up to ${limits.traceSeconds} seconds. Its queries and writes wait, and clients or a run in progress may time out.`,
            zh: `调试器会暂停 ${alias}，最长 ${limits.traceSeconds} 秒。期间查询和写入将等待，客户端或正在执行的任务可能超时。`,
          })}
        </p>
        {controllers ? (
          <p className="mt-2">
            {t({
              en: 'The cluster may briefly count the node as offline. Pausing a leader can cause an election.',
              zh: '集群可能短暂判定该节点离线。暂停 leader 可能触发重新选举。',
            })}
          </p>
        ) : null}
      </ConfirmDialog>
      {shown ? (
        <TextDialog
          title={`${title} · ${shown.alias}`}
          request="getTracePage"
          input={{ clusterId, traceId: shown.id }}
          onClose={() => setShown(undefined)}
        />
      ) : null}
    </Panel>
  );
}
