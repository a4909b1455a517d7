'use client'
import type { ComponentProps, ReactNode } from 'react'
import { looksLikeJob } from '@/engine/core'
import { fieldTexts as texts } from './field-texts'

interface PromptBoxProps extends Pick<ComponentProps<'textarea'>, 'ref' | 'aria-describedby'> {
  text: string
  placeholder?: string | undefined
  onChange: (text: string) => void
  /** Called on Enter, and at once with a pasted job, which may contain keys and so never stays in the field. */
  onSubmit: (text: string) => void
  /** The buttons at the field’s end. */
  children: ReactNode
}

/** A text field that grows with its text, and is submitted with Enter. */
export function PromptBox({ text, placeholder, onChange, onSubmit, children, ...textarea }: PromptBoxProps) {
  return (
    <div className="flex w-full shrink-0 items-center gap-1.5 rounded-3 border border-line-strong bg-raised py-1.5 pr-1.5 pl-3 shadow-1 transition-colors duration-hover focus-within:border-accent focus-within:shadow-selected">
      <textarea
        {...textarea}
        rows={1}
        aria-label={texts.label}
        placeholder={placeholder ?? `${texts.label}: ${texts.example}`}
        enterKeyHint="go"
        spellCheck={false}
        value={text}
        className="field-sizing-content max-h-28 min-w-0 flex-1 resize-none bg-transparent text-md outline-none focus-visible:shadow-none pointer-coarse:text-touch"
        onChange={(event) => onChange(event.target.value)}
        onKeyDown={(event) => {
          // Undo and redo must apply to this text, and not reach the editor’s shortcuts for the graph.
          if (/^[zy]$/i.test(event.key)) event.stopPropagation()
          if (event.key !== 'Enter' || event.nativeEvent.isComposing) return
          event.preventDefault()
          onSubmit(text)
        }}
        onContextMenu={(event) => event.stopPropagation()}
        onPaste={(event) => {
          const pasted = event.clipboardData.getData('text')
          if (!looksLikeJob(pasted)) return
          event.preventDefault()
          onSubmit(pasted)
        }}
      />
      {children}
    </div>
  )
}
