'use client';

import { keepPreviousData } from '@tanstack/react-query';
import { Search } from 'lucide-react';
import { useState } from 'react';
import { useAction } from '@/components/form/use-action';
import { shownError, useCheck } from '@/components/form/use-request';
import { HostChoice } from '@/components/inventory/hosts/host-choice';
import { useHostChoice } from '@/components/inventory/hosts/use-host-choice';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Form } from '@/components/ui/form';
import { EmptyState, Panel } from '@/components/ui/panel';
import { useT } from '@/lib/core/i18n/client';
import type { Inventory } from '@/lib/inventory/hosts/tried-logins';
import type { Repair } from '@/lib/operations/take-over/repairs';
import type { DiscoveryView } from '@/lib/operations/take-over/view';
import { FoundCluster } from './found-cluster';
import { RepairableFindings, RepairContext } from './repairable-findings';

/** Finds running clusters on hosts of the inventory, and takes them over. */
export function TakeOver(forHosts: Inventory) {
  const t = useT();
  const { hosts, chosen, setChosen, blocked, add, addFirst, dialogs, unready, buttons } = useHostChoice(
    forHosts,
    (all) => {
      const free = all.filter(({ clusters }) => clusters.length === 0);
      return free.length > 0 ? free : all;
    },
  );
  const [scanned, setScanned] = useState<string[]>();
  // The forms of the last result stay, with what was typed there.
  const scan = useCheck('discoverClusters', scanned && { hostIds: scanned }, {
    placeholderData: keepPreviousData,
  });
  const found = scanned &&
    scan.data &&
    !scan.error && { hostIds: scanned, view: scan.data, at: scan.dataUpdatedAt };
  const rescan = (hostIds = scanned ?? chosen): void => {
    if (String(hostIds) === String(scanned)) void scan.refetch();
    else setScanned(hostIds);
  };
  // A repair of several hosts may have changed some before it failed.
  const repairing = useAction('repairForTakeOver', { done: () => rescan(), failed: () => rescan() });
  const repairs = {
    hosts,
    credentials: forHosts.credentials,
    busy: repairing.busy || scan.isFetching,
    repair: (repair: Repair) => repairing.run({ repair }),
    onSaved: () => rescan(),
    select: (addresses: string[]) => {
      const more = hosts.filter((host) => addresses.includes(host.nodeAddress ?? host.address));
      const hostIds = [...new Set([...chosen, ...more.map(({ id }) => id)])];
      setChosen(hostIds);
      rescan(hostIds);
    },
  };
  const submit = () => {
    repairing.clear();
    rescan(chosen);
  };
  return (
    <div className="flex flex-col gap-4">
      {hosts.length === 0 ? (
        addFirst({
          en: 'Add every server of the cluster. Give Deck the SSH login of the user that runs DolphinDB.',
          zh: '请添加集群的所有服务器，SSH 登录用户须为运行 DolphinDB 的系统用户。',
        })
      ) : (
        <Form className="flex max-w-3xl flex-col gap-3" onSubmit={submit}>
          <HostChoice hosts={hosts} chosen={chosen} onChange={setChosen} buttons={buttons} />
          <div className="flex gap-2">
            <Button type="submit" kind="primary" busy={scan.isFetching} blocked={blocked}>
              <Search aria-hidden className="size-4" />
              {found
                ? t({ en: 'Scan again', zh: '重新扫描' })
                : t({ en: 'Scan for clusters', zh: '查找集群' })}
            </Button>
            {add}
          </div>
        </Form>
      )}
      {found ? null : <div className="flex max-w-3xl flex-col gap-2 empty:hidden">{unready}</div>}
      <ErrorNotice error={scan.error ? shownError(scan.error) : repairing.error} />
      <RepairContext value={repairs}>{found ? <Found {...found} /> : null}</RepairContext>
      {dialogs}
    </div>
  );
}

interface FoundProps {
  hostIds: string[];
  view: DiscoveryView;
  at: number;
}

const noCluster = {
  title: { en: 'No running cluster was found', zh: '未找到运行中的集群' },
  advice: {
    en: 'Deck finds a cluster through its running controllers. If the cluster is stopped, start it. If its controllers run on other hosts, add those hosts to your selection. A standalone server must be running too.',
    zh: 'Deck 通过运行中的控制节点识别集群。若集群已停止，请先启动；若控制节点在其他主机上，请一并勾选这些主机。单节点同样须处于运行状态。',
  },
};

function Found({ hostIds, view, at }: FoundProps) {
  const t = useT();
  const silent = view.findings.filter(({ rule }) => rule === 'TAKE-SILENT').length;
  const { title, advice } = noCluster;
  return (
    <>
      {view.clusters.length === 0 && silent < hostIds.length ? (
        <Panel>
          <EmptyState title={t(title)}>{t(advice)}</EmptyState>
        </Panel>
      ) : null}
      {view.clusters.map((cluster) => (
        <FoundCluster key={cluster.id} cluster={cluster} hostIds={hostIds} scannedAt={at} />
      ))}
      {view.findings.length > 0 ? (
        <Panel title={t({ en: 'Hosts and other processes', zh: '主机与其他进程' })}>
          <RepairableFindings findings={view.findings} />
        </Panel>
      ) : null}
    </>
  );
}
