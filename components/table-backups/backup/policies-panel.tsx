'use client';

import { useState } from 'react';
import { orRequest } from '@/components/form/or-request';
import { RemoveDialog } from '@/components/form/remove-dialog';
import type { Action } from '@/components/form/use-action';
import { Badge, type Tone } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { lazily } from '@/components/ui/lazily';
import { Link } from '@/components/ui/link';
import { EmptyState, Panel } from '@/components/ui/panel';
import { Table, Td } from '@/components/ui/table';
import { useWhen } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { Attempt } from '@/lib/table-backups/policies/state';
import type { PolicyChoices, PolicyRow } from '@/lib/table-backups/policies/view';
import type { NextStart } from '@/lib/table-backups/policies/waiting';
import type { SavePolicy } from './policy-dialog';
import { describeSchedule } from './schedule';

const PolicyDialog = lazily(() => import('./policy-dialog'));
const BackupDialog = lazily(() => import('./backup-dialog'));

interface Props {
  clusterId: string;
  policies: PolicyRow[];
  /** Absent for users who may not edit policies. */
  choices: PolicyChoices | undefined;
  mayOperate: boolean;
  save: SavePolicy;
  remove: Action<{ clusterId: string; policyId: string }, void>;
}

const states: Record<Attempt['state'], { tone: Tone; text: Text }> = {
  running: { tone: 'starting', text: { en: 'running', zh: '执行中' } },
  waiting: { tone: 'attention', text: { en: 'interrupted', zh: '已中断' } },
  succeeded: { tone: 'running', text: { en: 'succeeded', zh: '成功' } },
  failed: { tone: 'failed', text: { en: 'failed', zh: '失败' } },
  cancelled: { tone: 'stopped', text: { en: 'cancelled', zh: '已取消' } },
};

const waits: Record<NonNullable<Attempt['waitsFor']>, Text> = {
  run: {
    en: 'Deck resumes it when the current run or host maintenance ends.',
    zh: '当前任务或主机维护结束后将自动继续。',
  },
  user: { en: 'A user paused it. Open the run to resume it.', zh: '已被用户暂停，请打开任务继续执行。' },
  freeze: { en: 'Deck resumes it when the freeze ends.', zh: '冻结期结束后将自动继续。' },
  'long-freeze': {
    en: 'It will be too old to resume when the freeze ends. Back up again after the freeze.',
    zh: '冻结期结束时该备份已超过可继续的时限，请在冻结期结束后重新备份。',
  },
};

function nextText(due: string | undefined, { afterFreeze, isWaiting }: NextStart): Text {
  if (isWaiting)
    return {
      en: 'Next: waiting for the current run or host maintenance to end',
      zh: '下次：正在等待当前任务或主机维护结束',
    };
  if (!due) return { en: 'Next: when the freeze ends', zh: '下次：冻结期结束后' };
  if (afterFreeze) return { en: `Next: ${due}, when the freeze ends`, zh: `下次：${due}（冻结期结束后）` };
  return { en: `Next: ${due}`, zh: `下次：${due}` };
}

function ScheduleCell({
  cron,
  next,
  last,
}: {
  cron: string;
  next: NextStart | undefined;
  last: Attempt | undefined;
}) {
  const t = useT();
  const when = useWhen();
  const due = next?.at === undefined ? undefined : when.time(new Date(next.at));
  const badge = last && <Badge tone={states[last.state].tone}>{t(states[last.state].text)}</Badge>;
  return (
    <Td className="max-w-72">
      {t(describeSchedule(cron))}
      {next ? <div className="text-[13px] text-muted">{t(nextText(due, next))}</div> : null}
      {last ? (
        <div className="text-[13px] text-muted">
          {t({ en: 'Last: ', zh: '上次：' })}
          {last.runId ? <Link href={`/runs/${last.runId}`}>{badge}</Link> : badge}
        </div>
      ) : null}
      {last?.waitsFor ? <div className="text-[13px] text-muted">{t(waits[last.waitsFor])}</div> : null}
      {last?.error ? <div className="text-[13px] text-failed">{t(last.error.text)}</div> : null}
    </Td>
  );
}

function SettingsCells({ row }: { row: PolicyRow }) {
  const t = useT();
  const { name, enabled, selection, nodeAlias, directory, cron, drillCron, timeZone } = row.settings;
  const { keepDaily, keepWeekly, keepMonthly } = row.settings;
  const scope = selection.map(({ database, tables }) =>
    tables ? `${database} (${tables.join(', ')})` : database,
  );
  return (
    <>
      <Td className="max-w-64 break-words">
        <span className="font-medium">{name}</span>{' '}
        {enabled ? null : <Badge tone="attention">{t({ en: 'paused', zh: '已暂停' })}</Badge>}
        <div className="line-clamp-3 text-[13px] text-muted" title={scope.join('\n')}>
          {scope.join(', ') || t({ en: 'All databases', zh: '全部数据库' })}
        </div>
        <div className="text-[13px] text-muted">{timeZone}</div>
        {row.obstacle ? <div className="text-[13px] text-failed">{t(row.obstacle)}</div> : null}
      </Td>
      <ScheduleCell cron={cron} next={row.nextBackup} last={row.backup} />
      <ScheduleCell cron={drillCron} next={row.nextDrill} last={row.drill} />
      <Td className="max-w-64">
        {t({
          en: `${keepDaily} daily, ${keepWeekly} weekly, ${keepMonthly} monthly`,
          zh: `每日 ${keepDaily} 个、每周 ${keepWeekly} 个、每月 ${keepMonthly} 个`,
        })}
        <div className="break-all font-mono text-[13px] text-muted">{`${nodeAlias}:${directory}`}</div>
        {row.target ? (
          <div className="text-[13px] text-muted">
            {t({ en: `Off site: ${row.target}`, zh: `异地：${row.target}` })}
          </div>
        ) : null}
      </Td>
    </>
  );
}

export function PoliciesPanel({ clusterId, policies, choices, mayOperate, save, remove }: Props) {
  const t = useT();
  const [open, setOpen] = useState<{ dialog: 'edit' | 'backup' | 'delete'; row?: PolicyRow }>();
  const close = () => setOpen(undefined);
  const title = t({ en: 'Backup policies', zh: '备份策略' });
  const add = choices && (
    <Button kind="primary" small onClick={() => setOpen({ dialog: 'edit' })}>
      {t({ en: 'New policy…', zh: '新建策略…' })}
    </Button>
  );
  return (
    <Panel title={title} actions={add}>
      {policies.length === 0 ? (
        <EmptyState title={t({ en: 'Table data is not backed up', zh: '库表数据尚未备份' })}>
          {t({
            en: 'A backup policy sets which tables Deck backs up, when, and where the backups are stored. An administrator can create a policy with “New policy”.',
            zh: '备份策略规定备份哪些表、何时备份以及存放位置。管理员可通过“新建策略”创建。',
          })}
        </EmptyState>
      ) : (
        <Table
          label={t({ en: 'Policies', zh: '策略' })}
          heads={[
            t({ en: 'Policy', zh: '策略' }),
            t({ en: 'Backup', zh: '备份' }),
            t({ en: 'Restore drill', zh: '恢复演练' }),
            t({ en: 'Retention and location', zh: '保留与位置' }),
            ...(mayOperate ? [t({ en: 'Actions', zh: '操作' })] : []),
          ]}
        >
          {policies.map((row) => (
            <tr key={row.id}>
              <SettingsCells row={row} />
              {mayOperate ? (
                <Td>
                  <div className="flex flex-wrap gap-1">
                    <Button
                      small
                      blocked={
                        row.backup?.state === 'running' &&
                        t({ en: 'A backup is running.', zh: '备份正在执行。' })
                      }
                      onClick={() => setOpen({ dialog: 'backup', row })}
                    >
                      {t({ en: 'Back up now…', zh: '立即备份…' })}
                    </Button>
                    {choices ? (
                      <>
                        <Button small onClick={() => setOpen({ dialog: 'edit', row })}>
                          {t({ en: 'Edit…', zh: '编辑…' })}
                        </Button>
                        <Button small kind="danger" onClick={() => setOpen({ dialog: 'delete', row })}>
                          {t({ en: 'Delete…', zh: '删除…' })}
                        </Button>
                      </>
                    ) : null}
                  </div>
                </Td>
              ) : null}
            </tr>
          ))}
        </Table>
      )}
      {open?.dialog === 'edit' && choices ? (
        <PolicyDialog clusterId={clusterId} choices={choices} save={save} row={open.row} onClose={close} />
      ) : null}
      {open?.dialog === 'backup' && open.row ? (
        <BackupDialog
          clusterId={clusterId}
          policyId={open.row.id}
          name={open.row.settings.name}
          onClose={close}
        />
      ) : null}
      <RemoveDialog
        row={open?.dialog === 'delete' ? open.row : undefined}
        remove={({ id }) => orRequest(remove)({ clusterId, policyId: id })}
        title={{
          en: `Delete policy ${open?.row?.settings.name}?`,
          zh: `删除策略 ${open?.row?.settings.name}？`,
        }}
        action={{ en: 'Delete', zh: '删除' }}
        success={{ en: 'Policy deleted', zh: '策略已删除' }}
        onClose={close}
      >
        {t({
          en: 'Deck will stop running this policy’s scheduled backups and test restores. Its existing restore points remain available until you delete them.',
          zh: '该策略的定时备份和演练将停止。已有的恢复点会保留，直到手动删除。',
        })}
      </RemoveDialog>
    </Panel>
  );
}
