'use client'
import { rangeTexts } from '@/app/_editor/deploy/upgrade/texts'
import { useLoosenRanges } from '@/app/_editor/deploy/upgrade/use-loosen-ranges'
import type { Deployment } from '@/app/_schemas'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { FixButton } from '../fix-button'
import { deploymentTexts } from '../texts'
import { UpgradeBricksButton } from '../upgrade-bricks-button'
import { Notice } from './notice'

const texts = deploymentTexts.notices

/** Beside a fault, these notices are less urgent. */
const toneOf = ({ findings }: Deployment) => (findings?.some(({ level }) => level !== 'advice') ? 'neutral' : 'warn')

/** Lists the bricks that have changed since the owner signed, and offers to sign the same workflow with today’s bricks. */
export function OutdatedNotice({ deployment }: { deployment: Deployment }) {
  const items = deployment.outdatedBricks.map((brick) => ({ ...brick, label: texts.outdatedBrick(brick.title, brick.version, brick.node) }))
  const action = deployment.role !== 'viewer' && <UpgradeBricksButton deployment={deployment} />
  return (
    <Notice tone={toneOf(deployment)} headline={texts.outdatedLead} text={texts.outdated} action={action}>
      <BrickList items={items} />
    </Notice>
  )
}

/** Warns about ranges that overrule agreeing sources, and offers to change them in the workflow. */
export function RangeNotice({ deployment, workflowId }: { deployment: Deployment; workflowId: string | undefined }) {
  const { id, overrulingRanges = [] } = deployment
  const { loosen, dialog } = useLoosenRanges()
  const action =
    workflowId !== undefined &&
    // Only the editor can change the definition of a custom brick.
    (overrulingRanges.some(({ customBrick }) => customBrick === undefined) ? (
      <FixButton upgrades={id} workflowId={workflowId} title={rangeTexts.review} fix={loosen} />
    ) : (
      <ButtonLink size="sm" href={`/w/${workflowId}?upgrade=${id}`}>
        {texts.toEditor}
      </ButtonLink>
    ))
  return (
    <>
      <Notice tone={toneOf(deployment)} headline={rangeTexts.lead} text={rangeTexts.holds} action={action}>
        <BrickList items={overrulingRanges.map((range) => ({ ...range, label: rangeTexts.brick(range.title, range.node) }))} />
      </Notice>
      {dialog}
    </>
  )
}

type Item = NonNullable<Deployment['overrulingRanges']>[number] & { label: string }

/** The rows of a table repeat one warning, which is listed once. */
const keyOf = ({ title, message, customBrick, node }: Item) => [customBrick ?? node, title, message].join()

function BrickList({ items }: { items: readonly Item[] }) {
  const distinct = items.filter((item, at) => items.findIndex((other) => keyOf(other) === keyOf(item)) === at)
  return (
    <ul className="space-y-1">
      {distinct.map((item) => (
        <li key={keyOf(item)}>
          <span className="font-medium text-ink">{item.label}</span> {item.message}
          {texts.alsoIn(items.filter((other) => keyOf(other) === keyOf(item)).length)}
        </li>
      ))}
    </ul>
  )
}
