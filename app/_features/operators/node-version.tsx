import type { NodeOperator } from '@/app/_schemas'
import { Badge } from '@/app/_ui/display/badge'
import { Mono } from '@/app/_ui/display/mono'
import { operatorsTexts as texts } from './texts'

/** The version that a node reports, and whether it needs an upgrade. */
export const NodeVersion = ({ operator }: { operator: NodeOperator }) => (
  <span
    title={operator.about?.runtime && texts.runtimeOf(operator.about.runtime)}
    className="inline-flex items-center gap-x-2 max-md:flex-col max-md:items-start max-md:py-1"
  >
    <Mono className="block max-w-40 truncate">{operator.about?.program ?? '–'}</Mono>
    {operator.isBehind && <Badge tone="idle">{texts.behind}</Badge>}
  </span>
)
