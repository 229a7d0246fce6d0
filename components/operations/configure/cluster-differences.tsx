'use client';

import { useRouter } from 'next/navigation';
import { type ReactNode, useState } from 'react';
import { EnvironmentBadge } from '@/components/cluster/environment/badge';
import { useRequest } from '@/components/form/use-request';
import { Button } from '@/components/ui/button';
import { CheckboxField } from '@/components/ui/field';
import { Notice } from '@/components/ui/notice';
import { Panel } from '@/components/ui/panel';
import { Table, Td } from '@/components/ui/table';
import type { Comparison } from '@/lib/api/requests/config-compare';
import type { ClusterSummary } from '@/lib/cluster/records/schemas';
import { useT } from '@/lib/core/i18n/client';
import { roleWords } from '@/lib/core/topology/role-words';
import { heldLines, kindWords, lockWords, noDifferences } from '@/lib/operations/configure/compare/words';
import { useConfig } from './config-provider';
import { Pending } from './pending';
import { ReviewButton } from './review-button';

export type Compared = Pick<ClusterSummary, 'id' | 'name' | 'environment'> & { mayEdit: boolean };
type Difference = Comparison['differences'][number];

export const comparePath = (id: string, way: 'from' | 'to', otherId: string, take: string[] = []): string =>
  `/clusters/${id}/config/compare?${new URLSearchParams([[way, otherId], ...take.map((row) => ['take', row])])}`;

const idOf = ({ kind, role, name }: Difference): string => `${role ?? kind}.${name}`;

interface Props {
  source: Compared;
  target: Compared;
  brought: string[];
}

/** The differences of two clusters. Ticked parameters are reviewed on the target's own page, under its header. */
export function ClusterDifferences({ source, target, brought }: Props): ReactNode {
  const t = useT();
  const router = useRouter();
  const { clusterId, propose } = useConfig();
  const [ticked, setTicked] = useState(brought);
  const pair = { clusterId: target.id, sourceClusterId: source.id };
  const { data, error } = useRequest('compareConfig', pair, { staleTime: 0, refetchOnWindowFocus: true });
  if (!data || error)
    return <Pending error={error} label={{ en: 'Reading both clusters…', zh: '正在读取两个集群…' }} />;
  const { differences, problems, notes } = data;
  const chosen = differences.filter((row) => !row.locked && ticked.includes(idOf(row)));
  const parameters = chosen.flatMap(({ role, name }) => (role ? { role, name } : []));
  const label = t({ en: `Review on ${target.name}`, zh: `在 ${target.name} 上预览` });
  const blocked = target.mayEdit
    ? chosen.length === 0 && t({ en: 'Tick the parameters to promote.', zh: '请勾选要同步的参数。' })
    : t({ en: `You need the Operator role on ${target.name}.`, zh: `需要 ${target.name} 的“操作员”角色。` });
  const action =
    target.id === clusterId && !blocked ? (
      <ReviewButton
        name="reviewPromotion"
        input={{ ...pair, parameters }}
        title={label}
        keepsEdits
        done={(change) =>
          propose(
            change,
            t({ en: `Review the change to ${target.name}`, zh: `预览对 ${target.name} 的变更` }),
          )
        }
        // The address forgets the rows, so that a reload does not open the review again.
        onArrival={
          ticked.join() === brought.join()
            ? () => router.replace(comparePath(target.id, 'from', source.id))
            : undefined
        }
      >
        {label}
      </ReviewButton>
    ) : (
      <Button
        small
        blocked={blocked}
        onClick={() => router.push(comparePath(target.id, 'from', source.id, chosen.map(idOf)))}
      >
        {label}
      </Button>
    );
  const title = (
    <span className="flex flex-wrap items-center gap-2">
      {t({ en: `From ${source.name}`, zh: `从 ${source.name}` })}{' '}
      <EnvironmentBadge environment={source.environment} />{' '}
      {t({ en: `to ${target.name}`, zh: `同步到 ${target.name}` })}{' '}
      <EnvironmentBadge environment={target.environment} />
    </span>
  );
  const heads = [
    t({ en: 'Name', zh: '名称' }),
    t({ en: 'Applies to', zh: '适用范围' }),
    source.name,
    target.name,
  ];
  const tick = (id: string, isOn: boolean): void =>
    setTicked(isOn ? [...ticked, id] : ticked.filter((each) => each !== id));
  return (
    <>
      {problems.map((problem) => (
        <Notice key={problem.en} kind="warning">
          {t(problem)}
        </Notice>
      ))}
      <Panel title={title} actions={differences.length > 0 && action}>
        {differences.length > 0 ? (
          <Table stack label={t({ en: 'Differences', zh: '差异' })} heads={heads}>
            {differences.map((row) => (
              <Row
                names={{ source: source.name, target: target.name }}
                key={idOf(row)}
                row={row}
                isTicked={chosen.includes(row)}
                onTick={target.mayEdit ? (isOn) => tick(idOf(row), isOn) : undefined}
              />
            ))}
          </Table>
        ) : (
          <p className="p-4">{t(noDifferences)}</p>
        )}
      </Panel>
      {notes.map((note) => (
        <p key={note.en} className="text-muted text-sm">
          {t(note)}
        </p>
      ))}
    </>
  );
}

interface RowProps {
  row: Difference;
  names: Record<'source' | 'target', string>;
  isTicked: boolean;
  onTick: ((isOn: boolean) => void) | undefined;
}

function Row({ row, names, isTicked, onTick }: RowProps): ReactNode {
  const t = useT();
  const { kind, role, name, locked } = row;
  const scope = t(role ? roleWords[role] : kindWords[kind]);
  const shownName = <span className="wrap-anywhere font-mono text-sm">{name}</span>;
  return (
    <tr>
      <Td phone="wide">
        {role && onTick ? (
          <CheckboxField checked={isTicked} disabled={locked !== undefined} onChange={onTick}>
            {shownName} <span className="sr-only">({scope})</span>
          </CheckboxField>
        ) : (
          shownName
        )}
        {locked && onTick ? <p className="pl-6 text-muted text-xs">{t(lockWords[locked])}</p> : null}
      </Td>
      <Td className="whitespace-nowrap">{scope}</Td>
      {(['source', 'target'] as const).map((side) => (
        <Td
          key={side}
          phone="wide"
          label={names[side]}
          className="wrap-anywhere whitespace-pre-line font-mono text-sm"
        >
          {heldLines(row, row[side])
            .map((line) => t(line))
            .join('\n')}
        </Td>
      ))}
    </tr>
  );
}
