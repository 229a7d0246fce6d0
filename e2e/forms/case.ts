import type { ReactNode } from 'react';
import type { Answers } from './deck';

/** One wrong value for one form. */
export interface FormCase {
  /** The file below `components` that holds the form's state. */
  file: string;
  form: ReactNode;
  answers?: Answers;
  /** The names of the buttons that lead to the form. */
  open?: (string | RegExp)[];
  /** By label, in this order: text to type, an option's value, or whether to tick a box. */
  fill?: Record<string, string | boolean>;
  /** The label of the field or group that must show the message. */
  at: string | RegExp;
  message: string | RegExp;
}
