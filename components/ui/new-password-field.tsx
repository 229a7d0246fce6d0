import type { ComponentProps } from 'react';
import { TextField } from './field';

/** A password that is being given, which the browser must not fill with one that it knows. */
export function NewPasswordField(props: ComponentProps<typeof TextField>) {
  return <TextField type="password" autoComplete="new-password" {...props} />;
}
