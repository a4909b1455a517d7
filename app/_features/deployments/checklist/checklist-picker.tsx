'use client'
import { chainNamesOf, type NamedChains } from '@/app/_format/chain-names'
import type { DeploymentSummary } from '@/app/_schemas'
import { TextLink } from '@/app/_ui/controls/text-link'
import { Window } from '@/app/_ui/overlays/window'
import { checklistTexts as texts } from './texts'

/** Asks whose checklist the command search should open. Closing it removes its flag from the URL. */
export function ChecklistPicker({ deployments, chains }: { deployments: readonly DeploymentSummary[]; chains: NamedChains }) {
  const offered = deployments.filter((one) => one.status !== 'closed' && chainNamesOf(one, chains) !== '')
  return (
    <Window
      title={texts.title}
      text={offered.length > 0 ? texts.picker.text : texts.picker.none}
      onClose={() => history.replaceState(null, '', location.pathname)}
    >
      <ul className="flex flex-col gap-2 text-sm empty:hidden">
        {offered.map((one) => (
          <li key={one.id} className="wrap-anywhere flex justify-between gap-4">
            <TextLink href={`/deployments/${one.id}`}>{one.name}</TextLink>
            <span className="text-ink-3">{chainNamesOf(one, chains)}</span>
          </li>
        ))}
      </ul>
    </Window>
  )
}
