import type { DeploymentWarning } from '@/app/_schemas'
import { Checkbox } from '@/app/_ui/controls/checkbox'
import { TextLink } from '@/app/_ui/controls/text-link'
import { ToneText } from '@/app/_ui/display/tone-text'
import { docsHref } from '@/app/_ui/docs-href'
import { SheetSection } from '@/app/_ui/overlays/sheet'
import { bricks } from '@/bricks'
import { catalogueOf, type Diagnostic, type Graph } from '@/engine/core'
import { brickTitle } from '../brick-title'
import { mayRepeatCalls } from '../state-warnings'
import { deployTexts } from '../texts'
import { CarryStateButton } from './carry-state-button'
import type { PolicyProps } from './policy-sections'

const catalogue = catalogueOf(bricks)
const LISTED_CODES = ['demo_data', 'first_generation', 'untested_chain', 'webhook_limit_capped', 'over_limit', 'node_cannot_recover']

/** The quote’s warnings that this section lists. Each of the others is shown beside the setting that it concerns. */
export const listedWarnings = (quote: PolicyProps['quote']): DeploymentWarning[] =>
  quote?.warnings.filter((warning) => mayRepeatCalls(warning) || LISTED_CODES.includes(warning.code)) ?? []

/** The warnings about the whole deployment, then the compiler’s. Renders nothing if there are none. */
export function WarningsSection({
  graph,
  diagnostics,
  quote,
  onEdit,
  ...editing
}: PolicyProps & { graph: Graph; diagnostics: readonly Diagnostic[]; onEdit?: ((graph: Graph) => void) | undefined }) {
  const warnings = listedWarnings(quote)
  if (warnings.length + diagnostics.length === 0) return null
  const isBlocking = warnings.some(({ needsConfirmation }) => needsConfirmation)
  return (
    <SheetSection title={deployTexts.warningsTitle} hint={isBlocking ? undefined : deployTexts.warningsHint}>
      <ul className="flex flex-col gap-2 text-xs [overflow-wrap:anywhere]">
        {warnings.map((warning) => (
          <li key={warning.message}>
            <ToneText tone={warning.needsConfirmation ? 'bad' : 'warn'}>{warning.message}</ToneText>
            <Explanation text={warning.remedy} code={warning.code} />
            {warning.renamed && onEdit && <CarryStateButton graph={graph} rename={warning.renamed} onEdit={onEdit} />}
            <Confirmation
              {...editing}
              warning={warning}
              label={mayRepeatCalls(warning) ? deployTexts.confirmRepeats : deployTexts.confirmDemo}
            />
          </li>
        ))}
        {diagnostics.map(({ node, inside, code, path, port, message }) => (
          <li key={`${node}${inside?.node}${code}${path}${port}${message}`}>
            <ToneText tone="warn">{brickTitle(graph, catalogue, inside?.node ?? node) ?? deployTexts.wholeWorkflow}</ToneText>
            <Explanation text={message} code={code} />
          </li>
        ))}
      </ul>
    </SheetSection>
  )
}

const Explanation = ({ text, code }: { text: string; code: string }) => (
  <p className="mt-0.5 text-ink-2">
    {text}{' '}
    <TextLink href={docsHref(code)} target="_blank" className="figures font-normal text-2xs">
      {code}
    </TextLink>
  </p>
)

/** The checkbox with which the owner accepts a warning. Renders nothing for a warning that needs no confirmation. */
export function Confirmation({
  form: { confirmed },
  change,
  warning,
  label,
}: Omit<PolicyProps, 'quote'> & { warning: DeploymentWarning | undefined; label: string }) {
  if (!warning?.needsConfirmation) return null
  const { message } = warning
  return (
    <Checkbox
      className="mt-1"
      label={<span className="font-medium text-xs">{label}</span>}
      checked={confirmed.includes(message)}
      onCheckedChange={(isOn) => change({ confirmed: isOn ? [...confirmed, message] : confirmed.filter((one) => one !== message) })}
    />
  )
}
