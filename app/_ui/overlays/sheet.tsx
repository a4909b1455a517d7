'use client'
import { X } from 'lucide-react'
import * as Radix from 'radix-ui/dialog'
import { type ReactNode, useRef } from 'react'
import { IconButton } from '../controls/icon-button'
import { cx } from '../cx'
import { uiTexts } from '../texts'
import { restoreOpenerFocus } from './use-return-focus'

/**
 * A modal panel that slides in from the right, with facts at the left and the aside and main action at the right. It traps focus until it
 * closes.
 */
export function Sheet({
  open,
  onOpenChange,
  title,
  meta,
  badge,
  facts,
  aside,
  action,
  pinsAction,
  isLocked,
  fitsContent,
}: {
  open: boolean
  onOpenChange: (open: boolean) => void
  title: ReactNode
  /** A line of metadata below the title, such as ids and times. */
  meta?: ReactNode
  badge?: ReactNode
  facts: ReactNode
  aside?: ReactNode
  /** A sticky footer, for the account and the main button. */
  action?: ReactNode
  /** For the one-column layout: keeps the action in view while the facts are scrolled. */
  pinsAction?: boolean
  /** The controls among the facts are disabled, so their column takes the focus and can still be scrolled by keyboard. */
  isLocked?: boolean
  /** For short facts: the sheet ends below its content. In one column, where it fills the screen, the aside follows the facts at once. */
  fitsContent?: boolean
}) {
  const opener = useRef<Element | null>(null)
  const twoColumns = aside !== undefined || action !== undefined
  return (
    <Radix.Root open={open} onOpenChange={onOpenChange}>
      <Radix.Portal>
        <Radix.Overlay className="fixed inset-0 top-topbar z-sheet animate-fade-in bg-scrim max-md:top-0 data-[state=closed]:animate-fade-out" />
        <Radix.Content
          aria-describedby={undefined}
          onOpenAutoFocus={(event) => {
            opener.current = document.activeElement
            focusSheet(event)
          }}
          onCloseAutoFocus={(event) => restoreOpenerFocus(event, opener.current)}
          className={cx(
            'fixed z-sheet flex animate-sheet-in flex-col overflow-hidden bg-raised shadow-3 outline-none data-[state=closed]:animate-sheet-out',
            'max-md:inset-0 md:top-[calc(var(--size-topbar)+var(--space-3))] md:right-3 md:max-w-[calc(100vw-1.5rem)] md:rounded-4 md:border md:border-line',
            fitsContent ? 'md:max-h-[calc(100dvh-var(--size-topbar)-2*var(--space-3))]' : 'md:bottom-3',
            twoColumns ? 'md:w-sheet' : 'md:w-dialog',
          )}
        >
          <header className="flex items-center gap-3 border-line border-b px-4 py-3 md:px-6 md:py-4">
            <div className="min-w-0 flex-1">
              <Radix.Title className="truncate font-strong text-lg leading-tight tracking-tight">{title}</Radix.Title>
              {meta !== undefined && <div className="mt-0.5 flex min-w-0 flex-wrap items-center gap-x-2 text-ink-3 text-xs">{meta}</div>}
            </div>
            {badge}
            <Radix.Close asChild>
              <IconButton label={uiTexts.close} icon={<X size={16} aria-hidden="true" />} />
            </Radix.Close>
          </header>
          <div
            className={cx(
              'relative flex min-h-0 flex-1 flex-col overflow-y-auto md:flex-row md:overflow-hidden',
              pinsAction && 'scroll-pb-48',
              fitsContent && 'md:flex-auto',
            )}
          >
            <div
              tabIndex={isLocked ? 0 : undefined}
              className={cx('relative min-w-0 md:flex-1 md:overflow-y-auto', !fitsContent && 'flex-1')}
            >
              {facts}
            </div>
            {twoColumns && (
              <aside
                className={cx(
                  pinsAction ? 'contents' : 'flex flex-col border-line bg-panel max-md:border-t md:w-92 md:shrink-0 md:border-l',
                  fitsContent && 'max-md:grow',
                )}
              >
                <div
                  className={
                    pinsAction ? 'relative border-line border-t bg-panel empty:hidden' : 'relative min-h-0 flex-1 md:overflow-y-auto'
                  }
                >
                  {aside}
                </div>
                {action !== undefined && (
                  <div className="sticky bottom-0 flex flex-col gap-2 border-line border-t bg-panel p-4 md:px-5">{action}</div>
                )}
              </aside>
            )}
          </div>
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  )
}

/** Focuses the sheet itself. Focusing its first button would open that button’s tooltip and skip the facts. */
function focusSheet(event: Event) {
  event.preventDefault()
  if (event.currentTarget instanceof HTMLElement) event.currentTarget.focus()
}

/** One section of a sheet: a title, a few words at the right, and lines between sections. */
export function SheetSection({ title, hint, children }: { title: ReactNode; hint?: ReactNode; children: ReactNode }) {
  return (
    <section className="border-line border-t px-4 py-5 first:border-t-0 md:px-6 [aside_&]:md:px-5">
      <div className="mb-3 flex items-baseline justify-between gap-4">
        <h3 className="font-strong text-sm">{title}</h3>
        {hint !== undefined && <div className="text-right text-ink-3 text-xs">{hint}</div>}
      </div>
      {children}
    </section>
  )
}

/** Makes a link or a button inside a sheet close it too. */
export const SheetClose = ({ children }: { children: ReactNode }) => <Radix.Close asChild>{children}</Radix.Close>
