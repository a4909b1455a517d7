'use client'
import { useState } from 'react'
import { RequireRole } from '@/app/_client/require-role'
import { draftOfConsumer, readConsumer } from '@/app/_editor/deploy/consumer/consumer-draft'
import { ConsumerFields } from '@/app/_editor/deploy/consumer/consumer-fields'
import { isTrialChain } from '@/app/_format/chain-names'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { Window } from '@/app/_ui/overlays/window'
import { familyOf } from '@/bricks/kit/chains/chain-id'
import { newDeploymentHrefOf } from '../editor-href'
import type { FixProps } from './item-fix'
import { checklistTexts } from './texts'

const texts = checklistTexts.goLive

/** Asks what will read the feeds, and offers the chains on which a local deployment’s workflow can be deployed, or to add the first. */
export function GoLiveDialog({ deployment, chains, onClose }: Pick<FixProps, 'deployment' | 'chains'> & { onClose: () => void }) {
  const offered = chains.filter((chain) => !isTrialChain(chain) && (!('isWritable' in chain) || chain.isWritable))
  const [draft, setDraft] = useState(deployment.consumer && draftOfConsumer(deployment.consumer))
  const { consumer } = readConsumer(draft)
  const asksConsumer = offered.some(({ id }) => familyOf(id) === 'evm') && deployment.targets.some(({ feed }) => feed)
  return (
    <Window title={texts.title} text={texts.text} onClose={onClose}>
      {offered.length === 0 && <p className="text-sm">{texts.noChain}</p>}
      {asksConsumer && <ConsumerFields draft={draft} onChange={setDraft} />}
      <div className="flex flex-wrap gap-2">
        {offered.map(({ id, name }) => {
          const href = newDeploymentHrefOf({ ...deployment, consumer }, [id])
          return (
            href && (
              <ButtonLink key={id} variant="primary" href={href}>
                {texts.deployOn(name)}
              </ButtonLink>
            )
          )
        })}
        <RequireRole least="admin">
          <ButtonLink href="/chain?add=1">{texts.addChain}</ButtonLink>
        </RequireRole>
      </div>
    </Window>
  )
}
