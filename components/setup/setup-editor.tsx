'use client';

import { MoveRight, Plus, Server, ShieldCheck, Trash2 } from 'lucide-react';
import dynamic from 'next/dynamic';
import Link from 'next/link';
import { useRouter } from 'next/navigation';
import { useState } from 'react';
import { useLiveCluster } from '@/components/live/use-live';
import { Button } from '@/components/ui/button';
import { FindingList } from '@/components/ui/finding-list';
import { Notice } from '@/components/ui/notice';
import { Panel } from '@/components/ui/panel';
import type { Finding } from '@/lib/finding';
import { useT } from '@/lib/i18n/client';
import type { SetupView } from '@/lib/operations/nodes/schemas';
import { hasRole, type RoleName } from '@/lib/roles';
import { counted, type Text } from '@/lib/text';
import type { NodesWish } from '@/lib/topology/change-nodes';
import { changeFindings } from '@/lib/topology/change-nodes-findings';
import type { Back } from './change-dialog';
import { HalfNotice, WayBackNotice } from './half-notice';
import { SetupTable } from './setup-table';
import { useWish } from './use-wish';

const AddNodesDialog = dynamic(() => import('./add-nodes-dialog'));
const AddHostDialog = dynamic(() => import('./add-host-dialog'));
const MoveDialog = dynamic(() => import('./move-dialog'));
const RemoveDialog = dynamic(() => import('./remove-dialog'));
const ChangeDialog = dynamic(() => import('./change-dialog'));
const HighAvailabilityDialog = dynamic(() => import('./high-availability-dialog'));

interface Props {
  view: SetupView;
  role: RoleName;
  /** A change that leads back, to be looked at; the one that is being put together in this tab is left alone. */
  back?: Back & { wish: NodesWish; title?: Text };
}

type Opened = 'nodes' | 'host' | 'move' | 'remove' | 'review' | 'high-availability';

const chooseFirst = { en: 'Select nodes in the table first', zh: '请先在表格中选择节点' };

/** Nodes Setup: the nodes of the cluster and the change that is being put together. */
export function SetupEditor({ view, role, back }: Props) {
  const t = useT();
  const router = useRouter();
  const mayEdit = hasRole(role, 'operator');
  const change = useWish(view.clusterId, view.spec);
  const [open, setOpen] = useState<Opened>();
  const [selected, setSelected] = useState<string[]>([]);
  const live = useLiveCluster(view.clusterId);
  const online = live
    ? live.nodes.filter((node) => node.health === 'running').map(({ alias }) => alias)
    : view.online;
  const close = () => setOpen(undefined);
  const { wish } = change;
  const asked = { clusterId: view.clusterId, role };
  const { maxNodes, claims } = view;
  const facts = { claims, ...(maxNodes && { maxNodes }), ...(online && { online }) };
  const findings = change.isEmpty ? [] : changeFindings(view.spec, wish, facts);
  return (
    <div className="flex flex-col gap-4">
      {view.activeRun ? <UnderWay runId={view.activeRun} /> : null}
      {view.half && !view.activeRun ? (
        <HalfNotice
          clusterId={view.clusterId}
          half={view.half}
          mayEdit={mayEdit}
          onAgain={() => view.half && change.replace(view.half.wish)}
        />
      ) : null}
      {view.wayBack && mayEdit ? (
        <WayBackNotice clusterId={view.clusterId} origin={view.wayBack.origin} />
      ) : null}
      <Panel
        title={t({ en: counted(view.spec.nodes.length, 'node'), zh: `${view.spec.nodes.length} 个节点` })}
        actions={
          mayEdit ? (
            <>
              <Button small onClick={() => setOpen('nodes')}>
                <Plus aria-hidden className="size-3.5" />
                {t({ en: 'Add nodes…', zh: '添加节点…' })}
              </Button>
              <Button small onClick={() => setOpen('host')}>
                <Server aria-hidden className="size-3.5" />
                {t({ en: 'Add a host…', zh: '添加主机…' })}
              </Button>
              {view.spec.ha || view.half ? null : (
                <Button small onClick={() => setOpen('high-availability')}>
                  <ShieldCheck aria-hidden className="size-3.5" />
                  {t({ en: 'Enable high availability…', zh: '启用高可用…' })}
                </Button>
              )}
              <Button small blocked={selected.length === 0 && t(chooseFirst)} onClick={() => setOpen('move')}>
                <MoveRight aria-hidden className="size-3.5" />
                {t({ en: 'Move…', zh: '迁移…' })}
              </Button>
              <Button
                small
                kind="danger"
                blocked={selected.length === 0 && t(chooseFirst)}
                onClick={() => setOpen('remove')}
              >
                <Trash2 aria-hidden className="size-3.5" />
                {t({ en: 'Remove…', zh: '移除…' })}
              </Button>
            </>
          ) : undefined
        }
      >
        <SetupTable
          view={view}
          wish={wish}
          mayEdit={mayEdit}
          selected={selected}
          onSelect={setSelected}
          onKeep={change.keep}
        />
      </Panel>
      {change.isEmpty ? null : (
        <ChangePanel
          wish={wish}
          findings={findings}
          onDiscard={change.clear}
          onReview={() => setOpen('review')}
        />
      )}
      <EditDialogs
        open={open}
        view={view}
        change={change}
        selected={selected}
        onSelect={setSelected}
        online={online}
        onClose={close}
      />
      {open === 'review' ? (
        <ChangeDialog {...asked} wish={wish} onBegun={change.clear} onClose={close} />
      ) : null}
      {open === 'high-availability' ? (
        <HighAvailabilityDialog view={view} role={role} onClose={close} />
      ) : null}
      {back ? (
        <ChangeDialog
          {...asked}
          wish={back.wish}
          {...(back.title && { title: t(back.title) })}
          revertOf={back.revertOf}
          undoes={back.undoes}
          onClose={() => router.push(`/clusters/${view.clusterId}/config/setup`)}
        />
      ) : null}
    </div>
  );
}

/** The dialogs that put something into the change. */
function EditDialogs({
  open,
  view,
  change,
  selected,
  onSelect,
  online,
  onClose,
}: {
  open: Opened | undefined;
  view: SetupView;
  change: ReturnType<typeof useWish>;
  selected: string[];
  onSelect: (aliases: string[]) => void;
  online: string[] | undefined;
  onClose: () => void;
}) {
  const dialog = { view, wish: change.wish, onClose };
  const done = () => {
    onSelect([]);
    onClose();
  };
  return (
    <>
      {open === 'nodes' ? (
        <AddNodesDialog
          {...dialog}
          onAdd={(nodes) => {
            change.addNodes(nodes);
            onClose();
          }}
        />
      ) : null}
      {open === 'host' ? (
        <AddHostDialog
          {...dialog}
          onAdd={(host, nodes) => {
            change.addHost(host, nodes);
            onClose();
          }}
        />
      ) : null}
      {open === 'move' ? (
        <MoveDialog
          {...dialog}
          selected={selected}
          onMove={(next) => {
            change.replace(next);
            done();
          }}
        />
      ) : null}
      {open === 'remove' ? (
        <RemoveDialog
          {...dialog}
          selected={selected}
          {...(online && { online })}
          onRemove={(aliases) => {
            change.remove(aliases);
            done();
          }}
        />
      ) : null}
    </>
  );
}

function UnderWay({ runId }: { runId: string }) {
  const t = useT();
  return (
    <Notice
      action={
        <Link className="text-accent underline" href={`/runs/${runId}`}>
          {t({ en: 'Open the run', zh: '查看运行' })}
        </Link>
      }
    >
      {t({
        en: 'A run is under way on this cluster; a change can be applied when it has ended.',
        zh: '该集群正在执行运行任务，结束后才能执行变更。',
      })}
    </Notice>
  );
}

/** The change so far, and what speaks against it. */
function ChangePanel({
  wish,
  findings,
  onDiscard,
  onReview,
}: {
  wish: NodesWish;
  findings: Finding[];
  onDiscard: () => void;
  onReview: () => void;
}) {
  const t = useT();
  const moves = wish.add.filter(({ alias }) => wish.remove.includes(alias)).length;
  const [added, removed] = [wish.add.length - moves, wish.remove.length - moves];
  return (
    <Panel
      title={t({
        en: `This change: ${[moves > 0 && `${moves} to move`, added > 0 && `${added} to add`, removed > 0 && `${removed} to remove`].filter(Boolean).join(', ')}`,
        zh: `本次变更：${[moves > 0 && `迁移 ${moves} 个`, added > 0 && `添加 ${added} 个`, removed > 0 && `移除 ${removed} 个`].filter(Boolean).join('，')}`,
      })}
      actions={
        <>
          <Button small onClick={onDiscard}>
            {t({ en: 'Discard', zh: '放弃' })}
          </Button>
          <Button small kind="primary" onClick={onReview}>
            {t({ en: 'Review…', zh: '审阅…' })}
          </Button>
        </>
      }
    >
      {findings.length > 0 ? (
        <FindingList findings={findings} />
      ) : (
        <p className="px-4 py-2 text-muted">
          {t({
            en: 'No problems so far; the review also checks the cluster and the hosts.',
            zh: '目前未发现问题；审阅时会检查集群和主机。',
          })}
        </p>
      )}
    </Panel>
  );
}
