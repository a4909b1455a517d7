import type { Quote } from '@/app/_schemas'
import { docsHref } from '@/app/_ui/docs-href'
import { SheetSection } from '@/app/_ui/sheet'
import { TextLink } from '@/app/_ui/text-link'
import { ToneText } from '@/app/_ui/tone-text'
import { deployTexts } from './texts'

/** Shows the quote’s warning if the installation accepts fewer messages than the webhook trigger allows. */
export function WebhookLimitSection({ warnings }: Pick<Quote, 'warnings'>) {
  const warning = warnings.find(({ code }) => code === 'webhook_limit_capped')
  if (!warning) return null
  return (
    <SheetSection title={deployTexts.webhookLimit}>
      <p className="break-words text-xs">
        <ToneText tone="warn">{warning.message}</ToneText> <span className="text-ink-2">{warning.remedy}</span>{' '}
        <TextLink href={docsHref(warning.code)} target="_blank" className="figures font-normal text-2xs">
          {warning.code}
        </TextLink>
      </p>
    </SheetSection>
  )
}
