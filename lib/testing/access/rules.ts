import { type AnyRequest, paramsIn } from '@/lib/api/request';
import type { RoleName } from '@/lib/core/access/roles';
import { fieldsOf } from './probe';

/**
 * Who may use something. The role is needed on the `cluster` that the request is about, on `deck` as a whole, or on `any`
 * cluster. With `any`, the response must leave out the clusters that the user cannot see.
 */
export type Rule = 'public' | `${RoleName} on ${'cluster' | 'deck' | 'any'}`;

/** A test cluster with one row of each common kind. */
export interface ClusterFixture {
  name: string;
  clusterId: string;
  runId: string;
  alertId: string;
  hostId: string;
}

/** Returns the rule that a request declares. `fields` are those from which its role's scope can come. */
export function ruleOf(
  request: AnyRequest,
  fields: string[] = request.path
    ? [...paramsIn(request.path), ...paramsIn(request.also?.path)]
    : fieldsOf(request.input),
): Rule {
  const { role, on } = request;
  if (typeof on === 'string') return `${role} on ${on}`;
  return `${role} on ${on || fields.includes('clusterId') || fields.includes('runId') ? 'cluster' : 'deck'}`;
}
