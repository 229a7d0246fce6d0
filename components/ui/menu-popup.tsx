'use client';

import * as Dropdown from '@radix-ui/react-dropdown-menu';
import * as Popover from '@radix-ui/react-popover';
import { Children, isValidElement, type ReactNode, type RefObject } from 'react';
import { cx } from './cx';

interface Props {
  button: RefObject<HTMLButtonElement | null>;
  labelId: string;
  ofActions: boolean;
  onClose: () => void;
  children: ReactNode;
}

const panel =
  'z-30 max-h-(--radix-popper-available-height) max-w-(--radix-popper-available-width) overflow-y-auto rounded border border-line-strong bg-panel p-2 shadow-lg outline-none';
const anchor = <span aria-hidden className="pointer-events-none absolute inset-0" />;

/** The open part of a `Menu`. */
export default function MenuPopup({ button, labelId, ofActions, onClose, children }: Props): ReactNode {
  const root = { open: true, modal: false, onOpenChange: onClose };
  const focusButton = (): void => button.current?.focus();
  const content = {
    align: 'end',
    sideOffset: 4,
    collisionPadding: 8,
    'aria-labelledby': labelId,
    // The button closes the menu by itself.
    onInteractOutside: (event: Event) =>
      button.current?.contains(event.target as Node) && event.preventDefault(),
    onEscapeKeyDown: focusButton,
    onCloseAutoFocus: (event: Event) => event.preventDefault(),
  } as const;
  if (!ofActions)
    return (
      <Popover.Root {...root}>
        <Popover.Anchor asChild>{anchor}</Popover.Anchor>
        <Popover.Content {...content} className={cx(panel, 'w-96')}>
          {children}
        </Popover.Content>
      </Popover.Root>
    );
  return (
    <Dropdown.Root {...root}>
      <Dropdown.Trigger asChild>{anchor}</Dropdown.Trigger>
      <Dropdown.Content
        {...content}
        loop
        className={cx(panel, 'flex flex-col *:w-full *:shrink-0 *:justify-start *:border-transparent')}
      >
        {Children.map(children, (item) =>
          isValidElement<{ blocked?: unknown }>(item) ? (
            // A dialog that the item opens returns the focus to where it was.
            <Dropdown.Item asChild disabled={Boolean(item.props.blocked)} onSelect={focusButton}>
              {item}
            </Dropdown.Item>
          ) : null,
        )}
      </Dropdown.Content>
    </Dropdown.Root>
  );
}
