import 'server-only';
import { z } from 'zod';
import {
  deletePattern,
  listPatterns,
  PatternInput,
  savePattern,
} from '@/lib/alerts/observe/logs/log-patterns';
import { listRules, RuleInput, resetRule, saveRule } from '@/lib/alerts/rules/rules';
import { listThresholds, saveThreshold, ThresholdInput } from '@/lib/alerts/rules/thresholds';
import { can, notVisible } from '@/lib/core/access';
import type { Actor } from '@/lib/platform/audit/write';
import { changesOf } from '../changes';
import { forward } from '../forward';
import { byId, requireClusterIds } from '../lookups';
import { Paging, pageList, pageOf } from '../paging';
import { type ApiRoute, command, route } from '../route';
import { named, Text } from '../schemas';

const Settings = RuleInput.omit({ kind: true }).extend({
  forS: RuleInput.shape.forS.describe('Seconds for which the problem must last before the alert is raised.'),
  clearS: RuleInput.shape.clearS.describe('Seconds for which it must be gone before the alert clears.'),
});
const Rule = named(
  'AlertRule',
  Settings.extend({
    kind: z.string(),
    isStandard: z.boolean().describe('True if the rule has its default settings.'),
  }),
);

const { shape } = PatternInput;
const NewPattern = PatternInput.omit({ id: true }).extend({
  isRegex: shape.isRegex.default(false),
  enabled: shape.enabled.default(true),
  clusterId: shape.clusterId.default(null).describe('Null means all clusters.'),
  nodes: shape.nodes.default([]).describe('Node aliases. An empty list means all nodes.'),
});
const Pattern = named('LogPattern', PatternInput.extend({ id: z.string(), name: Text }));

async function ruleOf({ kind }: { kind: string }) {
  const rule = (await listRules()).find((each) => each.kind === kind);
  if (!rule) throw notVisible();
  return rule;
}

async function storePattern(pattern: PatternInput, actor: Actor): Promise<z.input<typeof Pattern>> {
  if (pattern.clusterId !== null) await requireClusterIds(['clusterId'], [pattern.clusterId]);
  const earlier = new Set((await listPatterns()).map(({ id }) => id));
  await savePattern(pattern, actor);
  const all = await listPatterns();
  const added = all.find(
    ({ id, name, text }) => !earlier.has(id) && name.en === pattern.name && text === pattern.text,
  );
  return byId(all, pattern.id ?? added?.id ?? '');
}

const list = { method: 'GET', tag: 'Alerts', role: 'viewer', on: 'any', query: Paging } as const;
const write = { method: 'POST', tag: 'Alerts', role: 'administrator', exempt: 'deck-only' } as const;

export const alertRuleRoutes: ApiRoute[] = [
  route({
    ...list,
    id: 'listAlertRules',
    path: '/alert-rules',
    summary: 'List alert rules',
    response: pageOf(Rule),
    handle: async ({ query }) => pageList(await listRules(), query, ({ kind }) => kind),
  }),
  route({
    ...write,
    id: 'updateAlertRule',
    path: '/alert-rules/{kind}',
    summary: 'Change an alert rule',
    actions: ['saveRuleAction'],
    body: changesOf(Settings),
    response: Rule,
    async handle({ params, body, actor }) {
      await saveRule(RuleInput.parse({ ...(await ruleOf(params)), ...body }), actor);
      return ruleOf(params);
    },
  }),
  route({
    ...write,
    id: 'resetAlertRule',
    path: '/alert-rules/{kind}/reset',
    summary: 'Reset an alert rule to its defaults',
    actions: ['resetRuleAction'],
    response: Rule,
    async handle({ params, actor }) {
      await resetRule((await ruleOf(params)).kind, actor);
      return ruleOf(params);
    },
  }),
  route({
    ...list,
    id: 'listAlertThresholds',
    path: '/alert-thresholds',
    summary: 'List the limits that clusters have in place of a rule’s limit',
    response: pageOf(
      z.object({
        cluster: z.object({ id: z.string(), name: z.string() }),
        kind: z.string(),
        threshold: z.number(),
      }),
    ),
    handle: async ({ query, actor }) =>
      pageList(await listThresholds(actor.access), query, ({ cluster, kind }) => `${cluster.name} ${kind}`),
  }),
  forward({
    ...write,
    id: 'setAlertThreshold',
    path: '/clusters/{clusterId}/alert-thresholds/{kind}',
    summary: 'Set a cluster’s own limit for a rule, or remove it with null',
    on: 'deck',
    actions: ['saveThresholdAction'],
    input: ThresholdInput,
    run: saveThreshold,
  }),
  route({
    ...list,
    id: 'listLogPatterns',
    path: '/log-patterns',
    summary: 'List the log patterns that raise alerts',
    response: pageOf(Pattern),
    async handle({ query, actor }) {
      const visible = (await listPatterns()).filter(
        ({ clusterId }) => !clusterId || can(actor.access, 'viewer', clusterId),
      );
      return pageList(visible, query, ({ name, id }) => `${name.en} ${id}`);
    },
  }),
  route({
    ...write,
    id: 'createLogPattern',
    path: '/log-patterns',
    summary: 'Create a log pattern',
    actions: ['savePatternAction'],
    body: NewPattern,
    response: Pattern,
    handle: ({ body, actor }) => storePattern(body, actor),
  }),
  route({
    ...write,
    id: 'updateLogPattern',
    path: '/log-patterns/{patternId}',
    summary: 'Change a log pattern',
    actions: ['savePatternAction'],
    body: changesOf(NewPattern),
    response: Pattern,
    async handle({ params, body, actor }) {
      const before = byId(await listPatterns(), params.patternId);
      return storePattern(PatternInput.parse({ ...before, name: before.name.en, ...body }), actor);
    },
  }),
  command({
    ...write,
    id: 'deleteLogPattern',
    path: '/log-patterns/{patternId}/delete',
    summary: 'Delete a log pattern',
    actions: ['deletePatternAction'],
    handle: ({ params, actor }) => deletePattern(params.patternId, actor),
  }),
];
