'use client';

import { Plus } from 'lucide-react';
import { useState } from 'react';
import { RemoveDialog } from '@/components/form/remove-dialog';
import { post } from '@/components/form/requests';
import { Badge, type Tone } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { CopyButton } from '@/components/ui/copy-button';
import { Dialog } from '@/components/ui/dialog';
import { Link } from '@/components/ui/link';
import { OpeningRow } from '@/components/ui/opening-row';
import { EmptyState, Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { Time, useWhen } from '@/components/ui/time';
import { roleNames } from '@/lib/core/access/roles';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { TokenRow, TokenState } from '@/lib/identity/tokens/schemas';
import { type TokenChoices, TokenForm } from './token-form';

const states: Record<TokenState, [Tone, Text]> = {
  active: ['running', { en: 'active', zh: '有效' }],
  expired: ['stopped', { en: 'expired', zh: '已过期' }],
  revoked: ['stopped', { en: 'revoked', zh: '已吊销' }],
  'owner-disabled': ['attention', { en: 'owner disabled', zh: '所有者已停用' }],
  paused: ['attention', { en: 'paused', zh: '已暂停' }],
  held: ['attention', { en: 'on hold after a restore', zh: '恢复后待确认' }],
};

const heads: Text[] = [
  { en: 'Name', zh: '名称' },
  { en: 'Role', zh: '角色' },
  { en: 'State', zh: '状态' },
  { en: 'Last used', zh: '最近使用' },
  { en: 'Expires', zh: '到期时间' },
  { en: 'Actions', zh: '操作' },
];

const hasEnded = ({ state }: TokenRow): boolean => state === 'revoked' || state === 'expired';

interface Props extends TokenChoices {
  rows: TokenRow[];
}

export function TokensPanel({ rows, ...choices }: Props) {
  const t = useT();
  const [adding, setAdding] = useState(false);
  const [secret, setSecret] = useState<string>();
  const [revoking, setRevoking] = useState<TokenRow>();
  const title = t({ en: 'Tokens', zh: '令牌' });
  const close = () => {
    setAdding(false);
    setSecret(undefined);
  };
  const { shown, search, footer } = useShortList(
    rows.toSorted((a, b) => Number(hasEnded(a)) - Number(hasEnded(b))),
    {
      search: {
        label: t({ en: 'Search tokens', zh: '搜索令牌' }),
        textOf: (row) => `${row.name} ${row.owner} ${t(states[row.state][1])}`,
      },
    },
  );
  return (
    <Panel
      title={title}
      actions={
        <>
          {search}
          <Link className="text-accent hover:underline" href="/manual/api">
            {t({ en: 'How to use the API', zh: 'API 使用说明' })}
          </Link>
          <Button small kind="primary" onClick={() => setAdding(true)}>
            <Plus aria-hidden className="size-4" />
            {t({ en: 'New token', zh: '新建令牌' })}
          </Button>
        </>
      }
    >
      {rows.length === 0 ? (
        <EmptyState title={t({ en: 'No tokens yet', zh: '暂无令牌' })}>
          {t({
            en: 'Create a token to check status, start operations or apply configuration from a script.',
            zh: '创建令牌后，即可通过脚本查看状态、发起操作或应用配置。',
          })}
        </EmptyState>
      ) : (
        <Table stack label={title} heads={heads.map((head) => t(head))}>
          {shown.map((row) => (
            <TokenLine key={row.id} row={row} onRevoke={() => setRevoking(row)} />
          ))}
        </Table>
      )}
      {footer}
      <Dialog
        open={adding}
        onClose={close}
        showsOnce={secret !== undefined}
        title={t({ en: 'New token', zh: '新建令牌' })}
      >
        {secret ? <NewSecret secret={secret} done={close} /> : <TokenForm {...choices} done={setSecret} />}
      </Dialog>
      <RemoveDialog
        row={revoking}
        remove={({ id }) => post('revokeToken', { tokenId: id })}
        title={{ en: `Revoke ${revoking?.name}?`, zh: `吊销令牌 ${revoking?.name}？` }}
        action={{ en: 'Revoke', zh: '吊销' }}
        success={{ en: 'Token revoked.', zh: '已吊销令牌。' }}
        onClose={() => setRevoking(undefined)}
      >
        <p>
          {t({
            en: 'Scripts that use this token stop working immediately. Runs that have already started continue. You cannot undo this.',
            zh: '使用该令牌的脚本将立即失效，已开始的任务会继续执行。此操作无法撤销。',
          })}
        </p>
      </RemoveDialog>
    </Panel>
  );
}

function TokenLine({ row, onRevoke }: { row: TokenRow; onRevoke: () => void }) {
  const t = useT();
  const { time } = useWhen();
  const [tone, state] = states[row.state];
  const clusters = row.clusters
    ? row.clusters.join(', ') || t({ en: 'None', zh: '无' })
    : t({ en: 'Same as the owner', zh: '与所有者相同' });
  return (
    <OpeningRow
      columns={heads.length}
      title={
        <>
          {row.name}
          <span className="text-muted"> · {row.owner}</span>
        </>
      }
      details={<p>{t({ en: 'Clusters: ', zh: '集群：' }) + clusters}</p>}
    >
      <Td>
        {t(roleNames[row.role])}
        {row.runsScripts ? t({ en: ', can run scripts', zh: '，允许执行脚本' }) : null}
      </Td>
      <Td>
        <Badge tone={tone}>{t(state)}</Badge>
      </Td>
      <Td label={t({ en: 'Last used', zh: '最近使用' })}>
        {row.lastUsedAt ? <Time at={row.lastUsedAt} /> : t({ en: 'Never', zh: '从未使用' })}
      </Td>
      <Td label={t({ en: 'Expires', zh: '到期时间' })}>{time(row.expiresAt)}</Td>
      <Td className="py-0.5!">
        {row.state === 'revoked' ? null : (
          <Button small kind="danger" onClick={onRevoke}>
            {t({ en: 'Revoke…', zh: '吊销…' })}
          </Button>
        )}
      </Td>
    </OpeningRow>
  );
}

function NewSecret({ secret, done }: { secret: string; done: () => void }) {
  const t = useT();
  return (
    <div role="status" className="flex flex-col gap-3">
      <p>
        {t({
          en: 'Copy the token now. Deck cannot show it again.',
          zh: '请立即复制令牌，之后将无法再次查看。',
        })}
      </p>
      <p className="flex items-center gap-1 font-mono text-sm">
        <span data-testid="api-token" className="wrap-anywhere">
          {secret}
        </span>
        <CopyButton text={secret} />
      </p>
      <Button kind="primary" autoFocus onClick={done}>
        {t({ en: 'Done', zh: '完成' })}
      </Button>
    </div>
  );
}
