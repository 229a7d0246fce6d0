import { z } from 'zod';

type Given<S extends z.ZodObject> = Partial<z.output<S>>;

/** Returns the body of an update. Defaults are removed, because a field that is left out must keep its value. */
export function changesOf<S extends z.ZodObject>(schema: S): z.ZodType<Given<S>, Partial<z.input<S>>> {
  const fields = Object.entries<z.ZodType>(schema.shape).map(([name, field]) => {
    const bare = z.optional(field instanceof z.ZodDefault ? field.unwrap() : field);
    return [name, field.description ? bare.describe(field.description) : bare];
  });
  return z
    .object(Object.fromEntries(fields))
    .describe('Fields that you leave out keep their values.') as unknown as z.ZodType<
    Given<S>,
    Partial<z.input<S>>
  >;
}
