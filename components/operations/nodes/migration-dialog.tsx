'use client';

import dynamic from 'next/dynamic';
import { useState } from 'react';
import { NewHostButton } from '@/components/inventory/hosts/new-host';
import { CheckboxField, SelectField } from '@/components/ui/field';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { changeFindings, forbidsPart } from '@/lib/core/topology/change-nodes-findings';
import { ChangeDiagram } from './change-diagram';
import type { Migration } from './migrations';
import { NoHostsNotice } from './no-hosts-notice';
import { locationsOf, targetsOf } from './node-addresses';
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
  const [ticked, setTicked] = useState<string[]>([]);
  // A host that was just added is ticked before its checks are known here.
  const chosen = ticked.filter((address) => ready.includes(address));
  const [replaced, setReplaced] = useState('');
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
  const choose = (address: string, on: boolean) =>
    setTicked((now) =>
      on ? [...(counts?.[0] === 1 ? [] : now), address] : now.filter((each) => each !== address),
    );
  return (
    <NodeChangeDialog
      title={migration.title}
      findings={findings}
      why={why}
      onClose={onClose}
      onAdd={() => onChange(requested)}
    >
      <p>{t(migration.about)}</p>
      {replaces ? (
        <SelectField
          label={t({ en: 'Server to replace', zh: '要替换的服务器' })}
          className="w-72"
          value={replaced}
          onChange={(e) => setReplaced(e.target.value)}
        >
          <option value="">{t({ en: 'Choose…', zh: '请选择…' })}</option>
          {view.spec.hosts.map(({ name, address }) => (
            <option key={address} value={address}>{`${name} (${address})`}</option>
          ))}
        </SelectField>
      ) : null}
      {migration.isLost ? (
        <RebuildOffer
          key={replaced}
          clusterId={clusterId}
          host={replaced}
          onRebuild={() => setRebuilds(true)}
        />
      ) : null}
      <fieldset className="flex flex-wrap gap-x-5 gap-y-1">
        <legend className="mb-1 font-medium">{t(choosing(counts))}</legend>
        {hosts.map(({ address, problem }) => (
          <CheckboxField
            key={address}
            checked={chosen.includes(address)}
            disabled={problem !== undefined}
            onChange={(on) => choose(address, on)}
          >
            <span className="font-mono text-sm">{address}</span>
            {problem ? <span className="text-muted"> ({t(problem)})</span> : null}
          </CheckboxField>
        ))}
      </fieldset>
      <NewHostButton
        onAdded={(added) => {
          for (const { address } of added) choose(address, true);
        }}
      >
        {ready.length < (counts?.[0] ?? 2) ? <NoHostsNotice /> : null}
      </NewHostButton>
      {changes ? <ChangeDiagram spec={view.spec} nodeChange={requested} /> : null}
    </NodeChangeDialog>
  );
}
