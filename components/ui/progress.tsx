import type { Tone } from './badge';

interface Props {
  value: number;
  max: number;
  label: string;
  /** The tone of the badge that names the state. */
  tone?: Tone;
}

export function Progress({ value, max, label, tone = 'starting' }: Props) {
  const percent = max > 0 ? Math.min(100, (value / max) * 100) : 0;
  return (
    <div
      role="progressbar"
      aria-label={label}
      aria-valuenow={Math.round(percent)}
      aria-valuemin={0}
      aria-valuemax={100}
      className="h-1.5 w-full overflow-hidden rounded bg-raised"
    >
      <div
        className="h-full transition-[width]"
        style={{ width: `${percent}%`, background: `var(--${tone}, var(--stopped))` }}
      />
    </div>
  );
}
