'use client';

import { useState } from 'react';
import { useAction } from '@/components/form/use-action';
import { useSave } from '@/components/form/use-save';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { DialogFooter } from '@/components/ui/dialog-footer';
import { TextField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { useToast } from '@/components/ui/toast';
import { useT } from '@/lib/core/i18n/client';
import { show } from '@/lib/core/show';
import { defaultLimits, LIMITS, type LimitName, limitNames } from '@/lib/workspace/accounts/limit-table';
import { savedLimits } from '@/lib/workspace/accounts/saved';
import { BUILT_IN, type ClusterAccount, type ClusterAccounts } from '@/lib/workspace/accounts/types';

/** Returns a limit that differs from that of a new account. */
function ownLimit({ limits, isAdmin }: ClusterAccount, name: LimitName): number | undefined {
  const value = limits[name] ?? undefined;
  return value === defaultLimits(isAdmin)[name] ? undefined : value;
}

export const ownLimits = (account: ClusterAccount): LimitName[] =>
  limitNames.filter((name) => ownLimit(account, name) !== undefined);

/** The limits that were set for an account, if any. */
export function LimitsSummary({ account }: { account: ClusterAccount }) {
  const t = useT();
  return ownLimits(account).map((name) => (
    <div key={name} className="text-sm text-muted">
      {t(LIMITS[name].label)}
      {t({ en: ': ', zh: '：' })}
      {ownLimit(account, name)}
    </div>
  ));
}

interface Props {
  clusterId: string;
  name: string;
  data: ClusterAccounts;
  mayChange: boolean;
  /** Reads the accounts again. */
  changed: () => Promise<unknown>;
  onClose: () => void;
}

function LimitsForm(props: Props & { account: ClusterAccount }) {
  const { clusterId, name, account, data, mayChange, changed, onClose } = props;
  const t = useT();
  const toast = useToast();
  // Only what the user has edited is sent, so that even overwriting keeps another administrator's change to the rest.
  const [typed, setTyped] = useState<Partial<Record<LimitName, string>>>({});
  const save = useSave('setAccountLimits', savedLimits(account));
  const { run, busy, error } = useAction(save, {
    failed: changed,
    done: async ({ verified }) => {
      const unreported = {
        en: 'Limits saved. This server does not report them, so Deck could not verify them.',
        zh: '资源限制已保存。该服务器不返回这些限制，Deck 无法核实。',
      };
      toast('ok', t(verified ? { en: 'Limits saved.', zh: '资源限制已保存。' } : unreported));
      await changed();
      onClose();
    },
  });
  const edits = Object.entries(typed).map(([limit, text]) => [limit, text === '' ? null : Number(text)]);
  const placeholder = (limit: LimitName): string => {
    if (account.limits[limit] === undefined) return t({ en: 'not reported', zh: '服务器未返回' });
    const usual = defaultLimits(account.isAdmin)[limit];
    return usual === undefined
      ? t({ en: 'the node’s limit', zh: '沿用节点的限制' })
      : t({ en: `${usual} (default)`, zh: `${usual}（默认）` });
  };
  const blocked = mayChange
    ? edits.length === 0 && t({ en: 'Change a limit first.', zh: '请先修改一项限制。' })
    : t({ en: 'Only an administrator can change limits.', zh: '只有管理员可以修改资源限制。' });
  return (
    <Form onSubmit={() => run({ clusterId, name, ...Object.fromEntries(edits) })}>
      <p>
        {account.own
          ? t({
              en: 'Deck signs in with this account, so you can only raise or clear its limits.',
              zh: 'Deck 使用该账户登录，因此只能放宽或清除其限制。',
            })
          : t({
              en: 'Clear a field to restore its default. Clients may have to reconnect before a change applies.',
              zh: '清空某一项即可恢复默认值。客户端可能需要重新连接，修改才会生效。',
            })}
      </p>
      {data.offered.limits.map((limit) => {
        const { label, help, min, max, step } = LIMITS[limit];
        return (
          <TextField
            key={limit}
            type="number"
            label={t(label)}
            help={t(help)}
            min={min}
            max={max}
            step={step}
            readOnly={!mayChange}
            placeholder={placeholder(limit)}
            field={limit}
            value={typed[limit] ?? ownLimit(account, limit) ?? ''}
            onChange={(e) => setTyped({ ...typed, [limit]: e.target.value })}
          />
        );
      })}
      <DialogFooter onClose={onClose} {...(error && { error })}>
        <Button type="submit" kind="primary" busy={busy} blocked={blocked}>
          {t({ en: 'Save limits', zh: '保存限制' })}
        </Button>
      </DialogFooter>
    </Form>
  );
}

/** A user's limits. `name` may come from a link, so it need not be an account. */
export function LimitsDialog(props: Props) {
  const t = useT();
  const name = show(props.name);
  const account = props.data.accounts.find((each) => each.name === props.name);
  const builtIn = BUILT_IN.get(props.name);
  return (
    <Dialog open onClose={props.onClose} title={t({ en: `Limits of ${name}`, zh: `${name} 的资源限制` })}>
      {account ? (
        <LimitsForm {...props} account={account} />
      ) : builtIn ? (
        <div className="flex flex-col gap-2">
          <p>{t(builtIn)}</p>
          <p>
            {t({
              en: 'To limit these queries, add an account for the person or application that sends them, and set its limits.',
              zh: '如需限制这些查询，请为发起查询的人员或应用添加账户，再设置该账户的资源限制。',
            })}
          </p>
        </div>
      ) : (
        <p className="wrap-anywhere">
          {t({
            en: `The cluster has no account named ${name}. It may have been deleted since its queries ran.`,
            zh: `集群中没有名为 ${name} 的账户，它可能在执行这些查询之后已被删除。`,
          })}
        </p>
      )}
    </Dialog>
  );
}
