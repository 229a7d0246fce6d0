// Settings that decide whether people hear of a problem. Whatever alerts sooner or louder is stricter.
import { type AlertKind, checks } from '@/lib/alerts/checks/list';
import type { Text } from '@/lib/core/text';
import {
  common,
  earlier,
  firstOf,
  higher,
  lessSevere,
  lower,
  moreSevere,
  neither,
  plain,
  protective,
  secret,
  staysOn,
  titled,
} from './choices';
import type { Chooser, Column, Table, Values } from './types';

const state: Text = { en: 'State', zh: '状态' };
const severity: Text = { en: 'Severity', zh: '级别' };
const endsAt = protective({ en: 'End', zh: '结束时间' }, earlier);

/** The limit of another version's rule needs confirmation. */
const threshold = protective({ en: 'Limit', zh: '阈值' }, (backup, later, pair) =>
  ({ higher, lower, neither })[checks[pair.backup.kind as AlertKind]?.limit?.stricter ?? 'neither'](
    backup,
    later,
    pair,
  ),
);

/** Undefined for a rule of another version. */
function standardRow({ kind }: Values): Values | undefined {
  const standard = checks[kind as AlertKind]?.standard;
  return standard && { ...standard, enabled: Number(standard.enabled) };
}

function ruleTitle({ kind }: Values): Text {
  const name = checks[kind as AlertKind]?.name;
  return { en: `Alert rule “${name?.en ?? kind}”`, zh: `告警规则“${name?.zh ?? kind}”` };
}

export const alertRule: Table<Column<'AlertRule'>> = {
  title: ruleTitle,
  path: '/alerts/rules',
  key: ['kind'],
  absent: standardRow,
  fields: {
    ...plain('kind', 'updatedAt', 'updatedBy'),
    enabled: staysOn(state),
    severity: protective(severity, moreSevere),
    threshold,
    forS: protective({ en: 'Seconds until it is raised', zh: '触发前持续秒数' }, lower),
    clearS: protective({ en: 'Seconds until it clears', zh: '解除前持续秒数' }, higher),
  },
};

export const clusterThreshold: Table<Column<'ClusterThreshold'>> = {
  title: ruleTitle,
  path: '/alerts/rules',
  key: ['clusterId', 'kind'],
  absent: (row, { AlertRule }) => AlertRule?.find(({ kind }) => kind === row.kind) ?? standardRow(row),
  fields: { ...plain('clusterId', 'kind'), threshold },
};

export const logPattern: Table<Column<'LogPattern'>> = {
  title: titled({ en: 'Log pattern', zh: '日志匹配规则' }),
  path: '/alerts/rules',
  added: 'keep',
  isBuiltIn: ({ name, updatedBy }) => !name && !updatedBy,
  fields: {
    ...plain('id', 'name', 'updatedBy'),
    enabled: staysOn(state),
    severity: protective(severity, moreSevere),
    text: protective({ en: 'Text', zh: '匹配文本' }, neither),
    isRegex: protective({ en: 'Regular expression', zh: '正则表达式' }, neither, { form: 'switch' }),
    clusterId: protective({ en: 'Limit to a cluster', zh: '限定集群' }, firstOf(null)),
    nodes: protective({ en: 'Limit to nodes', zh: '限定节点' }, firstOf('')),
  },
};

/** A channel warns people, but also tells them about the clusters. It may have been turned off for that reason. */
/** The signing secret is stored with the URL, which may have changed too, so this is confirmed either way. */
const staysSigned: Chooser<{ signed?: boolean }> = (backup, later) =>
  neither(later.signed && !backup.signed ? later : backup);

export const alertChannel: Table<Column<'AlertChannel'>> = {
  title: titled({ en: 'Alert channel', zh: '告警渠道' }),
  path: '/alerts/channels',
  added: 'keep-and-confirm',
  removed: 'confirm',
  fields: {
    ...plain('id', 'name', 'language', 'createdAt', 'updatedAt'),
    enabled: protective(state, (backup, later) => (later ? { value: later } : neither(backup)), {
      form: 'switch',
      brings: ['kind', 'config', 'routing', 'secretSealed'],
    }),
    severity: protective({ en: 'Lowest severity', zh: '最低级别' }, lessSevere),
    kind: protective({ en: 'Type', zh: '类型' }, neither),
    config: protective({ en: 'Destination', zh: '发送目标' }, staysSigned, {
      form: 'json',
      brings: ['kind', 'secretSealed'],
    }),
    routing: protective({ en: 'Filters, repeats or mentions', zh: '筛选、重复提醒或提及对象' }, neither, {
      form: 'private-json',
    }),
    secretSealed: secret({ en: 'URL, password or signing secret', zh: 'URL、密码或签名密钥' }),
  },
};

export const alertSilence: Table<Column<'AlertSilence'>> = {
  title: ({ reason }) => ({ en: `Alert silence “${reason}”`, zh: `告警静默“${reason}”` }),
  path: '/alerts/silences',
  removed: 'delete',
  // Only its end can be changed.
  fields: { ...plain('id', 'clusterId', 'rule', 'subject', 'reason', 'createdBy', 'createdAt'), endsAt },
};

export const acceptedRisk: Table<Column<'AcceptedRisk'>> = {
  title: titled({ en: 'Accepted risk', zh: '已接受的风险' }, 'key'),
  path: 'health',
  key: ['clusterId', 'key'],
  removed: 'delete',
  fields: {
    ...plain('clusterId', 'key', 'reason', 'createdBy', 'createdAt'),
    severity: protective(severity, lessSevere),
    subjects: protective({ en: 'Subjects', zh: '对象' }, common, { form: 'json' }),
    endsAt,
  },
};

export const reportSchedule: Table<Column<'ReportSchedule'>> = {
  title: () => ({ en: 'Scheduled health reports', zh: '定时健康报告' }),
  path: 'health/reports',
  key: ['clusterId'],
  added: 'keep',
  fields: {
    ...plain('clusterId', 'dueAt'),
    settings: protective({ en: 'Settings', zh: '设置' }, neither, { form: 'json' }),
  },
};
