import 'server-only';
import { z } from 'zod';
import {
  deletePattern,
  type LogPattern,
  listPatterns,
  PatternInput,
  patternById,
  savePattern,
} from '@/lib/alerts/observe/logs/log-patterns';
import { savedPattern } from '@/lib/alerts/observe/logs/saved';
import { listRules, RuleInput, type RuleRow, resetRule, ruleOf, saveRule } from '@/lib/alerts/rules/rules';
import { savedRule, savedThreshold } from '@/lib/alerts/rules/saved';
import { listThresholds, saveThreshold, ThresholdInput } from '@/lib/alerts/rules/thresholds';
import { can } from '@/lib/core/access/access';
import { versionOf } from '@/lib/core/changes/versions';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { changesOf } from '../changes';
import { requireClusterIds } from '../lookups';
import { Paging, pageList, pageOf } from '../paging';
import { request } from '../request';
import { named, Text, Version } from '../schemas';

const Settings = RuleInput.omit({ kind: true }).extend({
  forS: RuleInput.shape.forS.describe('Seconds for which the problem must last before the alert is raised.'),
  clearS: RuleInput.shape.clearS.describe('Seconds for which it must be gone before the alert clears.'),
});
const Rule = named(
  'AlertRule',
  Settings.extend({
    kind: z.string(),
    isStandard: z.boolean().describe('True if the rule has its default settings.'),
    version: Version,
  }),
);

const { shape } = PatternInput;
const NewPattern = PatternInput.omit({ id: true }).extend({
  isRegex: shape.isRegex.default(false),
  enabled: shape.enabled.default(true),
  clusterId: shape.clusterId.default(null).describe('Null means all clusters.'),
  nodes: shape.nodes.default([]).describe('Node aliases. An empty list means all nodes.'),
});
const Pattern = named('LogPattern', PatternInput.extend({ id: z.string(), name: Text, version: Version }));

const ruleView = (rule: RuleRow): z.input<typeof Rule> => ({ ...rule, version: versionOf(savedRule(rule)) });

const patternView = (pattern: LogPattern): z.input<typeof Pattern> => ({
  ...pattern,
  version: versionOf(savedPattern(pattern)),
});

async function storePattern(pattern: PatternInput, actor: Actor): Promise<z.input<typeof Pattern>> {
  if (pattern.clusterId !== null) await requireClusterIds(['clusterId'], [pattern.clusterId]);
  return patternView(await savePattern(pattern, actor));
}

const list = { method: 'GET', tag: 'Alerts', role: 'viewer', on: 'any', input: Paging } as const;
const write = {
  method: 'POST',
  tag: 'Alerts',
  role: 'administrator',
  exempt: 'deck-only',
} as const;

export const alertRules = {
  listAlertRules: request({
    ...list,
    path: '/alert-rules',
    summary: 'List alert rules',
    output: pageOf(Rule),
    run: async (paging) => pageList((await listRules()).map(ruleView), paging, ({ kind }) => kind),
  }),
  updateAlertRule: request({
    ...write,
    path: '/alert-rules/{kind}',
    summary: 'Change an alert rule',
    audit: 'alert-rule.update',
    input: changesOf(Settings),
    output: Rule,
    replaces: async ({ kind }) => savedRule(await ruleOf(kind)),
    async run(changes, actor) {
      await saveRule(RuleInput.parse({ ...(await ruleOf(changes.kind)), ...changes }), actor);
      return ruleView(await ruleOf(changes.kind));
    },
  }),
  resetAlertRule: request({
    ...write,
    path: '/alert-rules/{kind}/reset',
    summary: 'Reset an alert rule to its defaults',
    audit: 'alert-rule.reset',
    output: Rule,
    async run({ kind }, actor) {
      await resetRule((await ruleOf(kind)).kind, actor);
      return ruleView(await ruleOf(kind));
    },
  }),
  listAlertThresholds: request({
    ...list,
    path: '/alert-thresholds',
    summary: 'List the limits that clusters have in place of a rule’s limit',
    output: pageOf(
      z.object({
        cluster: z.object({ id: z.string(), name: z.string() }),
        kind: z.string(),
        threshold: z.number(),
        version: Version,
      }),
    ),
    async run(paging, { access }) {
      const rows = await listThresholds(access);
      const views = rows.map((row) => ({ ...row, version: versionOf(savedThreshold(row)) }));
      return pageList(views, paging, ({ cluster, kind }) => `${cluster.name} ${kind}`);
    },
  }),
  setAlertThreshold: request({
    ...write,
    path: '/clusters/{clusterId}/alert-thresholds/{kind}',
    summary: 'Set a cluster’s own limit for a rule, or remove it with null',
    on: 'deck',
    audit: 'alert-rule.cluster-limit',
    input: ThresholdInput,
    replaces: async ({ clusterId, kind }) =>
      savedThreshold(await db().clusterThreshold.findFirst({ where: { clusterId, kind } })),
    run: saveThreshold,
  }),
  listLogPatterns: request({
    ...list,
    path: '/log-patterns',
    summary: 'List the log patterns that raise alerts',
    output: pageOf(Pattern),
    async run(paging, actor) {
      const visible = (await listPatterns()).filter(
        ({ clusterId }) => !clusterId || can(actor.access, 'viewer', clusterId),
      );
      return pageList(visible.map(patternView), paging, ({ name, id }) => `${name.en} ${id}`);
    },
  }),
  createLogPattern: request({
    ...write,
    path: '/log-patterns',
    summary: 'Create a log pattern',
    audit: 'log-pattern.create',
    input: NewPattern,
    output: Pattern,
    run: storePattern,
  }),
  updateLogPattern: request({
    ...write,
    path: '/log-patterns/{patternId}',
    summary: 'Change a log pattern',
    audit: 'log-pattern.update',
    input: changesOf(NewPattern),
    output: Pattern,
    replaces: async ({ patternId }) => savedPattern(await patternById(patternId)),
    async run({ patternId, ...changes }, actor) {
      const before = await patternById(patternId);
      return storePattern(PatternInput.parse({ ...before, name: before.name.en, ...changes }), actor);
    },
  }),
  deleteLogPattern: request({
    ...write,
    path: '/log-patterns/{patternId}/delete',
    summary: 'Delete a log pattern',
    audit: 'log-pattern.delete',
    run: ({ patternId }, actor) => deletePattern(patternId, actor),
  }),
};
