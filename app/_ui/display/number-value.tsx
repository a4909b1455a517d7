'use client'
import { useState } from 'react'
import { CopyButton } from '../controls/copy-button'
import { cx } from '../cx'
import { formatNumber, isNumberText } from '../format-number'
import { uiTexts } from '../texts'

type Props = NonNullable<Parameters<typeof formatNumber>[1]> & {
  /** The exact decimal string. Any other text is shown as it is. */
  value: string
  /** Sets the number as the figure that a card is about. */
  large?: boolean
}

/** A workflow’s number, formatted for reading. A click shows the exact value, with a button that copies it. */
export function NumberValue({ value, large = false, ...format }: Props) {
  const [isOpen, setOpen] = useState(false)
  const text = formatNumber(value, format)
  const font = large && cx('font-sans font-strong leading-tight tracking-tight', fontSizeClass(text))
  if (!isNumberText(value)) return <span className={cx('wrap-anywhere', font)}>{value}</span>
  return (
    <>
      <button
        type="button"
        title={isOpen ? uiTexts.exact.hide : uiTexts.exact.show}
        aria-expanded={isOpen}
        data-exact={value}
        onClick={() => setOpen(!isOpen)}
        className={cx(
          'wrap-anywhere pointer-events-auto min-h-6 min-w-6 cursor-pointer select-text rounded-1 tabular-nums decoration-1 decoration-ink-3 decoration-dotted underline-offset-4 [text-align:inherit] hover:underline',
          font,
        )}
      >
        {text}
      </button>
      {isOpen && (
        <span className="pointer-events-auto block whitespace-normal font-normal font-sans text-ink-3 text-xs">
          {uiTexts.exact.label} <span className="figures select-all break-all text-ink">{value}</span>{' '}
          <CopyButton text={value} label={uiTexts.exact.copy} className="align-middle" />
        </span>
      )}
    </>
  )
}

/** A long number gets a smaller font, so that it stays on one line. */
const fontSizeClass = ({ length }: string): string => (length <= 12 ? 'text-2xl' : length <= 20 ? 'text-xl' : 'text-md')
