import { z } from 'zod';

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

const fieldsOf = ({ properties = {}, anyOf = [], oneOf = [], allOf = [] }: JsonSchema): string[] => [
  ...Object.keys(properties),
  ...[...anyOf, ...oneOf, ...allOf].flatMap(fieldsOf),
];

type Define = (
  needed: never,
  schema: z.ZodType,
  handler: never,
  options: never,
) => (...args: unknown[]) => unknown;

/**
 * Wraps `defineAction` or `defineRoute`. The probe has the real role, scope and input fields, but accepts any values.
 * Its handler only reports the role that the real one would act with, and its exemption.
 */
export function withProbe(define: Define): Define {
  return (needed, schema, handler, options) => {
    const fields = fieldsOf(z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' }) as JsonSchema);
    const lenient = z.object(Object.fromEntries(fields.map((field) => [field, z.any().optional()])));
    const report = async (_input: unknown, { actor }: { actor: { role: string } }) => ({
      actsAs: actor.role,
      exempt: (options as { exempt?: string } | undefined)?.exempt,
    });
    const real = define(needed, schema, handler, options);
    const probe = define(needed, lenient, report as never, options);
    return (...args) => (probing.on ? probe : real)(...args);
  };
}
