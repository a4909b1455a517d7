import { Layers } from 'lucide-react'
import { customCardTexts } from '../texts/custom-card'

/** Marks a brick as a custom brick, beside its title. */
export function CustomMark() {
  return (
    <span title={customCardTexts.mark} className="shrink-0 text-ink-3">
      <Layers size={13} role="img" aria-label={customCardTexts.mark} />
    </span>
  )
}
