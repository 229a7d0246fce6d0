'use client';

import { useAction } from '@/components/form/use-action';
import { shownError, useCheck } from '@/components/form/use-request';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Notice } from '@/components/ui/notice';
import { Spinner } from '@/components/ui/spinner';
import { Table, Td } from '@/components/ui/table';
import { useToast } from '@/components/ui/toast';
import { useT } from '@/lib/core/i18n/client';
import { counted } from '@/lib/core/text';
import type { HostRow } from '@/lib/inventory/hosts/schemas';

interface Props {
  ids: string[];
  hosts: HostRow[];
  done: () => void;
}

/** Shows the hosts' current key fingerprints, so that the user can verify them before Deck first logs in. */
export function HostKeys({ ids, hosts, done }: Props) {
  const t = useT();
  const toast = useToast();
  const accept = useAction('acceptHostKeys', {
    done: ({ reached }) => {
      const failed = ids.length - reached;
      if (failed === 0)
        toast('ok', t({ en: 'Host keys pinned, hosts checked.', zh: '已固定主机密钥并完成检查。' }));
      else
        toast(
          'error',
          t({
            en: `Deck could not sign in to ${failed} of ${counted(ids.length, 'host')}.`,
            zh: `${ids.length} 台主机中有 ${failed} 台无法登录。`,
          }),
        );
      done();
    },
  });
  const offered = useCheck('fetchHostKeys', { ids });
  if (offered.isPending) return <Spinner label={t({ en: 'Fetching host keys…', zh: '正在获取主机密钥…' })} />;
  if (offered.isError) return <ErrorNotice error={shownError(offered.error)} />;
  const { keys, silent } = offered.data;
  const nameOf = (id: string) => hosts.find((h) => h.id === id)?.name ?? id;
  const heads = [
    t({ en: 'Host', zh: '主机' }),
    t({ en: 'Type', zh: '类型' }),
    t({ en: 'Fingerprint', zh: '指纹' }),
  ];
  return (
    <div className="flex flex-col gap-3">
      <p className="text-muted" hidden={keys.length === 0}>
        {t({
          en: 'Compare each fingerprint with the output of ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub on the host. If a key changes later, Deck blocks the connection.',
          zh: '请与主机本地显示的指纹核对（ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub）。此后若密钥变更，Deck 将拒绝连接。',
        })}
      </p>
      {keys.some((k) => k.pinned) ? (
        <Notice kind="warning" title={t({ en: 'A pinned key has changed', zh: '已固定的密钥发生了变更' })}>
          {t({
            en: 'Either the host was reinstalled, or someone is intercepting the connection. Find out why the SSH host key changed before you accept the new key.',
            zh: '可能是主机重装了系统，也可能是连接被劫持。请先查明 SSH 主机密钥变更的原因，再接受新密钥。',
          })}
        </Notice>
      ) : null}
      {keys.length > 0 ? (
        <Table label={t({ en: 'Host keys', zh: '主机密钥' })} heads={heads}>
          {keys.map((key) => (
            <tr key={key.hostId}>
              <Td>{nameOf(key.hostId)}</Td>
              <Td className="font-mono text-sm">{key.algorithm}</Td>
              <Td className="break-all font-mono text-sm">
                {key.fingerprint}
                {key.pinned ? <p className="text-failed line-through">{key.pinned}</p> : null}
              </Td>
            </tr>
          ))}
        </Table>
      ) : null}
      {silent.length > 0 ? (
        <Notice
          kind="error"
          title={t({
            en: 'Unreachable. You can edit or remove these hosts next.',
            zh: '以下主机无法连接，可在下一步编辑或移除。',
          })}
        >
          {silent.map(({ hostId, why }) => (
            <p key={hostId}>
              <span className="font-mono">{nameOf(hostId)}</span>: {t(why)}
            </p>
          ))}
        </Notice>
      ) : null}
      <ErrorNotice error={accept.error} />
      <div className="flex justify-end gap-2">
        {keys.length === 0 ? (
          <Button kind="primary" onClick={done}>
            {t({ en: 'Continue', zh: '继续' })}
          </Button>
        ) : (
          <>
            <Button onClick={done}>{t({ en: 'Later', zh: '稍后' })}</Button>
            <Button
              kind="primary"
              busy={accept.busy}
              onClick={() =>
                accept.run({ keys: keys.map(({ hostId, fingerprint }) => ({ hostId, fingerprint })) })
              }
            >
              {t({ en: 'They match: accept and check', zh: '核对一致，接受并检查' })}
            </Button>
          </>
        )}
      </div>
    </div>
  );
}
