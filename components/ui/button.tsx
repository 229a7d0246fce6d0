import type { ComponentProps } from 'react';
import { cx } from './cx';
import { Spinner } from './spinner';

/** `danger` is only for what deletes or overwrites, revokes access, or stops nodes or jobs. Only `icon` has no frame. */
export type ButtonKind = 'primary' | 'plain' | 'quiet' | 'icon' | 'danger';

const checks: Record<ButtonKind, string> = {
  primary: 'bg-accent text-accent-ink border-accent hover:brightness-110',
  plain: 'bg-panel text-ink border-line-strong hover:bg-raised',
  quiet: 'bg-panel text-ink border-line-strong/45 hover:bg-raised',
  icon: 'bg-transparent text-ink border-transparent hover:bg-raised hover:border-line',
  danger: 'bg-panel text-failed border-failed/45 hover:border-failed hover:bg-failed-ground',
};

/** Returns the classes of a button, also used for links that act as buttons. */
export function buttonClass(kind: ButtonKind = 'plain', small = false): string {
  return cx(
    'touch inline-flex items-center justify-center gap-1.5 rounded border font-medium whitespace-nowrap transition-colors',
    'disabled:opacity-50 disabled:cursor-not-allowed max-md:max-w-full max-md:whitespace-normal',
    small ? 'h-7 px-2 text-sm' : 'h-8 px-3',
    checks[kind],
  );
}

interface Props extends Omit<ComponentProps<'button'>, 'disabled'> {
  kind?: ButtonKind;
  small?: boolean;
  busy?: boolean;
  /** Why the button is disabled; it cannot be disabled without a reason. Shown as a tooltip, and as text in a dialog's footer. */
  blocked?: string | false | undefined;
}

export function Button(props: Props) {
  const {
    kind = 'plain',
    small,
    busy,
    blocked,
    title,
    className,
    children,
    type = 'button',
    ...rest
  } = props;
  return (
    <>
      <button
        type={type}
        className={cx(buttonClass(kind, small), className)}
        disabled={Boolean(blocked) || busy}
        title={blocked || title}
        aria-busy={busy || undefined}
        {...rest}
      >
        {busy ? <Spinner /> : null}
        {children}
      </button>
      {blocked ? <span aria-hidden data-why={blocked} /> : null}
    </>
  );
}
