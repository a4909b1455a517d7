import { isAddressEqual } from 'viem'
import type { Quote } from '@/app/_schemas'
import { CodeBlock } from '@/app/_ui/display/code-block'
import { ToneText } from '@/app/_ui/display/tone-text'
import { feedTexts as texts } from './feed-texts'

/**
 * Shows what an existing feed needs before it accepts this deployment’s values. It renders nothing if the feed is the deployment’s own, and
 * the deployment is already its writer.
 */
export function Takeover({ target: { feed, forwarder, group }, isUpgrade }: { target: Quote['targets'][number]; isUpgrade: boolean }) {
  if (!feed?.control) return null
  const { writer, controller, description } = feed.control
  const [newWriter, words] = group === undefined ? [forwarder, texts.writers.forwarder] : [group, texts.writers.group]
  const isWriter = newWriter !== null && isAddressEqual(writer, newWriter)
  if (isWriter && !feed.isInherited) return null
  return (
    <div role="status" className="flex min-w-0 basis-full flex-col gap-1.5 pb-1 [overflow-wrap:anywhere]">
      {description !== feed.description && (
        <ToneText tone="bad">{texts.otherDescription(description.slice(0, 80), feed.description)}</ToneText>
      )}
      {isWriter && <ToneText tone="ok">{texts.isWriter}</ToneText>}
      {!isWriter && !controller && <ToneText tone="bad">{texts.immovable}</ToneText>}
      {!isWriter && controller && (
        <>
          <ToneText tone="warn">{texts.notWriter}</ToneText>
          <p className="text-ink-2">{(isUpgrade ? texts.howToMoveInUpgrade : texts.howToMove)(controller, words.name)}</p>
          {newWriter && <CodeBlock wrap small text={newWriter} label={words.label} title={words.label} />}
          {(!isUpgrade || group) && <p className="text-2xs text-ink-3">{newWriter ? words.mayChange : words.later}</p>}
        </>
      )}
    </div>
  )
}
