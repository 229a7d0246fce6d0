import type { ReactNode } from 'react';

/** Deck's mark: a D of three decks, on a 16 px grid. `app/icon.svg` and `app/favicon.ico` repeat it for the browser tab. */
export function Mark({ size }: { size: number }): ReactNode {
  return (
    <svg aria-hidden="true" viewBox="0 0 16 16" width={size} height={size} className="shrink-0">
      <rect width="16" height="16" rx="3.5" className="fill-accent" />
      <path
        d="M4 3h4a5 5 0 0 1 4.58 3H4zM4 7h8.9a5 5 0 0 1 0 2H4zM4 10h8.58A5 5 0 0 1 8 13H4z"
        className="fill-accent-ink"
      />
    </svg>
  );
}
