import { docsHref } from '@/app/_ui/docs-href'
import { SheetSection } from '@/app/_ui/sheet'
import { TextLink } from '@/app/_ui/text-link'
import { ToneText } from '@/app/_ui/tone-text'
import { bricks } from '@/bricks'
import { catalogueOf, type Diagnostic, type Graph } from '@/engine/core'
import { brickTitle } from './brick-title'
import { deployTexts } from './texts'

const catalogue = catalogueOf(bricks)

/** What the compiler warns of, in its own words: whoever signs keeps it. Nothing when there is nothing. */
export function WarningsSection({ graph, warnings }: { graph: Graph; warnings: readonly Diagnostic[] }) {
  if (warnings.length === 0) return null
  return (
    <SheetSection title={deployTexts.warningsTitle} hint={deployTexts.warningsHint}>
      <ul className="flex flex-col gap-2 text-xs">
        {warnings.map(({ node, inside, code, path, port, message }) => (
          <li key={`${node}${inside?.node}${code}${path}${port}${message}`}>
            <ToneText tone="warn">{brickTitle(graph, catalogue, inside?.node ?? node) ?? deployTexts.wholeWorkflow}</ToneText>
            <p className="mt-0.5 text-ink-2">
              {message}{' '}
              <TextLink href={docsHref(code)} target="_blank" className="figures font-normal text-2xs">
                {code}
              </TextLink>
            </p>
          </li>
        ))}
      </ul>
    </SheetSection>
  )
}
