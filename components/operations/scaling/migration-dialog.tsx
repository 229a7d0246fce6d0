'use client';

import dynamic from 'next/dynamic';
import { useState } from 'react';
import { useFields } from '@/components/form/use-fields';
import { NewHostButton } from '@/components/inventory/hosts/new-host';
import { CheckboxField, FieldGroup, SelectField } from '@/components/ui/field';
import { HostName, HostOptions } from '@/components/ui/host-names';
import { toggled } from '@/components/ui/toggled';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { changeFindings, forbidsPart } from '@/lib/core/topology/change-nodes-findings';
import { locationsOf, targetsOf } from '@/lib/operations/scaling/node-addresses';
import { ChangeDiagram } from './change-diagram';
import type { Migration } from './migrations';
import { NoHostsNotice } from './no-hosts-notice';
import { NodeChangeDialog, type NodeChangeProps } from './node-change-dialog';
import { RebuildOffer } from './rebuild-offer';

const RebuildDialog = dynamic(() => import('@/components/operations/review/rebuild-dialog'));

type Props = NodeChangeProps & { migration: Migration };

function choosing(counts?: number[]): Text {
  if (!counts) return { en: 'Choose one or more other hosts', zh: '请选择一台或多台其他主机' };
  if (counts[0] === 1) return { en: 'Choose the new host', zh: '请选择一台新主机' };
  return { en: `Choose ${counts.join(' or ')} hosts`, zh: `请选择 ${counts.join(' 或 ')} 台主机` };
}

/** Asks for a migration's hosts, previews the resulting cluster, and adds the migration to the pending change. */
export default function MigrationDialog({ view, nodeChange, migration, onClose, onChange }: Props) {
  const t = useT();
  const { counts, replaces } = migration;
  const hosts = locationsOf(view, nodeChange).filter(({ address }) => !migration.except.includes(address));
  const ready = hosts.filter(({ problem }) => !problem).map(({ address }) => address);
  // No value can be wrong.
  const form = useFields({ ticked: [] as string[], replaced: '' });
  const { ticked, replaced } = form.values;
  // A host that was just added is ticked before its checks are known here.
  const chosen = ticked.filter((address) => ready.includes(address));
  const [rebuilds, setRebuilds] = useState(false);
  const { clusterId } = view;
  if (rebuilds)
    return (
      <RebuildDialog
        clusterId={clusterId}
        hosts={replaced ? [replaced] : migration.except}
        onClose={onClose}
      />
    );
  const [first, ...others] = targetsOf(view, nodeChange, chosen);
  const lacksOld = replaces && !replaced;
  const isWhole = first && (counts?.includes(chosen.length) ?? true) && !lacksOld;
  const requested = isWhole ? migration.nodeChange([first, ...others], replaced) : nodeChange;
  const changes = requested.add.some((node) => !nodeChange.add.includes(node));
  const findings = changes ? changeFindings(view.spec, requested, view) : [];
  const why = [
    lacksOld && { en: 'Choose the server to replace', zh: '请选择要替换的服务器' },
    !changes && choosing(counts),
    forbidsPart(findings) && { en: 'Fix the errors above first.', zh: '请先修正上述错误。' },
  ].find(Boolean);
  const tick = (all: string[]) => form.set({ ticked: counts?.[0] === 1 ? all.slice(-1) : all });
  return (
    <NodeChangeDialog
      title={migration.title}
      form={form}
      findings={findings}
      why={why}
      onClose={onClose}
      onAdd={() => onChange(requested)}
    >
      <p>{t(migration.about)}</p>
      {replaces ? (
        <SelectField
          {...form.field('replaced')}
          label={{ en: 'Server to replace', zh: '要替换的服务器' }}
          className="w-72"
        >
          <option value="">{t({ en: 'Choose…', zh: '请选择…' })}</option>
          <HostOptions hosts={view.spec.hosts} />
        </SelectField>
      ) : null}
      {migration.isLost ? (
        <RebuildOffer clusterId={clusterId} host={replaced} onRebuild={() => setRebuilds(true)} />
      ) : null}
      <FieldGroup
        {...form.group('ticked')}
        label={choosing(counts)}
        className="flex flex-wrap gap-x-5 gap-y-1"
      >
        {hosts.map(({ address, problem }) => (
          <CheckboxField
            key={address}
            checked={chosen.includes(address)}
            disabled={problem !== undefined}
            onChange={() => tick(toggled(ticked, address))}
          >
            <HostName address={address} />
            {problem ? <span className="text-muted"> ({t(problem)})</span> : null}
          </CheckboxField>
        ))}
      </FieldGroup>
      <NewHostButton
        onAdded={(added) => tick([...new Set([...ticked, ...added.map(({ address }) => address)])])}
      >
        {ready.length < (counts?.[0] ?? 2) ? <NoHostsNotice /> : null}
      </NewHostButton>
      {changes ? <ChangeDiagram spec={view.spec} nodeChange={requested} /> : null}
    </NodeChangeDialog>
  );
}
