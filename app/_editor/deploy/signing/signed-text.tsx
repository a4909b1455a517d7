import { ChevronRight } from 'lucide-react'
import { CopyButton } from '@/app/_ui/controls/copy-button'
import { actMessage, type TermsAct } from '@/engine/core'
import type { OfferedChain } from '../chain-terms'
import { deployTexts } from '../texts'
import { describeAct } from './describe-act'
import { signTexts as texts } from './texts'

interface SignedTextProps {
  act: TermsAct
  chains: readonly OfferedChain[]
  note: string
}

/** Shows an act in plain words, with its exact text folded beneath. Long lines of that text wrap with a hanging indent. */
export function SignedText({ act, chains, note }: SignedTextProps) {
  const text = actMessage(act)
  const name = act.text?.name ?? ''
  return (
    <div className="flex flex-col gap-2 text-xs [overflow-wrap:anywhere]">
      <ul aria-label={texts.title} className="flex list-disc flex-col gap-1 pl-4 marker:text-ink-3">
        {describeAct(act, chains).map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
      <p className="text-ink-3">{note}</p>
      <section aria-label={deployTexts.signLabel}>
        <details className="group">
          <summary className="flex w-fit cursor-pointer list-none items-center gap-1 rounded-1 py-1 text-ink-2 hover:text-ink pointer-coarse:py-3 [&::-webkit-details-marker]:hidden">
            <ChevronRight size={14} aria-hidden="true" className="shrink-0 text-ink-3 group-open:rotate-90" />
            {texts.exact}
          </summary>
          {!/^[\x20-\x7e]*$/.test(name) && <p className="my-1 text-ink-3">{deployTexts.signCodes(name)}</p>}
          <div className="relative mt-1 min-w-0 rounded-2 border border-line bg-field">
            <div className="absolute top-1 right-1 rounded-2 bg-field">
              <CopyButton text={text} label={`${deployTexts.copy}: ${deployTexts.signLabel}`} />
            </div>
            <pre className="figures whitespace-pre-wrap wrap-anywhere p-3 text-2xs leading-normal">
              {text.split('\n').map((line, index) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: lines have their place in the text and no other name
                <span key={index} className="-indent-[2ch] block pl-[2ch]">
                  {`${line}\n`}
                </span>
              ))}
            </pre>
          </div>
        </details>
      </section>
    </div>
  )
}
