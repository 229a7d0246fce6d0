'use client';

import { Send } from 'lucide-react';
import { useState } from 'react';
import { RemoveDialog } from '@/components/form/remove-dialog';
import { post } from '@/components/form/requests';
import { useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Notice } from '@/components/ui/notice';
import { EmptyState, Panel } from '@/components/ui/panel';
import type { ChannelRow, Outcome } from '@/lib/alerts/channels/channel-schemas';
import { useT } from '@/lib/core/i18n/client';
import { ChannelAdvice } from './channel-advice';
import { ChannelForm } from './channel-form';
import { ChannelTable } from './channel-table';
import type { Clusters } from './routing-choices';

interface Props {
  rows: ChannelRow[];
  clusters: Clusters;
  mayEdit: boolean;
}

export function ChannelsPanel({ rows, clusters, mayEdit }: Props) {
  const t = useT();
  const [editing, setEditing] = useState<ChannelRow | 'new'>();
  const [removing, setRemoving] = useState<ChannelRow>();
  const [tested, setTested] = useState<{ name: string; kind: ChannelRow['kind']; outcome?: Outcome }>();
  const close = () => setEditing(undefined);
  const trial = useAction('testChannel', {
    done: (outcome) => setTested((now) => now && { ...now, outcome }),
  });
  const tryOut = ({ id, name, kind }: ChannelRow) => {
    setTested({ name, kind });
    trial.run({ channelId: id });
  };
  const testing = trial.busy ? tested?.name : undefined;
  const actions = { edit: setEditing, remove: setRemoving, test: tryOut, testing };
  const add = mayEdit && (
    <Button small kind="primary" onClick={() => setEditing('new')}>
      <Send aria-hidden className="size-4" />
      {t({ en: 'Add channel', zh: '添加渠道' })}
    </Button>
  );
  const title = t({ en: 'Where alerts are sent', zh: '告警发送到' });
  return (
    <div className="flex flex-col gap-3">
      {tested?.outcome ? <TestNotice name={tested.name} kind={tested.kind} outcome={tested.outcome} /> : null}
      <ErrorNotice error={trial.error} />
      <Panel title={title} actions={add}>
        {rows.length === 0 ? (
          <EmptyState title={t({ en: 'No channels yet', zh: '还没有通知渠道' })}>
            {t({
              en: 'Without a notification channel, alerts appear only in Deck. You can send alerts by e-mail, to WeCom, DingTalk, Feishu or Slack, or as JSON to your own webhook.',
              zh: '没有渠道时，告警只在此处显示。可通过邮件或 Webhook 发送：企业微信、钉钉、飞书、Slack，或以 JSON 发送到自有系统。',
            })}
          </EmptyState>
        ) : (
          <ChannelTable rows={rows} clusters={clusters} actions={mayEdit ? actions : undefined} />
        )}
      </Panel>
      <Dialog
        open={editing !== undefined}
        onClose={close}
        title={
          editing === 'new'
            ? t({ en: 'Add channel', zh: '添加渠道' })
            : t({ en: 'Edit channel', zh: '编辑渠道' })
        }
      >
        {editing ? (
          <ChannelForm
            clusters={clusters}
            row={editing === 'new' ? undefined : (rows.find(({ id }) => id === editing.id) ?? editing)}
            done={close}
          />
        ) : null}
      </Dialog>
      <RemoveDialog
        row={removing}
        remove={({ id }) => post('deleteChannel', { channelId: id })}
        onClose={() => setRemoving(undefined)}
        title={{ en: 'Remove channel', zh: '删除渠道' }}
        success={{ en: 'Channel removed.', zh: '渠道已删除。' }}
      >
        <p>{removing?.name}</p>
      </RemoveDialog>
    </div>
  );
}

function TestNotice({ name, kind, outcome }: { name: string; kind: ChannelRow['kind']; outcome: Outcome }) {
  const t = useT();
  const title = outcome.ok
    ? t({ en: `${name} accepted the test message.`, zh: `${name}：测试消息已被接收。` })
    : t({ en: `${name}: the test message could not be delivered.`, zh: `${name}：测试消息未被接收。` });
  return (
    <Notice kind={outcome.ok ? 'ok' : 'error'} title={title}>
      <p className="break-all font-mono text-sm">
        {outcome.answer} ({outcome.ms} ms)
      </p>
      <ChannelAdvice kind={kind} answer={outcome.answer} />
    </Notice>
  );
}
