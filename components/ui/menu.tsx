'use client';

import { type ComponentProps, type ReactNode, useId, useRef, useState } from 'react';
import { Button } from './button';
import { lazily } from './lazily';

const MenuPopup = lazily(() => import('./menu-popup'));

interface Props extends Pick<ComponentProps<typeof Button>, 'small' | 'className' | 'aria-label'> {
  label: ReactNode;
  /** Each child is a button or a link, and the menu closes when one is chosen. Otherwise they form a panel. */
  ofActions?: boolean;
  children: ReactNode;
}

/** A button that opens a menu or a small panel. The library that places it loads on first use. */
export function Menu({ label, ofActions = false, small = !ofActions, children, ...rest }: Props): ReactNode {
  const id = useId();
  const button = useRef<HTMLButtonElement>(null);
  const [isOpen, setOpen] = useState(false);
  return (
    <div className="relative">
      <Button
        {...rest}
        id={id}
        ref={button}
        small={small}
        aria-haspopup={ofActions ? 'menu' : 'dialog'}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
        onKeyDown={(event) => {
          if (event.key !== 'ArrowDown') return;
          event.preventDefault();
          setOpen(true);
        }}
      >
        {label}
      </Button>
      {isOpen ? (
        <MenuPopup button={button} labelId={id} ofActions={ofActions} onClose={() => setOpen(false)}>
          {children}
        </MenuPopup>
      ) : null}
    </div>
  );
}
