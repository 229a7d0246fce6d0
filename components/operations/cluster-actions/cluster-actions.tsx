'use client';

import {
  ArrowUp,
  ChevronDown,
  Layers,
  LifeBuoy,
  Play,
  RotateCw,
  ScanSearch,
  Square,
  Tag,
  Trash2,
} from 'lucide-react';
import { usePathname } from 'next/navigation';
import { type ComponentProps, useState } from 'react';
import { EnvironmentDialog, setEnvironmentWords } from '@/components/cluster/environment/button';
import { useCapabilities } from '@/components/monitoring/status/capabilities';
import { useLiveCluster, useLiveSummary } from '@/components/monitoring/status/use-live';
import { useStartBlocker } from '@/components/monitoring/status/use-start-blocker';
import { useBegin } from '@/components/operations/review/use-begin';
import { Button, buttonClass } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { lazily } from '@/components/ui/lazily';
import { Link } from '@/components/ui/link';
import { Menu } from '@/components/ui/menu';
import { useT } from '@/lib/core/i18n/client';
import type { Environment } from '@/lib/core/names/cluster-environment';
import { isStartable } from '@/lib/monitoring/overview/cluster-state';
import { type DeleteCluster, DeleteClusterDialog, removeWords } from './delete-cluster';
import { operationWords } from './words';

const OperateDialog = lazily(async () => ({ default: (await import('./operate-dialog')).OperateDialog }));
const RescanDialog = lazily(async () => ({ default: (await import('./rescan-dialog')).RescanDialog }));
const RecoverDialog = lazily(async () => ({ default: (await import('./recover-dialog')).RecoverDialog }));
const DestroyDialog = lazily(() => import('./destroy-dialog'));

const choices = [
  {
    choice: 'rolling-restart',
    Icon: Layers,
    text: { en: 'Rolling restart of all…', zh: '全部滚动重启…' },
  },
  { choice: 'restart', Icon: RotateCw, text: { en: 'Restart all…', zh: '全部重启…' } },
  { choice: 'stop', Icon: Square, text: { en: 'Stop all…', zh: '全部停止…' } },
  { choice: 'environment', Icon: Tag, text: setEnvironmentWords },
  { choice: 'rescan', Icon: ScanSearch, text: { en: 'Scan again…', zh: '重新扫描…' } },
  { choice: 'recover', Icon: LifeBuoy, text: { en: 'Recover from a lost host…', zh: '主机丢失后恢复…' } },
  { choice: 'remove', Icon: Trash2, text: removeWords },
  { choice: 'destroy', Icon: Trash2, text: { en: 'Destroy the cluster…', zh: '销毁集群…' } },
] as const;

interface Props extends ComponentProps<typeof DeleteCluster> {
  environment?: Environment | undefined;
  mayRemove: boolean;
  mayDestroy: boolean;
  isAdministrator: boolean;
}

/** Cluster-wide actions, shown only on the overview. Start needs no confirmation and is offered while it has a node to start. */
export function ClusterActions({ id, name, mayRemove, mayDestroy, isAdministrator, environment }: Props) {
  const t = useT();
  const { rolling } = useCapabilities();
  const starting = useBegin();
  const status = useLiveCluster(id);
  const run = useLiveSummary(id)?.activeRun;
  const isBusy = run !== undefined && !run.background;
  const [choice, setChoice] = useState<(typeof choices)[number]['choice']>();
  const close = () => setChoice(undefined);
  const hasNodeToStart = status?.nodes.some(isStartable) ?? false;
  const mayRecover = status && status.nodes.filter(({ role }) => role === 'controller').length < 2;
  const isOverview = usePathname() === `/clusters/${id}`;
  const blocker = useStartBlocker(id, isOverview && hasNodeToStart && !isBusy);
  if (!isOverview) return null;
  const label = (
    <>
      {t({ en: 'Actions', zh: '操作' })}
      <ChevronDown aria-hidden className="size-3.5" />
    </>
  );
  return (
    <>
      <ErrorNotice error={starting.error} />
      {starting.dialog}
      {!hasNodeToStart || isBusy ? null : (
        <Button
          busy={starting.busy}
          blocked={blocker ? t(blocker.message) : undefined}
          onClick={() => starting.begin('start', { clusterId: id })}
        >
          <Play aria-hidden className="size-3.5" />
          {t(rolling ? { en: 'Start all', zh: '全部启动' } : operationWords.start)}
        </Button>
      )}
      <Menu label={label} ofActions>
        <Link className={buttonClass('quiet')} href={`/clusters/${id}/upgrade`}>
          <ArrowUp aria-hidden className="size-3.5" />
          {t({ en: 'Upgrade…', zh: '升级…' })}
        </Link>
        {choices
          .filter((each) => mayRemove || each.choice !== 'remove')
          .filter((each) => isAdministrator || (each.choice !== 'rescan' && each.choice !== 'environment'))
          .filter((each) => mayRecover || each.choice !== 'recover')
          .filter((each) => mayDestroy || each.choice !== 'destroy')
          .filter((each) => rolling || each.choice !== 'rolling-restart')
          .map(({ choice: each, Icon, text }) => (
            <Button
              key={each}
              kind={each === 'stop' || each === 'remove' || each === 'destroy' ? 'danger' : 'quiet'}
              onClick={() => setChoice(each)}
            >
              <Icon aria-hidden className="size-3.5" />
              {rolling || (each !== 'restart' && each !== 'stop') ? t(text) : `${t(operationWords[each])}…`}
            </Button>
          ))}
      </Menu>
      {choice === 'remove' ? <DeleteClusterDialog id={id} name={name} onClose={close} /> : null}
      {choice === 'destroy' ? <DestroyDialog clusterId={id} kind={choice} onClose={close} /> : null}
      {choice === 'environment' ? (
        <EnvironmentDialog clusterId={id} name={name} environment={environment} onClose={close} />
      ) : null}
      {choice === 'rescan' ? <RescanDialog clusterId={id} onClose={close} /> : null}
      {choice === 'recover' ? <RecoverDialog clusterId={id} onClose={close} /> : null}
      {choice === 'rolling-restart' || choice === 'restart' || choice === 'stop' ? (
        <OperateDialog clusterId={id} operation={choice} onClose={close} />
      ) : null}
    </>
  );
}
