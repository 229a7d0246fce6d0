import 'server-only';
import { z } from 'zod';
import { Basis, Consent, StartOptions } from '@/lib/change-control/schemas';
import { type ControlledReview, reviewOperation, startOperation } from '@/lib/change-control/start';
import { forbids } from '@/lib/core/finding';
import type { SetupInput } from '@/lib/operations/nodes/schemas';
import { dryRun, type Operation } from '@/lib/operations/operation';
import { requireReach } from '@/lib/operations/review/reach';
import { type Kind, operations } from '@/lib/registry/kinds';
import { withKeys } from '../finding-keys';
import { jsonSchema } from '../json-schema';
import { completedSetup, openUpgradeId, resolvedInput } from '../names/operation-input';
import { Paging, pageList, pageOf } from '../paging';
import { parseStrictly } from '../parse';
import { type ApiRoute, type Call, route } from '../route';
import { DiffLine, Finding, named, PlanSummary, Problem, Stage, Started, Text } from '../schemas';

const all: Record<Kind, Operation<{ clusterId: string }, unknown, unknown>> = operations;
const kinds = Object.keys(all) as Kind[];

type InputCall = Call<{ clusterId: string }, unknown, { input: object }>;

export const Review = named(
  'Review',
  z.object({
    title: Text,
    summary: PlanSummary.optional(),
    blocked: z
      .boolean()
      .describe(
        'True if a check found a problem that blocks the operation. You cannot override such a problem by confirming it.',
      ),
    findings: z.array(
      Finding.extend({
        fix: z.string().optional().describe('For a joining host: pass it to `fixDraftHost`.'),
        key: z
          .string()
          .describe(
            'Identifies this check result. To accept the result and proceed, add the key to the `consent.accepted` list when you start the operation. It is refused once what it covers has changed.',
          ),
        flag: z
          .string()
          .optional()
          .describe('The value for `--accept`: the `key`, or the code alone if nothing depends on the data.'),
        fingerprint: z
          .string()
          .optional()
          .describe(
            'If data is deleted: the digest in the `key`. Send that key even if the result is routine.',
          ),
      }),
    ),
    word: z
      .string()
      .optional()
      .describe(
        'A confirmation word. If this field is present, send its value as `consent.word` when you start the operation.',
      ),
    basis: z
      .string()
      .optional()
      .describe(
        'Send it as `basis` when you start the operation, to be refused if this review is out of date.',
      ),
    needsApproval: z.boolean().describe('True if a second user must approve the run before it starts.'),
    stages: z
      .array(Stage)
      .describe('The stages of the operation’s plan. The list is empty if the operation cannot be planned.'),
    details: z
      .unknown()
      .optional()
      .describe(
        'Extra details that the web console shows for this operation. The structure of this field may change.',
      ),
  }),
);
export type Review = z.infer<typeof Review>;

export const reviewBody = (review: ControlledReview): Review => ({
  ...review,
  blocked: review.findings.some(forbids),
  findings: review.findings.map(withKeys),
  needsApproval: review.control.approval,
  details: review.shown,
});

export const DryRun = named(
  'DryRun',
  z.object({
    steps: z.array(
      z.object({
        key: z.string(),
        stageKey: z.string(),
        title: Text,
        host: z.string().optional(),
        state: z.enum(['done', 'needed', 'refused', 'unknown']),
        why: Problem.optional(),
        checks: z
          .array(Text)
          .describe(
            'The safety checks before this step. Those that recur in a stage are written out only for its first step.',
          ),
        commands: z.array(z.string()),
        files: z.array(
          z.object({
            path: z.string(),
            state: z.enum(['new', 'same', 'changed', 'unknown']),
            lines: z.array(DiffLine),
          }),
        ),
      }),
    ),
    finalChecks: z.array(Text).describe('The safety checks after the last step.'),
  }),
);
export type DryRun = z.infer<typeof DryRun>;

const OperationInfo = z.object({
  name: z.string(),
  summary: z.string(),
  input: z.record(z.string(), z.unknown()).describe('The JSON Schema of the operation’s input.'),
  notes: z.string().optional().describe('What the fields mean.'),
  example: z.record(z.string(), z.unknown()).describe('A valid input.'),
});
export type OperationInfo = z.infer<typeof OperationInfo>;

/** The path names the cluster, and the role is checked on that one. So the input must not name another. */
export function inputOf(kind: Kind): z.ZodType<object> {
  const { input } = all[kind];
  if (!(input instanceof z.ZodObject)) return z.record(z.string(), z.unknown());
  const { clusterId: _, ...shape } = input.shape;
  if (shape.upgradeId) shape.upgradeId = shape.upgradeId.optional();
  const rest = z.object(shape);
  return rest.safeParse({}).success ? rest.prefault({}) : rest;
}

/** Returns the operation's whole input. Throws if it reaches a cluster, host or path that the token cannot operate. */
async function checkedInput(kind: Kind, { params, body, actor }: InputCall): Promise<{ clusterId: string }> {
  const { clusterId } = params;
  const scope = { access: actor.access, clusterId };
  const schema = all[kind].input;
  const given = await resolvedInput(body.input, scope);
  const lacksUpgrade =
    schema instanceof z.ZodObject && 'upgradeId' in schema.shape && !('upgradeId' in given);
  const open = lacksUpgrade && { upgradeId: await openUpgradeId(scope) };
  const parsed = parseStrictly(schema, { ...given, ...open, clusterId });
  const input = kind === 'setup' ? await completedSetup(parsed as SetupInput) : parsed;
  await requireReach(actor.access, input, all[kind]);
  return input;
}

const summaryOf = (kind: Kind): string => all[kind].help.summary.en;

function routesOf(kind: Kind): ApiRoute[] {
  const name = kind.replace(/(?:^|-)(\w)/g, (_, letter: string) => letter.toUpperCase());
  const common = { method: 'POST', tag: 'Operations', role: 'operator', exempt: 'reads' } as const;
  const described = (text: string) => [text, all[kind].help.notes].filter(Boolean).join('\n\n');
  const Asked = z.object({ input: inputOf(kind) });
  return [
    route({
      ...common,
      id: `review${name}`,
      actions: ['reviewOperationAction'],
      path: `/clusters/{clusterId}/operations/${kind as 'NAME'}/review`,
      summary: `${summaryOf(kind)}: review`,
      description: described(
        'Checks the cluster, then returns the operation’s plan and any problems found. This call changes nothing.',
      ),
      body: Asked.extend({ startAt: StartOptions.shape.startAt }),
      response: Review,
      async handle(call) {
        const input = await checkedInput(kind, call);
        return reviewBody(await reviewOperation({ kind, input, startAt: call.body.startAt }, call.actor));
      },
    }),
    route({
      ...common,
      id: `dryRun${name}`,
      actions: ['dryRunOperationAction'],
      path: `/clusters/{clusterId}/operations/${kind as 'NAME'}/dry-run`,
      summary: `${summaryOf(kind)}: dry run`,
      description: described(
        'Returns the safety checks, commands and file changes of each step. This call changes nothing.',
      ),
      body: Asked,
      response: DryRun,
      handle: async (call) => (await dryRun(all[kind], await checkedInput(kind, call))).dryRun,
    }),
    route({
      ...common,
      id: `start${name}`,
      actions: ['beginOperationAction'],
      path: `/clusters/{clusterId}/operations/${kind as 'NAME'}/start`,
      summary: `${summaryOf(kind)}: start`,
      description: described(
        'Checks the cluster again, as the `review` call does, then starts the operation. Some check results have an `accept` field. Confirm those results in `consent`: the `routine` ones together, and each hazard by its key.',
      ),
      exempt: 'request',
      starts: true,
      body: Asked.extend({ consent: Consent.default({ accepted: [] }), basis: Basis, ...StartOptions.shape }),
      response: Started,
      handle(call) {
        // The confirmations are not part of the request's identity: a client that reviews again gets other findings.
        const { consent, basis, ...request } = call.body;
        return call.once(request, async (also) =>
          startOperation(
            { ...request, kind, consent, basis, input: await checkedInput(kind, call) },
            call.actor,
            also,
          ),
        );
      },
    }),
  ];
}

export const operationRoutes: ApiRoute[] = [
  route({
    id: 'listOperations',
    method: 'GET',
    path: '/operations',
    tag: 'Operations',
    summary: 'List the operations and their inputs',
    role: 'viewer',
    on: 'any',
    query: Paging,
    response: pageOf(OperationInfo),
    handle({ query }) {
      const { items, next } = pageList(kinds, query, (kind) => kind);
      const info = (name: Kind) => ({
        name,
        summary: summaryOf(name),
        input: jsonSchema(inputOf(name), 'input'),
        notes: all[name].help.notes,
        example: all[name].example,
      });
      return { items: items.map(info), next };
    },
  }),
  ...kinds.flatMap(routesOf),
];
