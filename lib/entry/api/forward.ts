import 'server-only';
import { z } from 'zod';
import { existingCluster } from './existing-cluster';
import { type ApiRoute, type Call, command } from './route';

/** Declares a POST route with the input and function of a server action. The path gives some fields, the body the rest. */
export function forward<S extends z.ZodObject>({
  input,
  run,
  ...spec
}: Omit<ApiRoute, 'method' | 'query' | 'body' | 'response' | 'handle'> & {
  input: S;
  run(input: z.output<S>, actor: Call['actor']): unknown;
}): ApiRoute {
  const rest = Object.entries(input.shape).filter(([name]) => !spec.path.includes(`{${name}}`));
  return command({
    ...spec,
    ...(rest.length > 0 && { body: z.object(Object.fromEntries(rest)) }),
    async handle(call) {
      const params = call.params as Record<string, string>;
      if (params.clusterId) await existingCluster({ clusterId: params.clusterId });
      await run(input.parse({ ...call.body, ...params }), call.actor);
    },
  });
}
