'use client';

import { ChevronDown } from 'lucide-react';
import dynamic from 'next/dynamic';
import { useRouter } from 'next/navigation';
import { useState } from 'react';
import { controllerWords } from '@/components/monitoring/picture/controller-words';
import { Button } from '@/components/ui/button';
import { HostNames } from '@/components/ui/host-names';
import { Link } from '@/components/ui/link';
import { Menu } from '@/components/ui/menu';
import { Notice } from '@/components/ui/notice';
import { Panel } from '@/components/ui/panel';
import { hasRole, type RoleName } from '@/lib/core/access/roles';
import { useT } from '@/lib/core/i18n/client';
import { counted, type Text } from '@/lib/core/text';
import { changedSpec, type NodeChange } from '@/lib/core/topology/change-nodes';
import { changeFindings } from '@/lib/core/topology/change-nodes-findings';
import { capabilitiesOf } from '@/lib/core/topology/roles';
import type { SetupView } from '@/lib/operations/scaling/schemas';
import type { Back } from './change-dialog';
import { ChangePanel } from './change-panel';
import { type Migration, migrationsOf, moveOf } from './migrations';
import { SetupTable } from './setup-table';
import { RevertNotice, UnfinishedNotice } from './unfinished-notice';
import { useNodeChange } from './use-node-change';

const AddNodesDialog = dynamic(() => import('./add-nodes-dialog'));
const AddHostDialog = dynamic(() => import('./add-host-dialog'));
const MigrationDialog = dynamic(() => import('./migration-dialog'));
const SitesDialog = dynamic(() => import('./sites-dialog'));
const RemoveDialog = dynamic(() => import('./remove-dialog'));
const ChangeDialog = dynamic(() => import('./change-dialog'));
const OperationDialog = dynamic(
  async () => (await import('@/components/operations/review/operation-dialog')).OperationDialog,
);

interface Props {
  view: SetupView;
  role: RoleName;
  /** A revert to review. The pending change in this tab is left alone. */
  back?: Back & { nodeChange: NodeChange; title?: Text };
  /** A host whose address to ask for at once. */
  address?: string;
}

/** Operations of this page that change no nodes. */
const upkeep = {
  'restore-replicas': { en: 'Restore replicas', zh: '补齐副本' },
  'move-finalize': { en: 'Finalize the move', zh: '确认完成迁移' },
};

type Opened = 'nodes' | 'host' | 'remove' | 'sites' | 'review' | keyof typeof upkeep | Migration;

interface Editing {
  view: SetupView;
  change: ReturnType<typeof useNodeChange>;
  onOpen: (what: Opened) => void;
}

const pendingFirst = { en: 'Apply or discard the pending change first', zh: '请先执行或放弃当前变更' };

/** Scaling: the current topology and the pending change. */
export function SetupEditor({ view, role, back, address }: Props) {
  const t = useT();
  const router = useRouter();
  const { clusterId, spec } = view;
  const mayEdit = hasRole(role, 'operator');
  const selects = mayEdit && capabilitiesOf(spec).scaling;
  const change = useNodeChange(clusterId, spec);
  const [open, onOpen] = useState<Opened | undefined>(address ? 'sites' : undefined);
  const [selected, setSelected] = useState<string[]>([]);
  const { nodeChange } = change;
  const onClose = () => onOpen(undefined);
  const onChange = (next: NodeChange) => {
    change.replace(next);
    setSelected([]);
    onClose();
  };
  const editing = { view, change, onOpen };
  const dialog = { view, nodeChange, onClose, onChange };
  return (
    <HostNames hosts={view.candidates}>
      <div className="flex flex-col gap-4">
        <Notices {...editing} mayEdit={mayEdit} />
        {change.isEmpty ? null : (
          <ChangePanel
            nodeChange={nodeChange}
            findings={changeFindings(spec, nodeChange, view)}
            onDiscard={change.clear}
            onReview={() => onOpen('review')}
          />
        )}
        <Panel
          title={t({
            en: `${counted(spec.nodes.length, 'node')} on ${counted(spec.hosts.length, 'host')}`,
            zh: `${spec.hosts.length} 台主机，${spec.nodes.length} 个节点`,
          })}
          actions={mayEdit && <Buttons {...editing} selected={selected} />}
        >
          <p className="px-4 py-2 text-muted">
            {t(controllerWords(changedSpec(spec, nodeChange)))}{' '}
            {selects
              ? t({ en: 'Select nodes to move or remove them.', zh: '选中节点后可迁移或移除。' })
              : null}
          </p>
          <SetupTable
            view={view}
            nodeChange={nodeChange}
            mayEdit={selects}
            selected={selected}
            onSelect={setSelected}
            onKeep={change.keep}
          />
        </Panel>
        {open === 'nodes' ? <AddNodesDialog {...dialog} /> : null}
        {open === 'host' ? <AddHostDialog {...dialog} /> : null}
        {open === 'remove' ? <RemoveDialog {...dialog} selected={selected} /> : null}
        {open === 'sites' ? <SitesDialog {...dialog} selected={selected} first={address} /> : null}
        {typeof open === 'object' ? <MigrationDialog {...dialog} migration={open} /> : null}
        {open === 'review' ? (
          <ChangeDialog
            view={view}
            role={role}
            nodeChange={nodeChange}
            onClose={onClose}
            onBegun={change.clear}
          />
        ) : null}
        {open === 'restore-replicas' || open === 'move-finalize' ? (
          <OperationDialog
            kind={open}
            input={{ clusterId }}
            title={t(upkeep[open])}
            verb={upkeep[open]}
            danger={open === 'move-finalize'}
            onClose={onClose}
          />
        ) : null}
        {back ? (
          <ChangeDialog
            view={view}
            role={role}
            {...back}
            onClose={() => router.push(`/clusters/${clusterId}/config/setup`)}
          />
        ) : null}
      </div>
    </HostNames>
  );
}

function Buttons({ view, change, onOpen, selected }: Editing & { selected: string[] }) {
  const t = useT();
  // High availability, ports and addresses need a change of their own.
  const { ha, addresses } = change.nodeChange;
  const closed = (ha || addresses) && t(pendingFirst);
  const item = { kind: 'quiet', className: 'w-full justify-start' } as const;
  const sites = {
    blocked: !change.isEmpty && !addresses && t(pendingFirst),
    onClick: () => onOpen('sites'),
    children: t({ en: 'Change ports or addresses…', zh: '修改端口或地址…' }),
  };
  if (!capabilitiesOf(view.spec).scaling)
    return <Button kind={change.isEmpty ? 'primary' : 'plain'} {...sites} />;
  return (
    <>
      {selected.length > 0 ? (
        <>
          <Button blocked={closed} onClick={() => onOpen(moveOf(view, change.nodeChange, selected))}>
            {t({ en: 'Move…', zh: '迁移…' })}
          </Button>
          <Button kind="danger" blocked={closed} onClick={() => onOpen('remove')}>
            {t({ en: 'Remove…', zh: '移除…' })}
          </Button>
        </>
      ) : null}
      <Button kind={change.isEmpty ? 'primary' : 'plain'} blocked={closed} onClick={() => onOpen('nodes')}>
        {t({ en: 'Add nodes…', zh: '添加节点…' })}
      </Button>
      <Button blocked={closed} onClick={() => onOpen('host')}>
        {t({ en: 'Add a host…', zh: '添加主机…' })}
      </Button>
      <Menu
        ofActions
        label={
          <>
            {t({ en: 'Other changes', zh: '其他变更' })}
            <ChevronDown aria-hidden className="size-3.5" />
          </>
        }
      >
        <Button {...item} {...sites} />
        {migrationsOf(view).map((migration) => (
          <Button
            {...item}
            key={migration.title.en}
            blocked={!change.isEmpty && t(pendingFirst)}
            onClick={() => onOpen(migration)}
          >
            {`${t(migration.title)}…`}
          </Button>
        ))}
        <Button
          {...item}
          onClick={() => onOpen('restore-replicas')}
        >{`${t(upkeep['restore-replicas'])}…`}</Button>
      </Menu>
    </>
  );
}

/** Notices about earlier changes that are not finished. */
function Notices({ view, change, onOpen, mayEdit }: Editing & { mayEdit: boolean }) {
  const t = useT();
  const { clusterId, activeRun, half, revertible, oldCopies } = view;
  if (activeRun)
    return (
      <Notice
        action={
          <Link className="text-accent underline" href={`/runs/${activeRun}`}>
            {t({ en: 'Open the run', zh: '查看任务' })}
          </Link>
        }
      >
        {t({
          en: 'A run is in progress on this cluster. You can apply a change when that run has finished.',
          zh: '该集群有任务正在执行，结束后才能执行变更。',
        })}
      </Notice>
    );
  if (half)
    return (
      <UnfinishedNotice
        clusterId={clusterId}
        half={half}
        mayEdit={mayEdit}
        onAgain={() => change.replace(half.nodeChange)}
      />
    );
  if (!mayEdit) return null;
  return (
    <>
      {revertible ? <RevertNotice clusterId={clusterId} origin={revertible.origin} /> : null}
      {oldCopies.length > 0 ? (
        <Notice
          action={<Button onClick={() => onOpen('move-finalize')}>{`${t(upkeep['move-finalize'])}…`}</Button>}
        >
          {t({
            en: `Old copies of the moved nodes’ data are still stored on ${oldCopies.join(', ')}. Once you have checked the cluster, finalize the move to delete these copies and free the disk space.`,
            zh: `${oldCopies.join('、')} 上仍保留已迁出节点的旧数据。确认集群正常后，可确认完成迁移以释放空间。`,
          })}
        </Notice>
      ) : null}
    </>
  );
}
