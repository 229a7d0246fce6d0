'use client';

import { useState } from 'react';
import { useRequest } from '@/components/form/use-request';
import { useCapabilities } from '@/components/monitoring/status/capabilities';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { useBegin } from '@/components/operations/review/use-begin';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Notice } from '@/components/ui/notice';
import type { RestartMarkView } from '@/lib/cluster/revisions/types';
import { useT } from '@/lib/core/i18n/client';
import { counted } from '@/lib/core/text';
import { useConfig } from './config-provider';

/** Returns the values that can be set on running nodes, each listed once with the nodes that lack it. */
function settable(marks: RestartMarkView[]) {
  const offers = new Map<string, { name: string; value: string; aliases: string[] }>();
  for (const { alias, open } of marks)
    for (const { name, online: value } of open) {
      if (value === undefined) continue;
      const offer = offers.get(`${name}=${value}`) ?? { name, value, aliases: [] };
      offers.set(`${name}=${value}`, { ...offer, aliases: [...offer.aliases, alias] });
    }
  return [...offers.values()];
}

function SetNow({ marks }: { marks: RestartMarkView[] }) {
  const t = useT();
  const { clusterId } = useConfig();
  const setting = useBegin();
  return (
    <>
      {settable(marks).map(({ name, value, aliases }) => (
        <Button
          key={`${name}=${value}`}
          small
          busy={setting.busy}
          onClick={() => setting.begin('set-online', { clusterId, aliases, name, value })}
        >
          {t({ en: `Set ${name}=${value} without restart`, zh: `不重启设置 ${name}=${value}` })}
        </Button>
      ))}
      <ErrorNotice error={setting.error} />
      {setting.dialog}
    </>
  );
}

/** Nodes running with an outdated configuration: the values they lack, and the ways to apply them. */
export function RestartMarks({ brief }: { brief?: boolean }) {
  const t = useT();
  const { clusterId, mayEdit } = useConfig();
  const { rolling } = useCapabilities();
  const marks = useRequest('getConfigHistory', { clusterId }).data?.marks ?? [];
  const [restarting, setRestarting] = useState(false);
  if (marks.length === 0) return null;
  const restart = rolling
    ? { en: 'Restart these nodes', zh: '重启这些节点' }
    : { en: 'Restart the server', zh: '重启节点' };
  return (
    <Notice
      kind="warning"
      title={t({
        en: `${counted(marks.length, 'node needs', 'nodes need')} a restart for the configuration to take effect`,
        zh: `${marks.length} 个节点需重启，配置才能生效`,
      })}
    >
      {brief ? null : (
        <ul className="max-h-60 overflow-y-auto font-mono text-sm">
          {marks.map(({ alias, revision, open }) => (
            <li key={alias}>
              {`${alias} (#${revision})`}{' '}
              <span className="text-muted">{open.map(({ name }) => name).join(', ')}</span>
            </li>
          ))}
        </ul>
      )}
      {mayEdit ? (
        <div className="mt-2 flex flex-wrap gap-2">
          <Button small onClick={() => setRestarting(true)}>
            {t(restart)}…
          </Button>
          <SetNow marks={marks} />
        </div>
      ) : null}
      {restarting ? (
        <OperationDialog
          kind={rolling ? 'rolling-restart' : 'restart'}
          input={rolling ? { clusterId, aliases: marks.map(({ alias }) => alias) } : { clusterId }}
          title={t(restart)}
          verb={restart}
          form={
            rolling ? (
              <p>
                {t({
                  en: 'The nodes restart one at a time while the others keep running.',
                  zh: '节点将逐个重启，其余节点继续提供服务。',
                })}
              </p>
            ) : undefined
          }
          onClose={() => setRestarting(false)}
        />
      ) : null}
    </Notice>
  );
}
