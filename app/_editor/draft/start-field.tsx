'use client'
import { Paperclip } from 'lucide-react'
import { useEffect, useId, useRef } from 'react'
import { useAnswerWithUrls } from '@/app/_client/reload/use-kept-state'
import { Button } from '@/app/_ui/controls/button'
import { IconButton } from '@/app/_ui/controls/icon-button'
import { cx } from '@/app/_ui/cx'
import { fieldTexts as texts } from './field-texts'
import { type InputKind, kindOfInput } from './input-kind'
import { PromptBox } from './prompt-box'
import { IMPORT_FILES } from './source'

interface StartFieldProps {
  /** Whether starting a workflow is the subject of the view. Otherwise the field shows no example, and a hint only for pasted input. */
  isProminent: boolean
  /** The view has no other main action, so the button is primary even before anything is typed. */
  isPrimary?: boolean
  busy?: boolean
  /** The offset of an error in the submitted text, which the field then selects. */
  errorOffset?: number | undefined
  onStart: (kind: InputKind, text: string) => void
  onFile?: (file: File) => void
}

/** The one field that starts a workflow. Its button and its hint say what it will do with the text. If empty, it drafts its example. */
export function StartField({ isProminent, isPrimary = false, busy = false, errorOffset, onStart, onFile }: StartFieldProps) {
  const [text, setText] = useAnswerWithUrls('sentence', '')
  const field = useRef<HTMLTextAreaElement>(null)
  const hintId = useId()
  useEffect(() => {
    if (errorOffset === undefined) return
    field.current?.focus()
    field.current?.setSelectionRange(errorOffset, errorOffset + 1)
  }, [errorOffset])
  function send(entered: string) {
    if (busy) return
    const kind = kindOfInput(entered)
    // An error’s position counts from the start of the field.
    onStart(kind, kind === 'workflow' ? entered : entered.trim() || texts.example)
  }
  const kind = kindOfInput(text)
  const { act, hint } = texts.kinds[kind]
  return (
    <div className="flex w-full flex-col gap-1.5">
      <PromptBox
        ref={field}
        aria-describedby={hintId}
        text={text}
        placeholder={isProminent ? undefined : texts.short}
        onChange={setText}
        onSubmit={send}
      >
        {onFile && <FileButton onFile={onFile} />}
        <Button variant={isPrimary || text.trim() !== '' ? 'primary' : 'secondary'} busy={busy} onClick={() => send(text)}>
          {act}
        </Button>
      </PromptBox>
      <p
        id={hintId}
        aria-live="polite"
        className={cx('px-3 text-xs', kind === 'sentence' ? ['text-ink-3', !isProminent && 'sr-only'] : 'text-ink-2')}
      >
        {hint}
      </p>
    </div>
  )
}

function FileButton({ onFile }: { onFile: (file: File) => void }) {
  const input = useRef<HTMLInputElement>(null)
  return (
    <>
      <input
        ref={input}
        type="file"
        accept={IMPORT_FILES}
        aria-label={texts.fileLabel}
        className="sr-only"
        tabIndex={-1}
        onChange={(event) => {
          const [file] = event.target.files ?? []
          // This lets the user choose the same file again after correcting it.
          event.target.value = ''
          if (file) onFile(file)
        }}
      />
      <IconButton label={texts.chooseFile} icon={<Paperclip size={15} aria-hidden="true" />} onClick={() => input.current?.click()} />
    </>
  )
}
