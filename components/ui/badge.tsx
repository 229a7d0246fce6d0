import { AlertTriangle, CheckCircle2, Circle, CircleDashed, Info, XCircle } from 'lucide-react';
import type { ReactNode } from 'react';
import { cx } from './cx';

export type Tone = 'running' | 'stopped' | 'starting' | 'attention' | 'failed' | 'plain';

const checks: Record<Tone, string> = {
  running: 'text-running bg-running-ground',
  stopped: 'text-stopped bg-stopped-ground',
  starting: 'text-starting bg-starting-ground',
  attention: 'text-attention bg-attention-ground',
  failed: 'text-failed bg-failed-ground',
  plain: 'text-muted bg-raised',
};

const icons: Record<Tone, typeof Circle> = {
  running: CheckCircle2,
  stopped: Circle,
  starting: CircleDashed,
  attention: AlertTriangle,
  failed: XCircle,
  plain: Info,
};

interface Props {
  tone?: Tone;
  children: ReactNode;
  className?: string;
}

/** A state: colour, icon and word together, never colour alone. */
export function Badge({ tone = 'plain', children, className }: Props) {
  const Icon = icons[tone];
  return (
    <span
      className={cx(
        'inline-flex items-center gap-1 rounded px-1.5 py-px text-sm whitespace-nowrap max-md:in-data-stack:whitespace-normal',
        checks[tone],
        className,
      )}
    >
      <Icon aria-hidden className={cx('size-3.5 shrink-0', tone === 'starting' && 'animate-spin')} />
      {children}
    </span>
  );
}

/** A state's icon alone, to stand beside its word. */
export function ToneIcon({ tone }: { tone: Tone }): ReactNode {
  const Icon = icons[tone];
  return (
    <Icon
      aria-hidden
      className={cx('size-4 shrink-0', tone === 'starting' && 'animate-spin')}
      style={{ color: `var(--${tone}, var(--muted))` }}
    />
  );
}
