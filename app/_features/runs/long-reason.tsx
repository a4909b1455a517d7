'use client'
import { useState } from 'react'
import { capitaliseReason } from './reason-text'

/** A run with many feeds gives a reason for each. */
const MAX_LENGTH = 600
const SHORTENED_LENGTH = 160

/** A run’s reason. Only the start of a very long one is shown, until the reader asks for all of it. */
export function LongReason({ reason }: { reason: string }) {
  const [isOpen, setOpen] = useState(false)
  const text = capitaliseReason(reason)
  if (text.length <= MAX_LENGTH) return text
  return (
    <>
      {isOpen ? text : `${text.slice(0, SHORTENED_LENGTH).replace(/\s\S*$/, '')} …`}{' '}
      <button
        type="button"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
        className="cursor-pointer rounded-1 font-medium text-accent hover:underline"
      >
        {isOpen ? 'Show less' : 'Show all'}
      </button>
    </>
  )
}
