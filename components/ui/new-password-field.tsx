import type { ComponentProps } from 'react';
import { TextField } from './field';

/** A field for a new password, which the browser must not autofill with a saved one. */
export function NewPasswordField(props: ComponentProps<typeof TextField>) {
  return <TextField type="password" autoComplete="new-password" {...props} />;
}
