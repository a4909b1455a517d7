'use client'
import { useState } from 'react'
import { BrickTile } from '@/app/_graph/marks/brick-icon'
import type { TemplateSummary } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { HoverPrefetchLink } from '@/app/_ui/controls/hover-prefetch-link'
import { cx } from '@/app/_ui/cx'
import { Badge, SimulatedBadge } from '@/app/_ui/display/badge'
import { lazyComponent } from '@/app/_ui/lazy-component'
import { CARD_CLASS, CardGrid } from './card-frame'
import { templateTexts as texts } from './texts'

const UnpublishDialog = lazyComponent(() => import('./unpublish-dialog').then(({ UnpublishDialog }) => UnpublishDialog), { rare: true })

/** Templates as cards, each with an icon and one line. A template’s own page says what it needs. */
export function TemplateGallery({ label, templates }: { label: string; templates: readonly TemplateSummary[] }) {
  const [removing, setRemoving] = useState<TemplateSummary>()
  return (
    <>
      <CardGrid label={label} compact>
        {templates.map((template) => (
          <TemplateCard key={template.slug} template={template} onRemove={() => setRemoving(template)} />
        ))}
      </CardGrid>
      {removing && <UnpublishDialog template={removing} onClose={() => setRemoving(undefined)} />}
    </>
  )
}

/** A template’s form. A template file without parameters has nothing to fill in, so it opens on the canvas. */
const hrefOf = ({ slug, parameters, isPublished }: TemplateSummary) =>
  parameters.length > 0 || isPublished ? `/templates/${slug}` : `/w/new?template=${slug}`

function TemplateCard({ template, onRemove }: { template: TemplateSummary; onRemove: () => void }) {
  const { name, summary, group, icon, action, data, publishedBy, canEdit } = template
  const line = (group === undefined && summary) || action
  return (
    <li className={`${CARD_CLASS} wrap-anywhere gap-1 p-3 text-xs`}>
      <div className="flex min-h-6.5 items-center justify-between gap-2">
        <BrickTile name={icon} />
        {data === 'demo' && <SimulatedBadge>{texts.data.demo}</SimulatedBadge>}
        {data === 'local' && <Badge>{texts.data.local}</Badge>}
      </div>
      <HoverPrefetchLink href={hrefOf(template)} data-cover="" className="mt-1 font-strong text-sm after:absolute after:inset-0">
        {name}
      </HoverPrefetchLink>
      {line && <p className={cx('text-ink-2', group === undefined && 'truncate')}>{line}</p>}
      {publishedBy !== undefined && <p className="text-ink-3">{texts.by(publishedBy)}</p>}
      {canEdit && (
        // It lies above the link that covers the card.
        <Button size="sm" className="relative z-10 mt-auto self-start" aria-label={texts.removing(name)} onClick={onRemove}>
          {texts.remove}
        </Button>
      )}
    </li>
  )
}
