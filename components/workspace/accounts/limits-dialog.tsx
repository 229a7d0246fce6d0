'use client';

import { ActionForm } from '@/components/form/action-form';
import { NumberField } from '@/components/form/number-field';
import { useRequestForm } from '@/components/form/use-request-form';
import { Dialog } from '@/components/ui/dialog';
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
  onClose: () => void;
}

type Limits = Partial<Record<LimitName, number | null | undefined>>;

/** Only what the user has edited is sent, so that even overwriting keeps another administrator's change to the rest. */
const editsOf = ({ first, now }: Record<'first' | 'now', Limits>): Limits =>
  Object.fromEntries(limitNames.filter((name) => now[name] !== first[name]).map((name) => [name, now[name]]));

function LimitsForm(props: Props & { account: ClusterAccount }) {
  const { clusterId, name, account, data, mayChange, onClose } = props;
  const t = useT();
  const toast = useToast();
  const own: Limits = Object.fromEntries(limitNames.map((limit) => [limit, ownLimit(account, limit)]));
  const form = useRequestForm('setAccountLimits', {
    values: { first: own, now: { ...own } },
    input: (values) => ({ clusterId, name, ...editsOf(values) }),
    read: savedLimits(account),
    done: ({ verified }) => {
      const unreported = {
        en: 'Limits saved. This server does not report them, so Deck could not verify them.',
        zh: '资源限制已保存。该服务器不返回这些限制，Deck 无法核实。',
      };
      toast('ok', t(verified ? { en: 'Limits saved.', zh: '资源限制已保存。' } : unreported));
      onClose();
    },
  });
  const isUnchanged = Object.keys(editsOf(form.values)).length === 0;
  const placeholder = (limit: LimitName): string => {
    if (account.limits[limit] === undefined) return t({ en: 'not reported', zh: '服务器未返回' });
    const usual = defaultLimits(account.isAdmin)[limit];
    return usual === undefined
      ? t({ en: 'the node’s limit', zh: '沿用节点的限制' })
      : t({ en: `${usual} (default)`, zh: `${usual}（默认）` });
  };
  const blocked = mayChange
    ? isUnchanged && { en: 'Change a limit first.', zh: '请先修改一项限制。' }
    : { en: 'Only an administrator can change limits.', zh: '只有管理员可以修改资源限制。' };
  return (
    <ActionForm form={form} verb={{ en: 'Save limits', zh: '保存限制' }} blocked={blocked} onClose={onClose}>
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
      {data.offered.limits.map((limit) => (
        <NumberField
          key={limit}
          {...form.field(`now.${limit}`, limit)}
          label={LIMITS[limit].label}
          help={LIMITS[limit].help}
          decimal={LIMITS[limit].step < 1}
          empty="null"
          readOnly={!mayChange}
          placeholder={placeholder(limit)}
        />
      ))}
    </ActionForm>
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
