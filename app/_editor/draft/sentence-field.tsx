'use client'
import { useAnswerWithUrls } from '@/app/_client/reload/use-kept-state'
import { Button } from '@/app/_ui/controls/button'
import { cx } from '@/app/_ui/cx'
import { looksLikeJob } from '@/engine/core'
import { fieldTexts as texts } from './field-texts'
import type { DraftSource } from './source'

/** The input for a sentence or a pasted job. If it is submitted empty, its example is drafted. */
export function SentenceField({
  first = '',
  isPrimary = false,
  className,
  onDraft,
}: {
  first?: string
  /** Whether drafting is the main action of the view. */
  isPrimary?: boolean
  className?: string
  onDraft: (source: DraftSource) => void
}) {
  const [text, setText] = useAnswerWithUrls('sentence', first)
  const send = () => onDraft({ text: text.trim() || texts.example })
  return (
    <div
      className={cx(
        'flex w-full shrink-0 items-center gap-2 rounded-3 border border-line-strong bg-raised py-1.5 pr-1.5 pl-3 shadow-1 transition-colors duration-hover focus-within:border-accent focus-within:shadow-selected',
        className,
      )}
    >
      <textarea
        rows={1}
        aria-label={texts.label}
        placeholder={`${texts.label}: ${texts.example}`}
        enterKeyHint="go"
        spellCheck={false}
        value={text}
        className="field-sizing-content max-h-28 min-w-0 flex-1 resize-none bg-transparent text-md outline-none focus-visible:shadow-none pointer-coarse:text-touch"
        onChange={(event) => setText(event.target.value)}
        onKeyDown={(event) => {
          // Undo and redo must apply to this text, and not reach the editor’s shortcuts for the graph.
          if (/^[zy]$/i.test(event.key)) event.stopPropagation()
          if (event.key !== 'Enter' || event.nativeEvent.isComposing) return
          event.preventDefault()
          send()
        }}
        onContextMenu={(event) => event.stopPropagation()}
        onPaste={(event) => {
          const pasted = event.clipboardData.getData('text')
          if (!looksLikeJob(pasted)) return
          event.preventDefault()
          onDraft({ text: pasted })
        }}
      />
      <Button
        variant={isPrimary ? 'primary' : 'secondary'}
        className={cx(first !== '' && text.trim() === first && 'invisible max-md:hidden')}
        onClick={send}
      >
        {texts.act}
      </Button>
    </div>
  )
}
