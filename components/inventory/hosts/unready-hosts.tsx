'use client';

import type { ReactNode } from 'react';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { HostRow } from '@/lib/inventory/hosts/schemas';
import { hasWrongLogin } from '@/lib/inventory/hosts/summary';
import type { Correction, ForCorrections } from './correction-dialogs';
import { useCorrections } from './use-corrections';
import { useHostCheck } from './use-hosts';

interface Props extends ForCorrections {
  hosts: HostRow[];
  /** What an unmeasured host means for the task at hand. */
  consequence?: Text;
}

function listed(hosts: HostRow[]): string {
  const names = hosts.slice(0, 4).map(({ name }) => name);
  return names.join(', ') + (hosts.length > names.length ? ' …' : '');
}

/** Names those of `hosts` that Deck could not sign in to or has not measured, and settles that on the spot. */
export function UnreadyHosts({ hosts, consequence, ...props }: Props): ReactNode {
  const t = useT();
  const { open, dialogs } = useCorrections(props);
  const checking = useHostCheck('checkHosts');
  const rejected = hosts.filter((host) => host.hostKey && hasWrongLogin(host));
  const unreachable = hosts.filter(
    ({ hostKey, lastError }) => lastError && (!hostKey || lastError.code === 'SSH-UNREACHABLE'),
  );
  const others = hosts.filter((host) => !rejected.includes(host) && !unreachable.includes(host));
  const keyless = others.filter(({ hostKey }) => !hostKey);
  const unmeasured = others.filter(({ hostKey, facts }) => hostKey && !facts);
  const opener = (kind: Correction['kind'], of: HostRow[], label: Text): ReactNode => (
    <Button small onClick={() => open({ kind, hosts: of })}>
      {t(label)}
    </Button>
  );
  const check = (of: HostRow[], label: Text): ReactNode =>
    of.every(({ hostKey }) => hostKey) ? (
      <Button small busy={checking.busy} onClick={() => checking.run({ ids: of.map(({ id }) => id) })}>
        {t(label)}
      </Button>
    ) : (
      opener('keys', of, label)
    );
  const notice = (of: HostRow[], title: (names: string) => Text, buttons: ReactNode): ReactNode =>
    of.length > 0 && (
      <Notice
        kind="warning"
        title={t(title(listed(of)))}
        action={<span className="flex gap-2">{buttons}</span>}
      >
        {consequence && of.some(({ facts }) => !facts) ? t(consequence) : null}
      </Notice>
    );
  const isFree = unreachable.every(({ clusters }) => clusters.every(({ id }) => id === props.draftId));
  // A draft keeps at least one host.
  const mayRemove = isFree && unreachable.length === 1 && (!props.draftId || hosts.length > 1);
  return (
    <>
      {notice(
        rejected,
        (names) => ({ en: `The login does not work on ${names}`, zh: `登录信息在 ${names} 上无效` }),
        opener('login', rejected, { en: 'Correct the login…', zh: '更正登录信息…' }),
      )}
      {notice(
        unreachable,
        (names) => ({ en: `Deck cannot reach ${names}`, zh: `无法连接 ${names}` }),
        <>
          {isFree && opener('edit', unreachable, { en: 'Edit…', zh: '编辑…' })}
          {mayRemove && opener('remove', unreachable, { en: 'Remove…', zh: '移除…' })}
          {check(unreachable, { en: 'Try again', zh: '重试' })}
        </>,
      )}
      {notice(
        keyless,
        (names) => ({
          en: `The host key of ${names} is not accepted yet`,
          zh: `尚未接受 ${names} 的主机密钥`,
        }),
        opener('keys', keyless, { en: 'Compare key…', zh: '核对密钥…' }),
      )}
      {notice(
        unmeasured,
        (names) => ({ en: `Deck has not measured ${names}`, zh: `Deck 尚未获取 ${names} 的硬件信息` }),
        check(unmeasured, { en: 'Measure now', zh: '立即获取' }),
      )}
      <ErrorNotice error={checking.error} />
      {dialogs}
    </>
  );
}
