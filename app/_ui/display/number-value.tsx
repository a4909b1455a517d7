'use client'
import { useState } from 'react'
import { CopyButton } from '../controls/copy-button'
import { cx } from '../cx'
import { formatNumber, isNumberText, type NumberFormat } from '../format-number'
import { uiTexts } from '../texts'

interface Props extends NumberFormat {
  /** The exact decimal string. Any other text is shown as it is. */
  value: string
  /** Sets the number as the figure that a card is about. */
  large?: boolean
}

/** A workflow’s number, formatted for reading. A click shows the exact value, with a button that copies it. */
export function NumberValue({ value, large = false, ...format }: Props) {
  const [isOpen, setOpen] = useState(false)
  const text = formatNumber(value, format)
  const font = large && largeValueClass(text)
  if (!isNumberText(value)) return <span className={font || undefined}>{value}</span>
  return (
    <>
      <button
        type="button"
        title={isOpen ? uiTexts.exact.hide : uiTexts.exact.show}
        aria-expanded={isOpen}
        data-exact={value}
        onClick={() => setOpen(!isOpen)}
        className={cx(
          'min-h-6 min-w-6 cursor-pointer select-text rounded-1 tabular-nums decoration-1 decoration-ink-3 decoration-dotted underline-offset-4 [text-align:inherit] hover:underline',
          font,
          large && 'underline',
        )}
      >
        {text}
      </button>
      {isOpen && (
        <span className="block whitespace-normal font-normal font-sans text-ink-3 text-xs">
          {uiTexts.exact.label} <span className="figures select-all break-all text-ink">{value}</span>{' '}
          <CopyButton text={value} label={uiTexts.exact.copy} className="align-middle" />
        </span>
      )}
    </>
  )
}

/** Returns the classes of the value that a card is about. A long one gets a smaller font, so that it stays on one line. */
export const largeValueClass = ({ length }: string): string =>
  cx('wrap-anywhere font-sans font-strong leading-tight tracking-tight', length <= 11 ? 'text-2xl' : length <= 18 ? 'text-xl' : 'text-md')
