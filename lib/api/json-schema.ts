import { z } from 'zod';
import { components } from './schemas';

export type JsonSchema = z.core.JSONSchema.BaseSchema;
type Direction = 'input' | 'output';

function convert(schema: z.ZodType, io: Direction, defining?: object): JsonSchema {
  const { $schema: _, ...converted } = z.toJSONSchema(schema, {
    io,
    unrepresentable: 'any',
    override({ zodSchema, jsonSchema: json }) {
      const id = zodSchema === defining ? undefined : components.get(zodSchema);
      if (id) {
        for (const key of Object.keys(json)) delete json[key];
        json.$ref = `#/components/schemas/${id}`;
      } else if (json.properties) {
        // Deck rejects unknown fields, but clients must tolerate new ones.
        if (io === 'input') json.additionalProperties ??= false;
        else delete json.additionalProperties;
      }
    },
  });
  return converted;
}

/** Returns the JSON Schema of a request or response. Named schemas become references. */
export const jsonSchema = (schema: z.ZodType, io: Direction): JsonSchema => convert(schema, io);

/** Returns the named schemas by name. */
export function componentSchemas(): Record<string, JsonSchema> {
  return Object.fromEntries(
    [...components].map(([schema, id]) => [id, convert(schema as z.ZodType, 'output', schema)]),
  );
}
