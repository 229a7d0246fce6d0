import type { ReactNode } from 'react';

interface Props {
  className?: string;
  onSubmit: () => void;
  children: ReactNode;
}

/** A form with stacked fields that submits without leaving the page. */
export function Form({ className = 'flex flex-col gap-3', onSubmit, children }: Props) {
  return (
    <form
      className={className}
      onSubmit={(event) => {
        event.preventDefault();
        onSubmit();
      }}
    >
      {children}
    </form>
  );
}
