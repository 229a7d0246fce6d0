import { z } from 'zod';
import type { AnyRequest, Caller } from '@/lib/api/request';

/** While `on`, handlers are replaced, so that every action can be called without valid input and without effect. */
export const probing = { on: false };

type Authenticate = (secret: string, address?: string) => Promise<object>;

/** Looks up an API or session token only once: probes send each thousands of times, and change no user. */
export function oncePerToken(authenticate: Authenticate): Authenticate {
  const actors = new Map<string, object>();
  return async (secret, address) => {
    if (!probing.on) return authenticate(secret, address);
    const actor = actors.get(secret) ?? (await authenticate(secret, address));
    actors.set(secret, actor);
    return actor;
  };
}

interface JsonSchema {
  properties?: object;
  anyOf?: JsonSchema[];
  oneOf?: JsonSchema[];
  allOf?: JsonSchema[];
}

const fieldsIn = ({ properties = {}, anyOf = [], oneOf = [], allOf = [] }: JsonSchema): string[] => [
  ...Object.keys(properties),
  ...[...anyOf, ...oneOf, ...allOf].flatMap(fieldsIn),
];

/** Returns the names of an input's fields. */
export const fieldsOf = (input: z.ZodType | undefined): string[] =>
  input ? fieldsIn(z.toJSONSchema(input, { io: 'input', unrepresentable: 'any' }) as JsonSchema) : [];

/**
 * Returns a function that makes a call with the request's handler replaced while probing is on. The probe has the real
 * role, scope and input fields, but accepts any values. It only reports the role that the handler would act with.
 */
export function probed(request: AnyRequest): <T>(call: () => Promise<T>) => Promise<T> {
  const { input, output, replaces, forApi, run } = request;
  const probe = {
    input: z.object(Object.fromEntries(fieldsOf(input).map((field) => [field, z.any().optional()]))),
    output: z.any(),
    replaces: undefined,
    forApi: undefined,
    run: (_: unknown, actor: Caller) => ({ actsAs: actor.role }),
  };
  return (call) => {
    if (probing.on) Object.assign(request, probe);
    return call().finally(() => Object.assign(request, { input, output, replaces, forApi, run }));
  };
}
