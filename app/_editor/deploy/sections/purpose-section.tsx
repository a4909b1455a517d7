import { chainNamesOf, type NamedChains } from '@/app/_format/chain-names'
import type { FeedChange } from '@/app/_schemas'
import { Select } from '@/app/_ui/controls/select'
import { SheetSection } from '@/app/_ui/overlays/sheet'
import { LostKeyHint } from '../lost-key-hint'
import { deployTexts } from '../texts'
import { NEW, type Purpose } from '../use-purpose'
import { summarizeFeedChanges } from './feeds-section'

/** Asks whether to upgrade a deployment or to create a new one. Renders nothing if the workflow has no deployment. */
export function PurposeSection({
  purpose: { choices, chosen, choose, hasOtherOwner },
  feeds,
  chains,
}: {
  purpose: Purpose
  chains: NamedChains
  /** How the upgrade affects the chosen deployment’s feeds; undefined until that is known. */
  feeds: readonly FeedChange[] | undefined
}) {
  if (choices.length === 0)
    return (
      hasOtherOwner && (
        <SheetSection title={deployTexts.newDeployment}>
          <p className="text-ink-2 text-xs">
            {deployTexts.otherOwner} <LostKeyHint lead={deployTexts.lostKey.ifOtherLost} />
          </p>
        </SheetSection>
      )
    )
  return (
    <SheetSection title={deployTexts.purpose}>
      <Select
        label={deployTexts.purpose}
        value={chosen}
        onValueChange={choose}
        options={[
          ...choices.map(({ id, name, version, ...targets }) => ({
            value: id,
            label: deployTexts.newVersion(name, chainNamesOf(targets, chains)),
            note: [deployTexts.versionNote(version), (id === chosen && feeds && summarizeFeedChanges(feeds)) || '']
              .filter(Boolean)
              .join(', '),
          })),
          { value: NEW, label: deployTexts.newDeployment, note: deployTexts.newDeploymentNote },
        ]}
      />
    </SheetSection>
  )
}
