/** The part of a JSON Schema that describes types. */
export interface TypeSchema {
  type?: string | string[];
  const?: unknown;
  items?: TypeSchema;
  properties?: Record<string, TypeSchema>;
  additionalProperties?: TypeSchema | boolean;
  anyOf?: TypeSchema[];
  oneOf?: TypeSchema[];
}

const NUMBER = /^\s*-?\d{1,15}(\.\d{1,15})?\s*$/;

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Of several shapes of an object, a constant field such as `kind` selects one. */
const fits = (value: Record<string, unknown>, { properties = {} }: TypeSchema): boolean =>
  Object.entries(properties).every(([name, field]) => !('const' in field) || field.const === value[name]);

function coerceScalar(value: unknown, types: unknown[]): unknown {
  if (types.includes(typeof value) || types.includes(undefined)) return value;
  const numeric = types.includes('integer') || types.includes('number');
  if (typeof value === 'string') {
    if (numeric && NUMBER.test(value)) return Number(value);
    return types.includes('boolean') && /^(true|false)$/i.test(value) ? /^t/i.test(value) : value;
  }
  const isText = typeof value === 'boolean' || (typeof value === 'number' && !numeric);
  return isText && types.includes('string') ? String(value) : value;
}

/**
 * Adds or removes the quotes around numbers and booleans, as the schema needs: templates and YAML converters often get
 * them wrong. Everything else is left for validation to reject.
 */
export function coerce(value: unknown, schema: TypeSchema): unknown {
  const shapes = schema.anyOf ?? schema.oneOf ?? [schema];
  if (Array.isArray(value)) {
    const items = shapes.find((shape) => shape.items)?.items;
    return items ? value.map((item) => coerce(item, items)) : value;
  }
  if (!isObject(value))
    return coerceScalar(
      value,
      shapes.flatMap(({ type }) => type),
    );
  const shape = shapes.find((each) => each.type === 'object' && fits(value, each));
  const { properties = {}, additionalProperties } = shape ?? {};
  return Object.fromEntries(
    Object.entries(value).map(([name, item]) => {
      const field = Object.hasOwn(properties, name) ? properties[name] : additionalProperties;
      return [name, typeof field === 'object' ? coerce(item, field) : item];
    }),
  );
}
