import type { ReactNode } from 'react';
import { ChannelForm } from '@/components/alerts/channel-form';
import { LogPatternForm } from '@/components/alerts/log-pattern-form';
import { RuleForm } from '@/components/alerts/rule-form';
import { RuleTextsProvider } from '@/components/alerts/rule-texts';
import { SilenceForm } from '@/components/alerts/silence-form';
import { ThresholdForm } from '@/components/alerts/threshold-form';
import { RequestDecision } from '@/components/change-control/request-decision';
import { RulesForm } from '@/components/change-control/rules-form';
import { UnlockPanel } from '@/components/change-control/unlock-panel';
import { AcceptDialog } from '@/components/health/accept-dialog';
import { ScheduleForm } from '@/components/health/reports/schedule-form';
import { BundleForm } from '@/components/health/support/bundle-form';
import { AuditFilterForm } from '@/components/platform/audit/filter-form';
import { standardRule } from '@/lib/alerts/checks/list';
import { ruleTexts } from '@/lib/alerts/checks/present';
import type { ReportsView } from '@/lib/health/reports/queries';
import type { HealthEntry } from '@/lib/health/types';
import type { FormCase } from '../case';

const done = (): void => {};
const withRules = (form: ReactNode): ReactNode => (
  <RuleTextsProvider value={ruleTexts}>{form}</RuleTextsProvider>
);
const clusters = [{ id: 'c1', name: 'lab', nodes: ['datanode1'] }];
const rule = standardRule('stream-queue-full');
const title = { en: 'No backups', zh: '没有备份' };
const entry = { key: 'BACKUP', level: 'warning', subjects: [], title } as unknown as HealthEntry;
const reports = { clusterId: 'c1', channels: [], saved: null } as unknown as ReportsView;
const noRules = {
  approval: false,
  lockDirect: false,
  timeZone: 'UTC',
  windows: [],
  exceptions: [],
  saved: true,
};
const control = { approval: false, freezes: [], estimateMs: 0, mayOverride: false, overrideWaits: false };

const channel = {
  file: 'alerts/channel-form.tsx',
  form: withRules(<ChannelForm clusters={clusters} done={done} />),
};
const ruleForm = { file: 'alerts/rule-form.tsx', form: withRules(<RuleForm rule={rule} done={done} />) };
const rules = { file: 'change-control/rules-form.tsx', form: <RulesForm clusterId="c1" initial={noRules} /> };
const bundle = {
  file: 'health/support/bundle-form.tsx',
  form: <BundleForm clusterId="c1" aliases={['a', 'b']} node={undefined} state={undefined} />,
};

export const cases: FormCase[] = [
  { ...channel, fill: { 'Repeat every (min)': '3o' }, at: 'Repeat every (min)', message: /number/ },
  { ...channel, fill: { Type: 'email', To: 'ops@bank.example, dba' }, at: 'To', message: /email address/ },
  { ...ruleForm, fill: { 'Raise after (s)': '' }, at: 'Raise after (s)', message: /number/ },
  { ...ruleForm, fill: { 'Limit (%)': '250' }, at: 'Limit (%)', message: /to 100/ },
  {
    file: 'alerts/threshold-form.tsx',
    form: withRules(<ThresholdForm rule={rule} thresholds={[]} clusters={clusters} done={done} />),
    fill: { 'Limit (%)': '8o' },
    at: 'Limit (%)',
    message: /number/,
  },
  {
    file: 'alerts/log-pattern-form.tsx',
    form: <LogPatternForm clusters={clusters} done={done} />,
    fill: { Name: 'Long', 'Text to match': 'x'.repeat(201) },
    at: 'Text to match',
    message: /at most 200/,
  },
  {
    file: 'alerts/silence-form.tsx',
    form: withRules(<SilenceForm clusters={clusters} maySilenceAll done={done} />),
    fill: { Reason: 'x'.repeat(501) },
    at: 'Reason',
    message: /at most 500/,
  },
  {
    ...rules,
    open: ['Add a weekly window'],
    fill: { From: 'nine', Mon: false, Tue: false, Wed: false, Thu: false, Fri: false },
    at: 'Days',
    message: /at least/,
  },
  {
    ...rules,
    open: ['Add an exception'],
    fill: { 'First day': '2030-01-02', 'Last day': '2030-01-01' },
    at: 'Last day',
    message: /before the first day/,
  },
  {
    file: 'change-control/unlock-panel.tsx',
    form: <UnlockPanel clusterId="c1" unlockedUntil={null} mayUnlock />,
    at: 'Reason to unlock',
    message: /Enter/,
  },
  {
    file: 'change-control/request-decision.tsx',
    form: (
      <RequestDecision
        which={{ clusterId: 'c1', requestId: 'r1' }}
        startAt={null}
        isApprover
        control={control}
        isSetting={false}
      />
    ),
    answers: { getRequest: { now: { changed: [] } } },
    open: ['Choose a time…'],
    fill: { 'Start time (UTC)': 'soon' },
    at: 'Start time (UTC)',
    message: /Enter a date/,
  },
  {
    file: 'health/accept-dialog.tsx',
    form: <AcceptDialog clusterId="c1" entry={entry} onClose={done} />,
    fill: { Reason: 'Known', 'End date': 'soon' },
    at: 'End date',
    message: /Enter a date/,
  },
  {
    file: 'health/reports/schedule-form.tsx',
    form: <ScheduleForm view={reports} done={done} />,
    fill: { 'Time zone': 'Mars/Olympus' },
    at: 'Time zone',
    message: /zone/,
  },
  { ...bundle, fill: { All: false }, at: 'Nodes', message: /at least/ },
  { ...bundle, fill: { 'Time range': '0', 'To (UTC)': 'now' }, at: 'To (UTC)', message: /Enter a date/ },
  {
    file: 'platform/audit/filter-form.tsx',
    form: <AuditFilterForm filter={{}} housekeeping={undefined} actions={[]} />,
    fill: { Time: 'own', From: 'May' },
    at: 'From',
    message: /Enter a date/,
  },
];
