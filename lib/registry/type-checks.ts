// Nothing imports this file. The type check fails if one of these mistakes starts to compile.
import { holdServices } from '@/lib/cluster/rollout/hold';
import type { Operation } from '@/lib/operations/definition';
import { rescan } from '@/lib/operations/rescan/operation';
import type { Action } from '@/lib/runs/action';
import { clusterStage, clusterStep, MINUTE, stepOn } from '@/lib/runs/steps';

const host = { hostId: 'h1', address: '10.0.0.1' };
const title = { en: 'Example', zh: '示例' };

stepOn(host, holdServices, title, { dir: '/opt' }, MINUTE);
// @ts-expect-error An argument is missing.
stepOn(host, holdServices, title, {}, MINUTE);
// @ts-expect-error An argument has the wrong type.
clusterStep(holdServices, title, { dir: 1 }, MINUTE);
// @ts-expect-error The action has no such argument.
clusterStage(holdServices, title, { dir: '/opt', force: true }, MINUTE);
// @ts-expect-error A name is not an action.
clusterStep('hold-services', title, { dir: '/opt' }, MINUTE);

const { impact: _, ...withoutImpact } = holdServices;
// @ts-expect-error An action must declare its impact.
withoutImpact satisfies Action<{ dir: string }>;

const { clientEffect: _effect, ...withoutClientEffect } = rescan;
// @ts-expect-error An operation must declare its effect on clients.
withoutClientEffect satisfies Operation<{ clusterId: string }, unknown, unknown>;
// @ts-expect-error The input has no such field.
({ host: 'P1' }) satisfies typeof rescan.example;
