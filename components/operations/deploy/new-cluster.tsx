'use client';

import { useRouter } from 'next/navigation';
import { EnvironmentField } from '@/components/cluster/environment/field';
import { useRequestForm } from '@/components/form/use-request-form';
import { useTabState } from '@/components/form/use-tab-state';
import { HostChoice } from '@/components/inventory/hosts/host-choice';
import { useHostChoice } from '@/components/inventory/hosts/use-host-choice';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { CheckboxField, TextField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';
import { environmentOf } from '@/lib/core/names/cluster-environment';
import type { Inventory } from '@/lib/inventory/hosts/tried-logins';

const empty = { name: '', environment: '', hostIds: [] as string[], wantsStandalone: false };

/** Names a cluster and selects its hosts. The first hosts can be added here. */
export function NewCluster(forHosts: Inventory) {
  const t = useT();
  const router = useRouter();
  const { value, update } = useTabState('deck-new-cluster', empty);
  const { name, environment, wantsStandalone } = value;
  const set = (change: Partial<typeof empty>): void => update((before) => ({ ...before, ...change }));
  const { hosts, chosen, setChosen, blocked, add, addFirst, dialogs, unready, buttons } = useHostChoice(
    forHosts,
    () => [],
    [value.hostIds, (hostIds) => set({ hostIds })],
  );
  const standalone = wantsStandalone && chosen.length === 1;
  const form = useRequestForm('createDraft', {
    values: { name },
    // The tab keeps the values, so that they survive a reload.
    input: () => ({
      wizard: true,
      name,
      environment: environmentOf(environment),
      standalone,
      hostIds: hosts.filter((h) => chosen.includes(h.id)).map((h) => h.id),
    }),
    done: (id) => {
      router.push(`/clusters/new/${id}/download`);
      update(() => empty);
    },
  });
  return (
    <>
      {hosts.length === 0 ? (
        addFirst({
          en: 'A standalone server needs one host. A high-availability cluster needs at least three hosts.',
          zh: '单节点只需一台主机。高可用集群至少需要三台主机。',
        })
      ) : (
        <Form form={form} className="flex max-w-3xl flex-col gap-4">
          <div className="flex flex-wrap items-start gap-3">
            <TextField
              {...form.group('name')}
              className="w-full max-w-sm"
              label={{ en: 'Cluster name', zh: '集群名称' }}
              required
              value={name}
              onChange={({ target }) => {
                set({ name: target.value });
                form.set({ name: target.value });
              }}
              autoFocus
            />
            <EnvironmentField
              className="w-48"
              value={environment}
              onChange={({ target }) => set({ environment: target.value })}
            />
          </div>
          <HostChoice hosts={hosts} chosen={chosen} onChange={setChosen} buttons={buttons} />
          {chosen.length === 1 ? (
            <CheckboxField checked={standalone} onChange={(wanted) => set({ wantsStandalone: wanted })}>
              {t({
                en: 'Standalone server: one process, so every restart is downtime',
                zh: '单节点：只有一个进程，每次重启都会中断服务',
              })}
            </CheckboxField>
          ) : null}
          {!standalone && chosen.length > 0 && chosen.length < 3 ? (
            <Notice>
              {t({
                en: 'With fewer than three hosts, the cluster is not highly available. Losing one host can stop the cluster.',
                zh: '少于三台主机无法实现真正的高可用：一台服务器故障即可能导致集群停止服务。',
              })}
            </Notice>
          ) : null}
          <ErrorNotice error={form.error} />
          <div className="flex gap-2">
            <Button type="submit" kind="primary" busy={form.busy} blocked={blocked}>
              {t({ en: 'Create draft and continue', zh: '创建草稿并继续' })}
            </Button>
            {add}
          </div>
        </Form>
      )}
      <div className="mt-4 flex max-w-3xl flex-col gap-2 empty:hidden">{unready}</div>
      {dialogs}
    </>
  );
}
