'use client'
import { useAnswerWithUrls } from '@/app/_client/reload/use-kept-state'
import { Button } from '@/app/_ui/controls/button'
import { cx } from '@/app/_ui/cx'
import { fieldTexts as texts } from './field-texts'
import { PromptBox } from './prompt-box'
import type { DraftSource } from './source'

/** The draft dialog’s input for a sentence or a pasted job. If it is submitted empty, its example is drafted. */
export function SentenceField({ first, onDraft }: { first: string; onDraft: (source: DraftSource) => void }) {
  const [text, setText] = useAnswerWithUrls('sentence', first)
  const send = (entered: string) => onDraft({ text: entered.trim() || texts.example })
  return (
    <PromptBox text={text} onChange={setText} onSubmit={send}>
      <Button className={cx(first !== '' && text.trim() === first && 'invisible max-md:hidden')} onClick={() => send(text)}>
        {texts.kinds.sentence.act}
      </Button>
    </PromptBox>
  )
}
