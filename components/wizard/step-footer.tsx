import type { ReactNode } from 'react';

interface Props {
  about: ReactNode;
  notices?: ReactNode;
  children: ReactNode;
}

/** The sticky bar below a wizard step: blockers, the next action and its buttons. */
export function StepFooter({ about, notices, children }: Props) {
  return (
    <div className="way-on sticky bottom-0 z-10 -mb-5 flex flex-col gap-2 border border-line bg-panel px-4 py-3">
      {notices}
      <div className="flex items-center gap-4">
        <p className="min-w-0 flex-1 text-[13px] text-muted">{about}</p>
        <div className="flex shrink-0 flex-wrap items-center gap-2">{children}</div>
      </div>
    </div>
  );
}
